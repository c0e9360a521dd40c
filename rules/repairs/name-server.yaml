id: name-server
rules: [no-name-server]
stage: quorum
goal: Restore name resolution[[ on {node}]].
steps:
  - role: change
    text: Enter a working DNS server, such as your router, in a `nameserver` line of /etc/resolv.conf[[, or restore {dns.fields.server}]].
    on: "{node}"
  - role: verify
    text: Verify name resolution.
    on: "{node}"
    command: getent hosts download.proxmox.com
    expect: an address.
afterward:
  - Restart the containers that started in the meantime and use the DNS settings of the node. Check first that each has no lock and can start again.
examples:
  - name: Tailscale has left its server behind
    base: node-network
    files:
      alpha/commands/name-servers.txt: |
        ### [alpha] query name_servers ###
        # began 2026-03-14T02:20:00+0000, limit 10 s
        path=/etc/resolv.conf	addresses=100.100.100.100
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    expect: {commands: [getent hosts download.proxmox.com]}
