id: leftover-pve-guests
stage: leftovers
goal: Shut down the guests of {node} yourself before its next reboot. pve-guests failed at {at}, so it will not do that.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a node with HA guests and other guests, through its next reboot.
steps:
  - role: change
    text: >-
      Plan to run `pvenode stopall` on {node} immediately before its next reboot. It skips HA guests, which HA handles during the reboot.
      pve-guests refuses a manual start, and runs again at that boot.
  - role: verify
    text: After that reboot, verify that pve-guests has run.
    on: "{node}"
    command: systemctl is-active pve-guests
    expect: "`active`."
examples:
  - name: the guests were started manually
    base: repaired-start
    files:
      alpha/etc/pve/storage.cfg: "dir: local\n\tpath /var/lib/vz\n"
      alpha/etc/pve/ha/resources.cfg: "vm: 101\n\tstate stopped\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:11:00 alpha systemd[1]: pve-guests.service: Failed with result 'exit-code'.
      alpha/commands/unit-properties.txt: |
        ### [alpha] query unit_properties ###
        # began 2026-03-14T03:00:00+0000, limit 15 s
        unit=pve-guests.service	load=loaded	active=failed	sub=failed	startup=enabled
        # ended 2026-03-14T03:00:00+0000, ok, exit 0
    expect: {commands: [systemctl is-active pve-guests], says: [pvenode stopall, HA guests]}
