id: renamed-nic
rules: [nic-name-changed]
subject: "{port.fields.port} {node}"
stage: quorum
goal: Restore the uplink of {port.fields.iface}[[ on {node}]]. Use the console, because the connection may drop.
tested: {extent: commands, version: Proxmox VE 9.1.7, limits: "The lab had no kernel messages, from which this repair takes the new name."}
steps:
  - role: change
    text: Replace {port.fields.port} with {renamed.fields.new} everywhere in /etc/network/interfaces. If the file already has {renamed.fields.new}, rename that NIC first.
    on: "{node}"
  - {include: apply-network}
examples:
  - name: the PCI address shows the new name
    lines:
      alpha: |
        Mar 13 02:00:03 alpha kernel: i40e 0000:19:00.0 eno1: renamed from eth0
        Mar 14 02:13:03 alpha kernel: i40e 0000:19:00.0 eno1np0: renamed from eth0
        Mar 14 02:13:07 alpha networking[139]: error: vmbr0: bridge port eno1 does not exist
    expect: {commands: [ifreload -a], says: [Replace eno1 with eno1np0]}
