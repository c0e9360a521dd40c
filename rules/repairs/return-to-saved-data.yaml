# The alternative to `read-saved-data`. A disk that keeps its name on any node has no snapshot in common with the saved
# one, or is rolled back to it. Every job follows the configuration (pve-guest-common:src/PVE/ReplicationState.pm).
id: return-to-saved-data
stage: leftovers
goal: >-
  Return {guest} to its saved disks on {target} instead of copying from them.
  It is down for several minutes, and then lacks what it has written on {source}.
cautions:
  - Choose this only if the saved data matters more than what {guest} has written on {source}. Those writes are kept in renamed volumes, but nothing merges the two.
tested:
  extent: commands
  version: OpenZFS 2.1.11 with the replication code of Proxmox VE 8.4
  limits: >-
    The disks of a container and of a VM with two jobs returned, and both copies survived two runs of each job.
    No guest was running, so the backup and the commands of `qm`, `pct` and `ha-manager` were left out.
  stopped_when: the disks had not been renamed
steps:
  - role: check
    text: Check that {target} has all saved disks, and what the guest needs to start.
    on: "{target}"
    command: zfs list -r -t all -o name {saved}; timeout -k 5 20 pvesm status; ip -br link
    expect: each disk is listed, and has no snapshot `@rescue`. The storages of the guest are `active`, and its bridges are listed.
    otherwise: Stop until the disks are saved and their clones are removed. If these steps were interrupted after the shutdown, resume them at that point instead.
  - role: check
    text: Check that the saved disks are the whole guest, because disks from different times do not fit together.
    on: "{source}"
    command: "{tool} config {vmid}; {tool} listsnapshot {vmid}"
    expect: it has no volume other than {datasets}, apart from CD-ROM and cloud-init drives. No snapshot was taken since it left {target}.
    otherwise: Stop, and copy the data from the saved disks instead.
  # A lock would end these steps at the start, with the guest down.
  - role: protect
    acts: [read disks]
    needs: ["unlocked {vmid}"]
    text: Back up {guest}, and check that the backup has succeeded. Do not let it prune older backups.
    on: "{source}"
  - role: protect
    each: all_jobs
    text: Disable every replication job of the guest.
    on: "{source}"
    command: pvesr disable {item}
  - role: protect
    when: is_ha
    text: Suspend HA management, and wait 30 seconds, so that HA neither restarts nor moves the guest.
    on: "{source}"
    command: ha-manager set {guest} --state ignored
  - role: check
    text: Check that no job can run.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: only {all_jobs} {all_jobs:is|are} listed, `Enabled` is `No`, and no state is `SYNCING`.
    otherwise: If no job or another job is listed, stop and collect again. If one is enabled or syncing, disable it, let the run end, and repeat this check.
  - role: change
    text: Shut down the guest. Its downtime begins here.
    on: "{source}"
    command: "{tool} shutdown {vmid}"
  - role: check
    text: Check that the guest is still on {source}, and has stopped.
    on: "{source}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and rename nothing, because its disks are in use.
  - role: change
    each: disks
    text: Set the current disks and their replicas aside on every node. On a node without that replica, the command fails and changes nothing.
    on: "{nodes_with_disks}"
    command: zfs rename {dataset} {aside}-replaced
  - role: check
    text: Check that no disk is left for replication to overwrite, and that there is space for a full sync.
    on: "{nodes_with_disks}"
    command: zfs list -o name,used,avail | grep -e '^[^/]*$' -e -{vmid}-
    expect: each volume of the guest has the prefix `old-`, apart from a cloud-init drive. Each pool's `AVAIL` exceeds the `USED` of the saved disks.
    otherwise: Give any other disk an unused name that begins with `old-`, or free up space without deleting these disks. Then repeat this check.
  - role: change
    each: disks
    text: Give all saved disks their original names.
    on: "{target}"
    command: zfs rename {aside} {dataset}
  - role: check
    text: Check that all disks have returned.
    on: "{target}"
    command: zfs list -o name {datasets}
    expect: each of them is listed.
    otherwise: Correct the rename that failed, and repeat this check.
  - role: change
    text: Move the configuration, and start the guest.
    on: "{target}"
    command:
      - mv /etc/pve/nodes/{source}/{config_dir}/{vmid}.conf /etc/pve/nodes/{target}/{config_dir}/
      - "{tool} start {vmid}"
  - role: verify
    text: Verify that the guest is running with the data that you expect. Its downtime ends here.
    on: "{target}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: Stop, keep replication disabled, and read the error of the start task. The `-replaced` volumes on {source} still have the guest as it was at the shutdown.
  # This command also reverses the jobs. Until then, `schedule-now` has no effect on the one that led to this node.
  - role: check
    text: Check that replication has changed its direction.
    on: "{target}"
    command: pvesr status --guest {vmid}
    expect: "{all_jobs} {all_jobs:is|are} listed, and one `Target` is `local/{source}`."
    otherwise: Stop, keep replication disabled, and collect again.
  - role: change
    each: all_jobs
    text: Enable replication again, unless a job is meant to stay disabled, and start one run. It is a full sync from {target}.
    on: "{target}"
    command: ["pvesr enable {item}", "pvesr schedule-now {item}"]
  - {include: verify-replication, given: {source: "{target}"}}
  - role: change
    when: is_ha
    text: Resume HA management.
    on: "{target}"
    command: ha-manager set {guest} --state started
afterward:
  - The `-replaced` volumes on {source} have what the guest wrote there. Read them through a clone, like the saved disks, and keep them until you no longer need that data.
examples:
  - name: a VM under HA with two disks
    base: recovered-onto-replica
    files:
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        efidisk0: local-zfs:vm-100-disk-1,size=1M
        scsi0: local-zfs:vm-100-disk-0,size=32G
    expect:
      commands:
        - pvesr disable 100-0
        - ha-manager set vm:100 --state ignored
        - qm shutdown 100
        - zfs rename rpool/data/vm-100-disk-0 rpool/data/old-vm-100-disk-0-replaced
        - zfs rename rpool/data/vm-100-disk-1 rpool/data/old-vm-100-disk-1-replaced
        - zfs rename rpool/data/old-vm-100-disk-0 rpool/data/vm-100-disk-0
        - zfs rename rpool/data/old-vm-100-disk-1 rpool/data/vm-100-disk-1
        - mv /etc/pve/nodes/beta/qemu-server/100.conf /etc/pve/nodes/alpha/qemu-server/
        - qm start 100
        - pvesr status --guest 100
        - pvesr enable 100-0
        - ha-manager set vm:100 --state started
      never: [destroy, rollback, migrate]
      says: [It is down for several minutes]
  - name: no node was lost
    base: replicated-ha-guest
    expect: {repair: false}
