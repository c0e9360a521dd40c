id: guest-running-twice
stage: data
goal: "Stop one of the two instances of {guest}, which run on {hosts}."
goal_many: "Stop the second instances of {subjects}."
cautions:
  - {text: "Do not stop {guest} through HA or the web interface, because that stops the instance that the cluster manages.", unless: is_split}
forbids:
  - "{tool} start {vmid}"
  - "{tool} migrate {vmid}"
  - "ha-manager migrate {guest}"
  - "ha-manager relocate {guest}"
  - "migrate {vmid}"
  - {text: "pvesr enable {item}", each: jobs}
  - {text: "pvesr schedule-now {item}", each: jobs}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: A split cluster was not tested.
  stopped_when: one instance had ended, and when the other node owned the guest
steps:
  # `qm status` and `pct status` fail on a node that does not own the configuration.
  - role: check
    text: "Check that {guest} is still running on two nodes."
    on: "{item}"
    each: hosts
    command: "ps -eo args | grep -owE '([k]vm -id|[l]xc-start.* -n) {vmid}'"
    expect: "both nodes list a process."
    otherwise: Stop, and leave the guest running, because it is the only instance.
  - role: protect
    text: "Disable the replication of {guest}, which would overwrite the data of one instance."
    on: "{writer}"
    each: job_copies
    command: "pvesr disable {job}"
  - role: check
    text: "Check which node owns {guest}."
    on: "{item}"
    each: hosts
    command: "ls /etc/pve/nodes/*/{config_dir}/{vmid}.conf"
    expect: "both print the same path. Only in that case, kill the process of the guest with SIGKILL on the node that the path does not name."
    otherwise: "The cluster is split. Stop the instance that is not in use."
    unless: surplus
    last: true
  - role: check
    text: "Check that {kept} still owns {guest}."
    on: "{surplus}"
    command: "ls /etc/pve/nodes/*/{config_dir}/{vmid}.conf"
    expect: "the path names {kept}."
    otherwise: "Stop, and collect again."
    unless: is_split
  - role: check
    text: "Check that {surplus} is still separated from the rest of the cluster."
    on: "{surplus}"
    command: "pvecm nodes"
    expect: "{kept} is not listed."
    otherwise: "Stop, and collect again."
    when: is_split
  # HA on the separated side would restart a process that was merely ended.
  - role: change
    text: "Stop {guest} on {surplus}, and keep the instance on {kept}."
    on: "{surplus}"
    command: "{tool} stop {vmid}"
    when: is_split
  # After SIGTERM, QEMU writes its cached image metadata over that of the other instance.
  - role: change
    text: "Kill the process of {guest} on {surplus}. Its unsaved data is lost, but a shutdown would write to the disks again."
    on: "{surplus}"
    command: "pkill --signal KILL -F /run/qemu-server/{vmid}.pid"
    when: is_vm
    unless: is_split
  - role: change
    text: "End the processes of {guest} on {surplus}. Their unsaved data is lost."
    on: "{surplus}"
    command: "lxc-stop -n {vmid} --kill"
    unless: [is_vm, is_split]
  - role: verify
    text: "Verify that one instance of {guest} is left."
    on: "{item}"
    each: hosts
    command: "ps -eo args | grep -owE '([k]vm -id|[l]xc-start.* -n) {vmid}'"
    expect: "only {kept} lists a process, within 30 seconds."
  - role: change
    text: "Check the file systems and databases of {every_guest} before you delete older backups."
  - role: protect
    text: "Save the disks of {every_guest} on both nodes, and only then enable replication again with `pvesr enable`."
    when: jobs
    hands_over: true
afterward:
  - {text: "When the cluster is whole again, check that HA still requests `started` for {guest}.", when: is_split}
examples:
  - name: HA recovered it from a node that kept running
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: nas:100/a.qcow2
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:01 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:14:01 alpha pvestatd[1501]: status update time (6.2 seconds)
        Mar 14 02:15:01 alpha CRON[2202]: (root) CMD (true)
        Mar 14 02:20:01 alpha CRON[2203]: (root) CMD (true)
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:10:01 beta CRON[2301]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[1880]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:14:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 02:20:01 beta CRON[2302]: (root) CMD (true)
    expect: {commands: ["-n) 100'", ls /etc/pve, pkill --signal KILL -F, ps -eo], never: [qm stop], says: [only beta lists]}
  - name: the owner is unknown
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:01 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:14:01 alpha pvestatd[1501]: status update time (6.2 seconds)
        Mar 14 02:15:01 alpha CRON[2202]: (root) CMD (true)
        Mar 14 02:20:01 alpha CRON[2203]: (root) CMD (true)
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:10:01 beta CRON[2301]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[1880]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:14:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 02:20:01 beta CRON[2302]: (root) CMD (true)
    expect: {commands: [ps -eo, ls /etc/pve], never: [pkill, qm stop]}
  - name: the first instance has ended
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:30:00 alpha systemd[1]: Started x.service.
        Mar 14 01:30:00 alpha qmeventd[50121]: Starting cleanup for 100
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:15:00 beta pvedaemon[1600]: VM 100 started with PID 50211.
        Mar 14 01:30:00 beta CRON[2101]: (root) CMD (true)
    expect: {repair: false}
  - name: its configuration was moved, and both nodes list its process
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/commands/processes.txt: |
        ### [alpha] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T01:30:00+0000, limit 15 s
          PID PPID STAT ELAPSED WCHAN       COMMAND
        40211    1 Sl      1800 do_sys_poll kvm
      beta/commands/processes.txt: |
        ### [beta] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T01:30:00+0000, limit 15 s
          PID PPID STAT ELAPSED WCHAN       COMMAND
        50211    1 Sl       900 do_sys_poll kvm
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:30:00 alpha systemd[1]: Started x.service.
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:15:00 beta pvedaemon[1600]: VM 100 started with PID 50211.
        Mar 14 01:30:00 beta CRON[2101]: (root) CMD (true)
    expect: {commands: [ps -eo, pkill --signal KILL -F], says: [only beta lists]}
  - name: another VM has reused the PID
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/commands/processes.txt: |
        ### [alpha] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T01:30:00+0000, limit 15 s
          PID PPID STAT ELAPSED WCHAN       COMMAND
        40211    1 Sl       100 do_sys_poll kvm
      beta/commands/processes.txt: |
        ### [beta] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T01:30:00+0000, limit 15 s
          PID PPID STAT ELAPSED WCHAN       COMMAND
        50211    1 Sl       900 do_sys_poll kvm
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:30:00 alpha systemd[1]: Started x.service.
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:15:00 beta pvedaemon[1600]: VM 100 started with PID 50211.
        Mar 14 01:30:00 beta CRON[2101]: (root) CMD (true)
    expect: {repair: false}
  - name: it is being migrated
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: |
        memory: 2048
        scsi0: nas:100/a.qcow2
      alpha/commands/processes.txt: |
        ### [alpha] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T01:30:00+0000, limit 15 s
          PID PPID STAT ELAPSED WCHAN       COMMAND
        40211    1 Sl      1800 do_sys_poll kvm
      beta/commands/processes.txt: |
        ### [beta] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T01:30:00+0000, limit 15 s
          PID PPID STAT ELAPSED WCHAN       COMMAND
        50211    1 Sl       900 do_sys_poll kvm
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:14:50 alpha pvedaemon[1600]: <root@pam> starting task UPID:alpha:00001000:00002000:69B4B69A:qmigrate:100:root@pam:
        Mar 14 01:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:30:00 alpha systemd[1]: Started x.service.
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:15:00 beta pvedaemon[1600]: VM 100 started with PID 50211.
        Mar 14 01:30:00 beta CRON[2101]: (root) CMD (true)
    expect: {repair: false}
