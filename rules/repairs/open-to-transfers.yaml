id: open-to-transfers
stage: services
goal: Restore migration and replication to {node}.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a wrong address in /etc/hosts and a migration network without addresses were tested.
  stopped_when: the replica had writes of its own
steps:
  - role: check
    each: replicas
    text: Check that the replica of {every_guest} holds no data of its own, because replication will resume and overwrite it.
    on: "{target}"
    command: zfs list -o name,written | grep -e -{vmid}-
    expect: the last column is 0 for each disk without the prefix `old-`.
    otherwise: Disable the job with `pvesr disable`, and enable it again once you have saved the data of the replica. Leave that job out of the remaining steps, and continue.
  - role: check
    when: has_unknown_jobs
    text: Check that no replica holds data of its own, because replication will resume and overwrite it.
    on: "{node}"
    command: zfs list -o name,written
    expect: the last column is 0 for each disk of a guest on another node.
    otherwise: Disable the job with `pvesr disable`, and enable it again once you have saved the data of the replica. Leave that job out of the remaining steps, and continue.
  - role: change
    when: problem=host_key
    text: If {node} was reinstalled or its SSH keys were changed intentionally, publish its keys to the cluster.
    on: "{node}"
    command: pvecm updatecerts
    acts: [reconnect nodes]
  - role: change
    when: problem=login
    text: Publish the key of root, and restore the link from /root/.ssh/authorized_keys to the cluster's list.
    on: every node
    command: pvecm updatecerts
    acts: [reconnect nodes]
  - role: check
    when: problem=login
    text: On the console, check that sshd admits root with a key.
    on: "{node}"
    command: sshd -T | grep -E '^(permitrootlogin|pubkeyauthentication|(allow|deny)(users|groups)) '
    expect: no value is `no`, and no list excludes root.
    otherwise: Correct that option in /etc/ssh/sshd_config or sshd_config.d, as in `PermitRootLogin prohibit-password`, and run `systemctl reload ssh`. Then repeat this check.
  - role: check
    when: problem=login_policy
    text: Find the setting that refuses root from {client}.
    on: "{node}"
    command: grep -rniE -e '^\s*Match ' -e {option} /etc/ssh/sshd_config /etc/ssh/sshd_config.d
    expect: "{option} excludes root, and no `Match` block makes an exception for that address."
    otherwise: The setting has been corrected, so skip to {next_step}.
    skip_past: admit-root
  - role: change
    when: [problem=login_policy, option=PermitRootLogin]
    text: Set `PermitRootLogin prohibit-password` for {client} and all other node addresses, as in a `Match Address` block. Other nodes may need this too.
    on: "{node}"
  - role: change
    name: admit-root
    when: problem=login_policy
    unless: option=PermitRootLogin
    text: Change {option} to admit root from {client} and all other node addresses. Other nodes may need this too.
    on: "{node}"
  - role: change
    when: problem=login_policy
    text: Test the configuration, and reload sshd. Open sessions are kept.
    on: "{node}"
    command: sshd -t && systemctl reload ssh
    acts: [reconnect nodes]
  - role: verify
    when: problem=login_policy
    text: Verify the policy for that address.
    on: "{node}"
    command: sshd -T -C user=root,addr={client} | grep -E '^(permitrootlogin|(allow|deny)(users|groups)) '
    expect: no value is `no` or `forced-commands-only`, and no list excludes root.
  - role: change
    when: problem=login_output
    text: Skip /root/.bashrc in sessions that are not interactive.
    on: "{node}"
    command: sed -i.bak '1i [ -z "$PS1" ] && return' /root/.bashrc
    acts: [reconnect nodes]
  - role: check
    when: problem=refused
    text: On the console, check that sshd is set to listen on {peer_address}, port 22.
    on: "{node}"
    command: grep -riE '^ *(Port|ListenAddress) ' /etc/ssh/sshd_config /etc/ssh/sshd_config.d
    expect: no output, or lines that include that address and port.
    otherwise: Add `Port 22` or `ListenAddress {peer_address}` next to the listed line. Both options can be repeated. Then repeat this check.
  - role: change
    when: problem=refused
    text: Enable and restart sshd. Open sessions are kept.
    on: "{node}"
    command: systemctl unmask ssh && systemctl enable ssh && systemctl restart ssh
    acts: [reconnect nodes]
  - role: change
    when: problem=firewall
    unless: clients
    text: Remove the other nodes from the IP set `blacklist` in line {number} of {file}. No rule can override it.
    on: "{any_node}"
    acts: [reconnect nodes]
  - role: change
    when: [problem=firewall, clients]
    text: On the console, admit SSH from the other nodes ahead of line {number} of {file}. The rule applies within 10 seconds.
    on: "{node}"
    command: pvesh create /nodes/{node}/firewall/rules --type in --action ACCEPT --proto tcp --dport 22 --source {clients} --enable 1
    acts: [reconnect nodes]
  - role: change
    when: problem=no_reply
    text: On the console, check the link and the address {peer_address}, and remove any firewall rule or fail2ban entry that blocks the other nodes from port 22.
    on: "{node}"
    acts: [reconnect nodes]
  - role: change
    when: [problem=address, number]
    text: Correct the address of {node} in line {number} of /etc/hosts.
    on: "{node}"
    command: sed -i.bak {number}s/{announced}/{peer_address}/ /etc/hosts
  - role: check
    when: problem=address
    text: Check that {node} still announces the wrong address.
    on: "{node}"
    command: grep -w {node} /etc/pve/.members
    expect: "`{announced}`."
    otherwise: The address has been corrected, so skip to {next_step}.
    skip_past: restart-pmxcfs
  - role: check
    when: problem=address
    text: Check the address of the node's name. If pve-cluster fails to restart, active HA fences the node.
    on: "{node}"
    command: hostname --ip-address
    expect: "{peer_address}."
    otherwise: Stop, and correct /etc/hosts first.
  - role: change
    name: restart-pmxcfs
    when: problem=address
    text: Restart pve-cluster, which announces the address only when it starts. The guests keep running.
    on: "{node}"
    command: systemctl restart pve-cluster
    acts: [reconnect nodes]
  - role: verify
    unless: problem=network|login_policy
    text: Verify the login.
    on: "{source}"
    command: ssh -o BatchMode=yes -o HostKeyAlias={node} -o UserKnownHostsFile=/etc/pve/nodes/{node}/ssh_known_hosts {peer_address} true
    expect: no output.
  - role: change
    when: problem=network
    text: Use the default network until every node has exactly one address in {subnet}. Limit the bandwidth if corosync uses it too.
    on: "{any_node}"
    command: pvesh set /cluster/options --delete {option}
    acts: [reconnect nodes]
  - role: verify
    when: problem=network
    text: Verify the setting.
    on: "{any_node}"
    command: pvesh get /cluster/options
    expect: "{subnet} is no longer listed for {option}."
  - {include: run-replication, each: replicas}
  - {include: verify-replication, each: replicas}
examples:
  - name: no transfer has failed
    base: missing-migration-network
    expect: {repair: false}
  - name: a migration found no address
    base: missing-migration-network
    files:
      "alpha/var/log/pve/tasks/0/UPID:alpha:00001234:00015F90:69B4B694:qmigrate:100:root@pam:": |
        TASK ERROR: failed to get ip for node 'beta' in network '10.9.0.0/24'
    expect: {commands: [pvesh set /cluster/options --delete migration]}
