id: ha-recovery-failed
title: HA could not start a guest
rules: [started-without-its-disk, ha-start-without-disk, start-fails, service-in-error]
facts: ha_recovery
when: start_failed
sentences:
  - text: "{moved.at}, HA moved {guests} from {source} to {target}."
    link: HA moved
  - text: "A recovery moves only the configuration, and {target} lacked a disk of {guests}[[ on storage {local_storage}]]."
    when: [rule=started-without-its-disk, moved]
    cite: [moved, start_failed]
  - text:
      - "The replica of {guests} is on {replica_nodes}, but HA logged that no node other than {only_tried} was available for the guest. An HA rule or group can limit the nodes in this way."
      - "The replica of {guests} is on {replica_nodes}, but HA does not consider disks when it chooses a node."
    when: [rule=started-without-its-disk, moved]
    topic: explanation
  - text:
      - "{guests} is replicated only to {replicated_to}, but HA logged that no node other than {only_tried} was available for it. An HA rule or group can limit the nodes in this way."
      - "{guests} is replicated only to {replicated_to}, but HA does not consider disks when it chooses a node."
    when: [rule=started-without-its-disk, moved]
    unless: replica_nodes
    topic: explanation
  - role: effect
    text:
      - {text: "{start_failed.at}, the start of {guests} on {start_failed} failed[[ with {start_error}]].", when: moved, unless: rule=started-without-its-disk}
      - {text: "{start_failed.at}, HA failed to start {guests} on {start_failed}[[ with the error {start_error}]].", unless: moved}
    link: failed
  - role: effect
    text:
      - {text: "Storage {start.fields.left_storage} is local to each node, and the disk was still on {start.fields.left_on}.", when: start.fields.left_why=local}
      - {text: "Storage {start.fields.left_storage} is marked as shared, so a migration does not copy its disks.", when: start.fields.left_why=marked_shared}
    cite: start
  - role: effect
    text: "{gave_up.at}, HA put {guests} into the error state, in which it makes no further attempt."
    link: error state
examples:
  - name: the disk stayed on the fenced node
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:13:45 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'started' to 'error'
    expect:
      says:
        - "At 02:13:05, HA moved CT 107 from alpha to beta."
        - "moves only the configuration, and beta lacked a disk"
        - "At 02:13:45, HA put CT 107 into the error state"
      never: [could not be started by HA]
  - name: the guest is replicated to a third node
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:13:45 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'started' to 'error'
    files:
      beta/etc/pve/nodes/beta/lxc/107.conf: "hostname: wiki\nrootfs: tank:subvol-107-disk-0,size=8G\n"
      beta/etc/pve/replication.cfg: "local: 107-0\n\ttarget gamma\n\tsource alpha\n"
    expect: {says: [replicated only to gamma], never: [was available]}
  - name: HA may not use the node with the replica
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:13:25 beta pve-ha-crm[2061]: Start Error Recovery: Tried all available nodes for service 'ct:107', retry start on current node. Tried nodes: beta
        Mar 14 02:13:45 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'started' to 'error'
    files:
      beta/etc/pve/nodes/beta/lxc/107.conf: "hostname: wiki\nrootfs: tank:subvol-107-disk-0,size=8G\n"
      beta/etc/pve/replication.cfg: "local: 107-0\n\ttarget gamma\n\tsource alpha\n"
    expect: {says: [no node other than beta was available], never: [does not consider disks]}
  - name: the job has since been reversed
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:13:45 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'started' to 'error'
    files:
      beta/etc/pve/nodes/beta/lxc/107.conf: "hostname: wiki\nrootfs: tank:subvol-107-disk-0,size=8G\n"
      beta/etc/pve/replication.cfg: "local: 107-0\n\ttarget alpha\n\tsource gamma\n"
    expect: {says: [lacked a disk], never: [replicated only]}
  - name: the error names the first of two local storages
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:107:root@pam: volume 'hdd:107/vm-107-disk-0.raw' does not exist
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:107
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 107\n\tstate started\n"
      alpha/etc/pve/storage.cfg: "dir: hdd\n\tpath /hdd\n\tcontent images\n\ndir: ssd\n\tpath /ssd\n\tcontent images\n"
      alpha/etc/pve/nodes/beta/qemu-server/107.conf: "scsi0: hdd:107/vm-107-disk-0.raw\nscsi1: ssd:107/vm-107-disk-0.raw\n"
    expect: {says: [on storage hdd]}
  - name: the error names the second of two local storages
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:107:root@pam: volume 'ssd:107/vm-107-disk-0.raw' does not exist
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service vm:107
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 107\n\tstate started\n"
      alpha/etc/pve/storage.cfg: "dir: hdd\n\tpath /hdd\n\tcontent images\n\ndir: ssd\n\tpath /ssd\n\tcontent images\n"
      alpha/etc/pve/nodes/beta/qemu-server/107.conf: "scsi0: hdd:107/vm-107-disk-0.raw\nscsi1: ssd:107/vm-107-disk-0.raw\n"
    expect: {says: [on storage ssd]}
  - name: a missing bridge is not a missing disk
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: bridge 'vmbr7' does not exist
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:13:45 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'started' to 'error'
    expect:
      says:
        - "HA moved CT 107"
        - "vmbr7"
      never: [a disk]
  - name: the start fails on a second node too
    lines:
      alpha: |
        Mar 14 02:13:16 alpha pve-ha-lrm[2301]: <root@pam> end task UPID:alpha:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: bridge 'vmbr7' does not exist
        Mar 14 02:13:16 alpha pve-ha-lrm[2300]: unable to start service ct:107
      beta: |
        Mar 14 02:13:46 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C459:vzstart:107:root@pam: bridge 'vmbr7' does not exist
        Mar 14 02:13:46 beta pve-ha-lrm[2300]: unable to start service ct:107
    expect: {says: [failed to start CT 107 on alpha]}
