id: leftover-backup-job
stage: leftovers
goal: Enable backup job {job} again. It is disabled, and it was likely changed at {at}.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  stopped_when: the job was enabled again
steps:
  - role: check
    text: Check the retention settings, because each run of the job prunes older backups.
    on: "{any_node}"
    command: pvesh get /cluster/backup/{job}
    expect: "`enabled` is 0, and `prune-backups` keeps the backups that you still need. Without that option, the retention of the storage applies."
    otherwise: If the job is enabled again, stop. If a backup could be pruned, mark it as protected, and then continue.
  - role: change
    risks: data_loss
    text: Enable the job, unless it is meant to stay disabled.
    on: "{any_node}"
    command: pvesh set /cluster/backup/{job} --enabled 1
  - role: verify
    text: Verify the job.
    on: "{any_node}"
    command: pvesh get /cluster/backup/{job}
    expect: "`enabled` is 1."
examples:
  - name: disabled while one of its guests was down
    base: repaired-start
    files:
      alpha/etc/pve/jobs.cfg: "vzdump: nightly\n\tschedule 02:30\n\tall 1\n\tenabled 0\n\tstorage nas\n"
      alpha/var/log/pveproxy/access.log: |
        192.0.2.40 - root@pam [14/03/2026:02:12:00 +0000] "PUT /api2/extjs/cluster/backup/nightly HTTP/1.1" 200 25
    expect: {commands: [pvesh set /cluster/backup/nightly --enabled 1]}
  - name: a retired job stays in the file, and another one was edited
    base: repaired-start
    files:
      alpha/etc/pve/jobs.cfg: "vzdump: nightly\n\tschedule 02:30\n\tall 1\n\tstorage nas\n\nvzdump: retired\n\tschedule 04:00\n\tall 1\n\tenabled 0\n\tprune-backups keep-last=1\n\tstorage nas\n"
      alpha/var/log/pveproxy/access.log: |
        192.0.2.40 - root@pam [14/03/2026:02:12:00 +0000] "PUT /api2/extjs/cluster/backup/nightly HTTP/1.1" 200 25
    expect: {repair: false}
