# HA follows the configuration of a stopped guest to another node (pve-ha-manager:src/PVE/HA/Manager.pm).
id: return-to-newer-data
stage: guests
goal: Start {guest} on {home}, which has its newest data.
goal_many: Start {subjects} on the nodes that have their newest data.
cautions:
  - Do not start {every_guest} on the replica or use a migration instead. A migration overwrites the newest data, even if the job is disabled.
forbids: ["{tool} start {vmid}", "ha-manager set {guest} --state started", "migrate {vmid}", "retry start of {vmid}"]
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered a container under HA.
  stopped_when: the replica had writes of its own
steps:
  - {include: clear-ha-error, when: is_ha}
  - role: check
    unless: is_ha
    text: Check that {guest} is still on {node} and stopped.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and collect again.
  - role: check
    each: both_nodes
    text: Check that {home} has the disks, and that the guest has not run on its replica.
    on: "{item}"
    command: zfs list -o name,written | grep -e NAME -e -{vmid}-
    expect: both list the guest's disks under the same names, and `WRITTEN` is 0 on {node}. A failed start can write a few hundred KB to a container or TPM volume.
    otherwise: Stop, and collect again. Both nodes may have data that the other one lacks.
  - role: change
    text: Move the configuration back.
    on: "{home}"
    command: mv /etc/pve/nodes/{node}/{config_dir}/{vmid}.conf /etc/pve/nodes/{home}/{config_dir}/
  - role: check
    text: Check that replication has its original direction again.
    on: "{home}"
    command: pvesr status --guest {vmid}
    expect: "`Target` is `local/{node}`."
    otherwise: Stop, and collect again. Keep a disabled job disabled until the new report enables it.
  - {include: start-guest, each: at_home}
  - role: change
    each: all_jobs
    text: Enable replication again, unless it is meant to stay disabled.
    on: "{home}"
    command: pvesr enable {item}
afterward:
  - "The next failover of {guest} to {node} fails too unless you fix the cause[[: {failure}]]."
examples:
  - name: the start on the replica failed
    base: failed-on-replica
    expect:
      commands: [--state disabled, zfs list, /etc/pve/nodes/alpha/qemu-server/, --state started, pvesr enable 100-0]
      never: [zfs rename, --failback]
  - name: the guest has run on the replica
    base: recovered-onto-replica
    expect: {repair: false}
  - name: it ran after an earlier recovery, on the node whose log is missing
    base: failed-on-replica
    files:
      beta/var/log/daemon.log: |
        Mar 14 00:10:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 00:11:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 00:11:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'gamma' to node 'alpha'
        Mar 14 00:11:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = alpha)
    expect: {commands: [/etc/pve/nodes/alpha/qemu-server/], never: [/etc/pve/nodes/gamma]}
