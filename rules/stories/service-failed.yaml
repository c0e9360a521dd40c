id: service-failed
title: A Proxmox VE service failed
rules: [daemon-crashed, daemon-start-limit, inactive-daemon]
facts: service
when: [is_main, is_first, unit=pveproxy|pvedaemon|pvestatd|pvescheduler|pve-firewall|pve-ha-lrm|pve-ha-crm|pve-guests|qmeventd|corosync]
sentences:
  - role: trigger
    text: "[[{failure.at}, ]]{failure}[[{reason}]]."
    topic: failure
  - text: "The log states: {error}."
    unless: because
    link: The log states
  - text: "After repeated attempts, systemd stopped restarting the unit[[ {limit.at}]]."
    when: rule=daemon-start-limit
  - text:
      - {when: unit=pveproxy, text: "Without pveproxy, the web interface and the API of the node are unavailable."}
      - {when: unit=pvedaemon, text: "Without pvedaemon, logins and actions in the web interface of the node fail."}
      - {when: unit=pvestatd, text: "Without pvestatd, the web interface shows no status for the node, its guests and its storages."}
      - {when: unit=pvescheduler, text: "Without pvescheduler, scheduled backups and replication jobs do not run on the node."}
      - {when: unit=qmeventd, text: "Without qmeventd, the shutdown or reboot of a VM on the node does not complete."}
      - {when: unit=corosync, text: "Without corosync, the node has no quorum, so its guests cannot be started or changed."}
      - {when: unit=pve-firewall, text: "Without pve-firewall, changes to the firewall rules are not applied on the node."}
      - {when: unit=pve-ha-lrm, text: "Without the LRM, HA cannot start, stop or migrate guests on the node."}
      - {when: unit=pve-ha-crm, text: "Without the CRM, the node cannot act as the HA manager."}
      - {when: unit=pve-guests, text: "pve-guests starts the guests that are set to start at boot."}
    topic: explanation
examples:
  - name: pvestatd crashes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Failed with result 'signal'.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "At 02:13:07, pvestatd on alpha crashed"
        - "shows no status"
      never: [stopped restarting]
