id: renamed-node
rules: [guests-under-former-name]
answers: [corosync-crashed, pmxcfs-without-corosync, start-without-quorum]
stage: quorum
starts: node_waits
goal: Make the guests of {renamed.fields.former} available again.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a standalone node, with and without HA guests. No storage was restricted to the old name.
  stopped_when: the node had its old name again
steps:
  - role: check
    text: Check that the node still has its new name, and that guests are missing.
    on: "{node}"
    command: hostname; qm list; pct list
    expect: the name is {node}, and the lists lack some of {renamed.fields.guests}.
    otherwise: Stop, and collect again.
  - {include: guard-rejoin, when: renamed.fields.clustered}
  - role: change
    when: renamed.fields.clustered
    text: Restore the name {renamed.fields.former}, because a cluster member cannot be renamed.
    on: "{node}"
    command: hostnamectl set-hostname {renamed.fields.former}
  - role: change
    when: renamed.fields.clustered
    text: Replace {renamed.fields.actual} with {renamed.fields.former} in /etc/hosts, and reboot the node.
    on: "{node}"
    changes: [quorum]
  - role: protect
    unless: renamed.fields.clustered
    text: Copy the directory of the old name to /root.
    on: "{node}"
    command: cp -r --backup=numbered /etc/pve/nodes/{renamed.fields.former} /root/
  # HA fences the old name and moves its guests. If a configuration is gone by then, every round of the CRM fails.
  - role: check
    unless: renamed.fields.clustered
    when: is_ha
    each: guest_records
    text: Wait until HA has moved {every_guest} to the new name. Moving the configuration first would block HA.
    on: "{renamed.fields.actual}"
    command: ha-manager status
    expect: each service is on {renamed.fields.actual}, in its usual state, within about five minutes of the boot.
    otherwise: Remove the services that remain on {renamed.fields.former} with `ha-manager remove`, and add them again after the last step. Then continue.
  - role: change
    unless: renamed.fields.clustered
    each: renamed.words.types
    text: Move any configurations in {item} to the new name, provided that no other node is named {renamed.fields.former}.
    on: "{node}"
    command: mv /etc/pve/nodes/{renamed.fields.former}/{item}/*.conf /etc/pve/nodes/{node}/{item}/
  - role: change
    unless: renamed.fields.clustered
    each: renamed.words.storages
    text: Make storage {item} available under the new name.
    on: "{node}"
    command: pvesm set {item} --nodes {node}
  - role: verify
    text: Verify that the node lists its guests.
    on: "{node}"
    command: qm list; pct list
    expect: the lists have {renamed.fields.guests}.
  - role: verify
    unless: renamed.fields.clustered
    when: is_ha
    each: guest_records
    text: Verify that HA has started {every_guest}.
    on: "{renamed.fields.actual}"
    command: ha-manager status
    expect: each service that should run is `started`.
    otherwise: Read the error of the start task, and collect again.
examples:
  - name: a standalone node has a new name
    lines:
      alpha: |
        Mar 14 02:10:00 attic pmxcfs[900]: [main] notice: resolved node name 'attic' to '10.0.0.11' for default node IP address
        Mar 14 02:12:00 attic systemd-journald[86]: Journal stopped
        Mar 14 02:13:00 alpha systemd-journald[86]: Journal started
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] notice: resolved node name 'alpha' to '10.0.0.11' for default node IP address
    files:
      alpha/etc/pve/nodes/attic/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        scsi0: local:100/vm-100-disk-0.raw,size=8G
    expect: {commands: [cp -r, /etc/pve/nodes/alpha/qemu-server/, qm start 100]}
  - name: HA manages a guest of the old name
    lines:
      alpha: |
        Mar 14 02:10:00 attic pmxcfs[900]: [main] notice: resolved node name 'attic' to '10.0.0.11' for default node IP address
        Mar 14 02:12:00 attic systemd-journald[86]: Journal stopped
        Mar 14 02:13:00 alpha systemd-journald[86]: Journal started
        Mar 14 02:13:07 alpha pmxcfs[900]: [main] notice: resolved node name 'alpha' to '10.0.0.11' for default node IP address
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 100\n\tstate started\n"
      alpha/etc/pve/nodes/attic/qemu-server/100.conf: "memory: 2048\nonboot: 1\n"
    expect: {commands: [ha-manager status, mv /etc/pve/nodes/attic/qemu-server/], never: [--state started], says: [Wait until HA has moved VM 100]}
