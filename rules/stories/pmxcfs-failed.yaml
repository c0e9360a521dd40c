id: pmxcfs-failed
title: pve-cluster failed, hung or was stopped
rules: [daemon-crashed, daemon-start-limit, pmxcfs-stopped, pmxcfs-hangs, pmxcfs-database-not-loaded]
facts: [service, hosts_file]
when: unit=pve-cluster
sentences:
  - role: trigger
    text: "{failure.at}, just after {nodes} had booted, pve-cluster could not resolve the node name[[, which /etc/hosts spells “{wrong_name}”]]."
    when: [is_name_unresolved, after_boot]
    cite: [is_name_unresolved, wrong_name, unit]
    link: could not resolve the node name
  - role: trigger
    text: "[[{failure.at}, ]]pve-cluster on {nodes} could not resolve the node name[[, which /etc/hosts spells “{wrong_name}”]]."
    when: is_name_unresolved
    unless: after_boot
    cite: [is_name_unresolved, wrong_name, unit]
    link: could not resolve the node name
  - text: "The host name had changed from “{former_hostname}” to “{other_hostname}”."
    at: failure
  - text: "/etc/hosts has no entry with a non-loopback address for {nodes}."
    when: lacks_entry
    unless: wrong_name
  - role: trigger
    text: "[[{failure.at}, ]]{failure}[[{reason}]]."
    unless: is_name_unresolved
    cite: [unit]
    topic: failure
  - text: "The log states: {error}."
    unless: [because, is_name_unresolved]
    link: The log states
  - text:
      - text: "Every process that reads the configuration in /etc/pve has to wait for pmxcfs.[[ The process list shows {waiting} waiting.]]"
        when: rule=pmxcfs-hangs
      - {text: "Without pve-cluster, /etc/pve was unavailable, so {dependents} failed too.", unless: are_all_left_failed}
      - {text: "Without pve-cluster, /etc/pve was unavailable, so the services that depend on it failed too.", when: dependents, unless: started}
    topic: explanation
  - text: "Without /etc/pve, nobody can log in to the web interface of the node."
    when: is_main
    unless: [dependents, rule=pmxcfs-hangs]
    topic: explanation
  - role: recovery
    text: "{resolved_again.at}, the node name resolved again, so the fault had been removed by then."
    unless: correct_entry
    link: resolved again
    topic: explanation
  - role: unknown
    text: "What made the node name resolve again."
    when: resolved_again
    unless: [correct_entry, lacks_entry]
  - role: unknown
    text: "Check that /etc/hosts on {nodes} maps the node name to its IP address, so that pve-cluster also starts at the next boot."
    when: resolved_again
    unless: correct_entry
    topic: next_test
  - role: effect
    text:
      - {text: "The services that depend on pve-cluster had failed too and were not restarted.", when: are_all_left_failed}
      - "{left_failed} {left_failed:was|were} not restarted."
    when: [left_failed, started]
    cite: left_failed
    link: not restarted
    topic: explanation
examples:
  - name: the name is misspelled
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[5581]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Start request repeated too quickly.
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Failed with result 'exit-code'.
        Mar 14 02:13:15 alpha pvestatd[5600]: ipcc_send_rec[3] failed: Connection refused
        Mar 14 02:13:15 alpha systemd[1]: pvestatd.service: Failed with result 'exit-code'.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/hosts: |
        127.0.0.1 localhost
        192.0.2.11 alpah.example.com alpah
      alpha/etc/network/interfaces: |
        iface vmbr0 inet static
            address 192.0.2.11/24
            gateway 192.0.2.1
    expect:
      says:
        - "which /etc/hosts spells “alpah”"
        - "so pvestatd failed too"
      never: [correct entry, booted]
  - name: the entry of another host is no misspelling
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[5581]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Start request repeated too quickly.
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Failed with result 'exit-code'.
        Mar 14 02:13:15 alpha pvestatd[5600]: ipcc_send_rec[3] failed: Connection refused
        Mar 14 02:13:15 alpha systemd[1]: pvestatd.service: Failed with result 'exit-code'.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/hosts: |
        127.0.0.1 localhost
        192.0.2.12 beta
    expect:
      says:
        - "/etc/hosts has no entry"
      never: [spells]
  - name: only pve-cluster is repaired
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[5581]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Start request repeated too quickly.
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Failed with result 'exit-code'.
        Mar 14 02:13:15 alpha pvestatd[5600]: ipcc_send_rec[3] failed: Connection refused
        Mar 14 02:13:15 alpha systemd[1]: pvestatd.service: Failed with result 'exit-code'.
        Mar 14 02:15:00 alpha systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/hosts: |
        127.0.0.1 localhost
        192.0.2.11 alpah
        192.0.2.11 alpha
    expect:
      says:
        - "spells “alpah”"
        - "pvestatd was not restarted."
