# The bundle does not show the names of the disks, or that the guest has usable disks on one other node.
id: newer-data-undecided
stage: data
goal: Keep replication from overwriting the newest data of {guest} on {target}.
goal_many: Keep replication from overwriting the newest data of {subjects}.
forbids:
  - {text: "pvesr enable {item}", each: jobs}
  - {text: "pvesr schedule-now {item}", each: jobs}
  - "migrate {vmid}"
  - "{tool} migrate {vmid}"
  - "ha-manager migrate {guest}"
  - "ha-manager relocate {guest}"
steps:
  - {include: hold-replication}
  - role: check
    text: Once {target} is online, check which of its disks hold data that was never replicated.
    on: "{target}"
    command: zfs list -t all -o name,written,creation | grep -e NAME -e -{vmid}-disk-
    expect: >-
      `WRITTEN` is above 0 for such a disk. Only if the guest is running on another node and not on {target},
      rename all of its disks on {target} with the prefix `old-`.
    otherwise: Keep the job disabled, and collect a complete bundle from all nodes.
afterward:
  - Enable replication again with `pvesr enable` only after the disks on {target} are renamed.
  - {text: "Then resume HA management of {guest} by setting its state to `started`.", when: ha_may_migrate}
  - {text: "Then turn on failback for {guest} again.", when: fails_back_by_rule}
  - {text: "Then turn on failback in HA group {failback_group} again.", when: failback_group}
examples:
  - name: the pool of the storage is unknown
    base: recovered-onto-replica
    files:
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
        scsi1: other:vm-100-disk-0,size=32G
    expect: {commands: [pvesr disable 100-0, zfs list], never: [zfs rename, pvesr enable]}
  - name: all names are known
    base: recovered-onto-replica
    expect: {repair: false}
