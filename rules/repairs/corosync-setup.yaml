id: corosync-setup
rules: [corosync-setup-broken]
answers: [corosync-crashed, corosync-key-differs, corosync-key-unusable, corosync-exits-with-older-conf, corosync-exits-after-joining, corosync-conf-differs,
  corosync-stopped, pmxcfs-without-corosync, node-cut-off, lost-quorum, start-without-quorum, link-disconnected, lrm-dead]
subject: "{setup.fields.needs}"
stage: quorum
starts: node_waits
goal: "[[Restore {setup.fields.file}. ]]Reconnect {node} to the cluster."
cautions:
  - Do not lower the expected votes while other nodes may still be running, because a split-brain can corrupt the configuration and guest disks.
  - text: Do not restart corosync or reboot any other node until the file is corrected, because corosync would fail there too.
    when: setup.fields.problem=rejected_everywhere
  - {text: Check first that the work for which corosync was stopped is complete., when: setup.fields.problem=unit}
forbids: [pvecm expected]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a missing authkey and a stopped service were tested. A rejoin after the local mode was not.
  stopped_when: the node had rejoined the cluster
steps:
  - {include: check-still-outside}
  - {include: check-not-separated, when: setup.fields.problem=missing|key}
  - {include: before-power-on}
  - role: change
    when: setup.fields.actual=masked|disabled
    text: Enable corosync.
    on: "{node}"
    command: systemctl unmask corosync && systemctl enable corosync
  - role: protect
    when: [setup.fields.problem=rejected_everywhere, setup.fields.peer]
    text: Make a working copy of the cluster's configuration.
    on: "{setup.fields.peer}"
    command: cp /etc/pve/corosync.conf /root/corosync.conf.new
  - role: change
    when: [setup.fields.problem=rejected_everywhere, setup.fields.peer]
    text: "In /root/corosync.conf.new, increment `config_version` and correct this error: {setup.fields.actual}."
    on: "{setup.fields.peer}"
  - role: change
    when: [setup.fields.problem=rejected_everywhere, setup.fields.peer]
    text: Test the copy, and distribute it if it is valid.
    on: "{setup.fields.peer}"
    command: corosync -t -c /root/corosync.conf.new && cp /root/corosync.conf.new /etc/pve/corosync.conf
  - role: change
    when: setup.fields.peer
    text: Copy {setup.fields.file} from {setup.fields.peer}, and keep any existing file as a numbered backup.
    on: "{node}"
    command:
      - scp -p -o HostName={setup.fields.peer_address} -o HostKeyAlias={setup.fields.peer} -o UserKnownHostsFile=/etc/pve/nodes/{setup.fields.peer}/ssh_known_hosts {setup.fields.peer}:{setup.fields.file} {setup.fields.file}.new
      - mv --backup=numbered {setup.fields.file}.new {setup.fields.file}
  - role: change
    when: setup.fields.problem=missing
    unless: setup.fields.peer
    text: Copy {setup.fields.file} to {node} from a working node or a backup.
  - role: change
    when: setup.fields.problem=rejected|rejected_everywhere
    unless: setup.fields.peer
    text: "Correct this error in {setup.fields.file} on {node}: {setup.fields.actual}."
  - role: change
    text: Restart corosync.
    on: "{node}"
    command: systemctl reset-failed corosync; systemctl restart corosync
    acts: [reconnect nodes]
    changes: [quorum]
  - {include: verify-membership}
  - {include: verify-pmxcfs-joined}
  - role: change
    when: setup.fields.problem=rejected|rejected_everywhere
    unless: setup.fields.peer
    text: If /etc/pve/corosync.conf has the same error, correct it in a copy, increment `config_version`, and move the copy into place.
  - {include: after-power-on}
examples:
  - name: corosync is masked
    base: masked-corosync
    expect: {commands: [systemctl unmask corosync && systemctl enable corosync, systemctl reset-failed corosync; systemctl restart corosync, /etc/pve/.members]}
