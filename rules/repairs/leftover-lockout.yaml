id: leftover-lockout
stage: leftovers
goal: Correct {lockout_file}, which would block access with the firewall on. The firewall has been off since {at}.
cautions:
  - Do not turn the firewall on before that, because it would lock you out or cut off a node. If it was only stopped, and not disabled, a reboot starts it.
forbids:
  - pve-firewall start
  - systemctl start pve-firewall
  - systemctl start proxmox-firewall
  - pvesh set /cluster/firewall/options --enable 1
tested:
  extent: none
  limits: The change is a manual edit.
steps:
  - role: check
    text: List the firewall configuration.
    on: "{any_node}"
    command: grep -n . {lockout_file}
    expect: it is unchanged since the collection.
    otherwise: Stop, and collect again.
  - role: change
    when: lockout=rule
    text: Remove or restrict line {lockout_line} of {lockout_file}, which drops management or corosync traffic.
  - role: change
    when: lockout=policy
    text: Add your network to the IP set `management` in {lockout_file}, because the default policy drops your connections.
  - role: verify
    text: Verify the rules, and collect again. The new report then has the step that turns the firewall on.
    on: "{any_node}"
    command: grep -s . /etc/pve/firewall/cluster.fw /etc/pve/nodes/*/host.fw
    expect: they allow corosync between the nodes, and the ports 22 and 8006 from your network.
examples:
  - name: the rule that closed the web interface is still there
    base: repaired-start
    files:
      alpha/etc/pve/firewall/cluster.fw: "[OPTIONS]\nenable: 0\n[RULES]\nIN DROP -p tcp -dport 8006\n"
      alpha/var/log/pveproxy/access.log: |
        192.0.2.40 - root@pam [14/03/2026:02:12:00 +0000] "PUT /api2/extjs/cluster/firewall/options HTTP/1.1" 200 25
    expect: {says: [line 4 of /etc/pve/firewall/cluster.fw], never: [--enable 1]}
  - name: the service was stopped, and a rule drops everything
    base: repaired-start
    files:
      alpha/etc/pve/firewall/cluster.fw: "[OPTIONS]\nenable: 1\n[RULES]\nIN DROP\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha systemd[1]: Stopped pve-firewall.service - Proxmox VE firewall.
      alpha/commands/unit-properties.txt: |
        ### [alpha] query unit_properties ###
        # began 2026-03-14T03:00:00+0000, limit 15 s
        unit=pve-firewall.service	load=loaded	active=inactive	sub=dead	startup=enabled
        # ended 2026-03-14T03:00:00+0000, ok, exit 0
    expect: {says: [line 4 of /etc/pve/firewall/cluster.fw], never: [systemctl start]}
