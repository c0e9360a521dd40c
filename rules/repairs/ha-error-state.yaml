id: ha-error-state
stage: guests
goal: "Clear the HA error state of {guest}."
goal_many: "Clear the HA error state of {subjects}."
table: {Guest: guest, Node: node, State: state}
cautions:
  - {text: "Do not create a new disk for {guest} or restore a backup over it until you have checked the other nodes for its data.", when: lacks_disk}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: No guest was replicated.
  stopped_when: the guest was running again
steps:
  - role: check
    text: "Check that the disks of {guest} are available on its node again."
    on: "every node"
    command: "timeout -k 5 20 pvesm status | grep -w active | cut -d ' ' -f 1 | xargs -n1 timeout -k 5 20 pvesm list | grep -w {vmid}"
    expect: "the node of the guest[[, {host},]] lists all of its disks."
    otherwise: "Stop. If the node that last ran the guest lists them, take the guest out of HA, move {vmid}.conf to the directory of that node in /etc/pve/nodes, and start it there."
    when: lacks_disk
  - role: protect
    text: "Do not start {guest} or clear its error state before its disks on {target} are renamed, because HA could then migrate it there."
    each: unsaved
    unless: state=stopped
    last: true
  - role: check
    text: "Check that HA still reports the error state for {guest}."
    on: "{any_node}"
    command: "ha-manager status | grep -w {guest}"
    expect: "`error`."
    otherwise: If an earlier attempt has removed it from HA, continue. In any other state, the error has been cleared, so skip to {next_step}.
    skip_past: add-again
    unless: state=stopped
  - role: check
    text: "Check whether {guest} is running. A guest whose stop failed keeps running in the error state."
    on: "{any_node}"
    command: "pvesh get /cluster/resources --type vm | grep -w -e qemu/{vmid} -e lxc/{vmid}"
    expect: "`stopped`. Only in that case, run `ha-manager set {guest} --state disabled`, and then `--state started` once `ha-manager status` shows `disabled`."
    otherwise: "Do not disable it, because that shuts it down. Note its HA settings and rules, run `ha-manager remove {guest}`, and add it again. On Proxmox VE 9, `--purge 0` keeps its rules."
    when: state=unknown
    last: true
  - role: change
    text: "Add {missing} to {host} (System > Network), and apply the configuration."
    when: [state=stopped, missing]
    unless: is_corrected
  - role: change
    text: "Remove the cause of the failed start of {guest}: {failure}."
    when: [state=stopped, failure]
    unless: is_corrected
  - {include: clear-ha-error, when: state=stopped}
  - {include: hold-migration, each: unsaved}
  - role: change
    text: "Set {guest} to `{request}` again."
    on: "{node}"
    command: "ha-manager set {guest} --state {request}"
    when: state=stopped
    unless: stays_ignored
    needs: ["unlocked {vmid}"]
  - role: change
    text: "Start {guest} without HA."
    on: "{node}"
    command: "{tool} start {vmid}"
    when: [state=stopped, stays_ignored]
  - role: check
    text: "Check that {guest} is still running."
    on: "{node}"
    command: "pvesh get /cluster/resources --type vm | grep -w -e qemu/{vmid} -e lxc/{vmid}"
    expect: "`running`."
    otherwise: "Stop, and collect again."
    when: state=running
  - role: protect
    text: "Note the HA settings, so that you can restore any that the next steps do not set."
    on: "{node}"
    command: "ha-manager config"
    when: state=running
  - {include: leave-ha, when: state=running}
  - role: change
    name: add-again
    text: "Add {guest} to HA again. It keeps running."
    on: "{node}"
    command: "ha-manager add {guest} --state started[[ --group {group}]][[ --max_restart {max_restart}]][[ --max_relocate {max_relocate}]][[ --failback {failback}]]"
    when: state=running
  - role: verify
    text: "Verify the state in HA."
    on: "{node}"
    command: "ha-manager status | grep -w {guest}"
    expect: "`{request}`, within a minute."
    otherwise: "Read the log of the failed task, which `pvenode task list --errors 1 --vmid {vmid}` lists on the node of the guest."
    unless: stays_ignored
  - role: protect
    text: "Undo these changes to HA only after the disks on {target} are renamed."
    each: unsaved
    hands_over: true
examples:
  - name: every start failed
    base: ha-guest-on-nas
    lines:
      alpha: |
        2026-03-14T02:14:10+00:00 alpha pve-ha-lrm[2300]: unable to start service vm:100
        2026-03-14T02:14:20+00:00 alpha pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'
    expect: {commands: [grep -w -e qemu/100, --state disabled, ha-manager status, --state started], never: [ha-manager remove]}
  - name: a guest whose stop failed is not shut down
    base: ha-guest-on-nas
    files:
      alpha/qm-list.txt: |
        ### [alpha] qm list ###
        # began 2026-03-14T02:20:00+0000, limit 10 s
        VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID
         100 web    running    2048       32.00 4021
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    lines:
      alpha: |
        2026-03-14T02:10:00+00:00 alpha pve-ha-lrm[2300]: service status vm:100 started
        2026-03-14T02:14:20+00:00 alpha pve-ha-crm[2061]: service 'vm:100': state changed from 'request_stop' to 'error'
    expect: {commands: ["ha-manager remove vm:100", "ha-manager add vm:100"], never: [--state disabled]}
  - name: the error was cleared
    lines:
      alpha: |
        2026-03-14T02:14:20+00:00 alpha pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'
        2026-03-14T02:20:20+00:00 alpha pve-ha-crm[2061]: service 'vm:100': state changed from 'error' to 'stopped'
    expect: {repair: false}
  - name: only the failed start shows its cause
    lines:
      alpha: |
        Mar 14 02:30:05 alpha pve-ha-lrm[900]: <root@pam> end task UPID:alpha:00000F00:00001000:69B4C82D:qmstart:100:root@pam: bridge 'vmbr7' does not exist
        Mar 14 02:30:05 alpha pve-ha-lrm[900]: unable to start service vm:100
        Mar 14 02:30:15 alpha pve-ha-crm[800]: recovery policy for service vm:100 failed, entering error state. Failed nodes: alpha
        Mar 14 02:30:15 alpha pve-ha-crm[800]: service 'vm:100': state changed from 'started' to 'error'
    expect: {commands: [--state disabled, --state started], says: [Remove the cause of the failed start]}
