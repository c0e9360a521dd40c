id: guest-without-disk
stage: guests
goal: "Check that {home} has the disks of {guest}. Then [[take {ha_guest} out of HA to clear any error state, ]]move its configuration back from {node} to {home}, and start it there."
goal_many: "Find the nodes that have the current disks of {subjects}. Then take each guest out of HA, move its configuration to that node, and start it there."
goal_when:
  - {text: "Find the current disks of {every_guest} before any further start.", unless: home}
  - {text: "Check that {home} has the missing disk of {guest}. Then migrate the guest back from {node} to {home}, and start it there.", when: is_split}
table: {Guest: guest, Configuration on: node, Disks on: home}
cautions:
  - "Do not create a new disk for {guest} or restore a backup over it until you have checked for its data[[ on {home}]]."
  - {text: "Do not delete the replication job of {guest}, because that can destroy its disks on {home}.", when: has_job_with_home}
forbids: ["ha-manager set {guest} --state started", "retry start of {vmid}"]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: The VM was not replicated. The migration back and the removal of the option `shared` were not tested.
  stopped_when: the former node no longer had the disk
steps:
  - {include: mind-replica}
  - role: check
    text: "Find the disks of {guest}. Do not start it before you know which node has the current ones."
    on: "every node"
    command: "(timeout -k 5 20 lvs; timeout -k 5 20 zfs list; ls /var/lib/vz/images/*) 2>/dev/null | grep -e -{vmid}-"
    expect: "the node that last ran the guest lists them. Only in that case, take the guest out of HA, move {vmid}.conf to the directory of that node in /etc/pve/nodes, and start it there."
    otherwise: "Check with `pvesm status` whether their storage is inactive."
    unless: home
    last: true
  - role: check
    text: "Check that the disks of {guest} are on {home}."
    on: "{home}"
    each: storages
    command: "timeout -k 5 20 pvesm list {item} --vmid {vmid}"
    expect: "the output lists {volumes}."
    otherwise: "Stop, and check that the storage is active and mounted there. Look on the other nodes too. Only if no node has the disks, restore the latest backup to a new VMID."
  - role: check
    text: "Check that the disks of {guest} are on {home}."
    on: "{home}"
    command: "(timeout -k 5 20 lvs; timeout -k 5 20 zfs list; ls /var/lib/vz/images/*) 2>/dev/null | grep -e -{vmid}-"
    expect: "the output lists every disk of the guest."
    otherwise: "Stop, and collect again from all nodes."
    unless: storages
  - role: check
    text: "Check that {guest} is still on {node} and stopped."
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: "Stop, and collect again."
  - {include: leave-ha, when: may_be_ha}
  - role: change
    text: "Move the configuration of {guest} back, and start it."
    on: "{home}"
    command:
      - "mv /etc/pve/nodes/{node}/{config_dir}/{vmid}.conf /etc/pve/nodes/{home}/{config_dir}/"
      - "{tool} start {vmid}"
    unless: is_split
  - role: change
    text: "Migrate {guest} back, because its other disks are on {node}."
    on: "{node}"
    command: "{tool} migrate {vmid} {home}"
    when: is_split
  - role: change
    text: "Start {guest}."
    on: "{home}"
    command: "{tool} start {vmid}"
    when: is_split
  - role: verify
    text: "Verify that {guest} is running."
    on: "{home}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
  - role: change
    text: "Enable the replication of {guest} again."
    on: "{home}"
    each: jobs
    command: "pvesr enable {item}"
  - role: change
    text: "Replicate the disks of {every_guest} or move them to shared storage, and only then enable HA again. Until then, there is no failover."
    when: may_be_ha
    hands_over: true
  - role: check
    text: "Check whether storage {marked} is a local directory. A share that is not mounted looks the same."
    on: "every node"
    command:
      - "timeout -k 5 20 findmnt -T {path}"
      - "grep -v '^#' /etc/fstab; grep -rs --include='*.mount' -e ^What= -e ^Where= /etc/systemd/system"
    expect: "every node has a local file system such as ext4, xfs or zfs there, and neither fstab nor a mount unit names a share for that path."
    otherwise: "Stop, and keep the option `shared`. Mount the share on the nodes that lack it."
    when: marked
    unless: is_mount_point
  - role: change
    text: "Remove the option `shared` from storage {marked}, so that a migration copies its disks."
    on: "{home}"
    command: "pvesm set {marked} --shared 0"
    when: marked
    unless: is_mount_point
  - role: check
    text: "Check what is mounted for storage {marked}, which is marked as shared."
    on: "every node"
    command: "timeout -k 5 20 findmnt -T {path}"
    expect: "the same share or cluster file system on every node."
    otherwise: "Stop, and do not migrate guests with disks on {marked} yet. If a node lacks the share, mount it there. If each node has a disk of its own, the option `shared` is wrong and must be cleared."
    when: [marked, is_mount_point]
examples:
  - name: recovered away from a local disk
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: no such logical volume pve/vm-100-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
    expect:
      commands: [qm status 100, "ha-manager remove vm:100", mv /etc/pve/nodes/beta/qemu-server/100.conf /etc/pve/nodes/alpha/qemu-server/, qm start 100]
      says: [out of HA, back from beta to alpha]
  - name: the reversed job points to the original disks
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: volume 'ssd:100/vm-100-disk-0.raw' does not exist
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: "scsi0: tank:vm-100-disk-0\nscsi1: ssd:100/vm-100-disk-0.raw,replicate=0\n"
      beta/etc/pve/replication.cfg: "local: 100-0\n\ttarget alpha\n\tsource beta\n"
    expect: {says: [can destroy its disks on alpha], never: [has a replica]}
  - name: a third node has a replica
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: volume 'ssd:100/vm-100-disk-0.raw' does not exist
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
    files:
      beta/etc/pve/nodes/beta/qemu-server/100.conf: "scsi0: tank:vm-100-disk-0\nscsi1: ssd:100/vm-100-disk-0.raw,replicate=0\n"
      beta/etc/pve/replication.cfg: "local: 100-0\n\ttarget gamma\n\tsource beta\n"
    expect: {says: [has a replica on gamma], never: [can destroy its disks]}
  - name: the node with the disk is unknown
    lines:
      beta: |
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: no such logical volume pve/vm-100-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
    expect: {commands: [lvs], never: ["mv ", qm start]}
  - name: it has started since
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: no such logical volume pve/vm-100-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:100
        Mar 14 02:30:00 beta pve-ha-lrm[2300]: service status vm:100 started
    expect: {repair: false}
