id: leftover-ha-guest
stage: leftovers
goal: Let HA manage {label} again[[, but only on {allowed_nodes}, which have its disks]]. It was taken out at {at}.
goal_many: Let HA manage {subjects} again.
table: {Guest: guest, Node: node}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only running VMs that had been removed from HA or set to `ignored` were tested.
  stopped_when: the guest had stopped
steps:
  - {include: check-cluster-network, when: may_lose_quorum, given: {node: "{any_node}"}}
  - role: check
    when: is_running
    text: Check that {guest} is still running on {node}, because HA starts a stopped guest.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: Stop, and collect again.
  - role: check
    when: is_replicated
    text: Check that replication works, because HA may move {every_guest} to a replica.
    on: "{node}"
    command: pvesr status --guest {vmid}
    expect: each job is enabled, its state is `OK`, and `LastSync` is recent.
    otherwise: Stop until it is.
  - role: check
    when: is_replicated
    text: Check that no HA rule or group sends {every_guest} to a node without its disks.
    on: "{node}"
    command: grep -s . /etc/pve/ha/rules.cfg /etc/pve/ha/groups.cfg
    expect: any rule or group for {guest} names only nodes from the list {disk_nodes}.
    otherwise: Remove the other nodes from it, and repeat this check.
  - role: change
    when: [state=removed, is_running]
    unless: is_replicated
    text: Add {every_guest} to HA. Then restore any HA rule or group that applied before.
    on: "{node}"
    command: ha-manager add {guest} --state started
  - role: change
    when: [state=removed, is_running, is_replicated]
    text: Add {every_guest} to HA. Then limit it to the nodes that have its disks ({disk_nodes}) with a strict rule or a restricted group. Do not restore a rule that names another node.
    on: "{node}"
    command: ha-manager add {guest} --state started
  - role: change
    when: [state=ignored|disabled, is_running]
    text: Return {every_guest} to HA.
    on: "{node}"
    command: ha-manager set {guest} --state started
  - role: change
    unless: is_running
    text: Enable HA for {every_guest} under Datacenter > HA. HA enforces the requested state at once, so choose `started` only for a guest that should run.
    acts: ["ha-manager set {guest} --state started"]
  - role: verify
    text: Verify the HA status.
    on: "{node}"
    command: ha-manager status | grep -w {guest}
    expect: the guest is listed in its requested state within a minute.
examples:
  - name: removed during its outage
    base: repaired-start
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 101\n\tstate started\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: removing stale service 'vm:100' (no config)
    expect: {commands: [qm status 100, ha-manager add vm:100 --state started]}
  - name: added again
    base: repaired-start
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 100\n\tstate started\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: removing stale service 'vm:100' (no config)
    expect: {repair: false}
  - name: removed long after the outage, and another guest during it
    base: repaired-start
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 101\n\tstate started\n"
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: "name: test\nmemory: 512\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: removing stale service 'vm:102' (no config)
        Mar 14 02:50:00 alpha pve-ha-crm[1950]: removing stale service 'vm:100' (no config)
    expect: {repair: false}
  - name: removed because its disk exists on one node only
    base: repaired-start
    files:
      alpha/etc/pve/storage.cfg: "dir: local\n\tpath /var/lib/vz\n\tcontent images\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nonboot: 1\nscsi0: local:100/vm-100-disk-0.raw\n"
      alpha/etc/pve/ha/resources.cfg: "vm: 101\n\tstate started\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: removing stale service 'vm:100' (no config)
    expect: {repair: false}
  - name: its disk is replicated to one of two other nodes
    base: repaired-start
    files:
      alpha/etc/pve/storage.cfg: "zfspool: tank\n\tpool tank\n\tcontent images\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nonboot: 1\nscsi0: tank:vm-100-disk-0\n"
      alpha/etc/pve/replication.cfg: "local: 100-0\n\ttarget beta\n\tsource alpha\n"
      alpha/etc/pve/ha/resources.cfg: "vm: 101\n\tstate started\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pve-ha-crm[1950]: removing stale service 'vm:100' (no config)
    expect: {commands: [grep -s . /etc/pve/ha/rules.cfg, ha-manager add vm:100 --state started], says: ["have its disks (alpha,beta)", "but only on alpha and beta"]}
