id: start-units
cautions:
  - text: Without watchdog-mux, an armed watchdog resets the node within seconds.
    when: lacks_watchdog_mux
  - text: Do not kill or restart a hung pve-ha-lrm, because an armed watchdog then resets the node.
    when: lrm
  - text: Do not restart pve-guests, which refuses a manual start. Until it has run at a boot, shut down the guests[[ of {node}]] yourself before a reboot.
    when: autostart_unit
steps:
  - role: check
    when: lrm=unknown
    text: Check that the node is part of the cluster, because its HA agent cannot report without quorum.
    on: "{node}"
    command: corosync-quorumtool -s
    expect: "`Quorate: Yes`."
    otherwise: Stop, and collect again on this node. Corosync has to work first.
  - role: check
    when: lrm=unknown
    text: Check whether the HA agent (pve-ha-lrm) has exited or is hung.
    on: "{node}"
    command: ps -o pid,stat,wchan:32,args -C pve-ha-lrm
    expect: no process is listed.
    otherwise: Stop, and leave it running. Restore the storage or the /etc/pve access that it is waiting for.
  - role: check
    when: was_ha_turned_off
    text: Check which states HA will enforce once its services run again.
    on: "{node}"
    command: ha-manager config
    expect: every guest has the state that it should be in. The default is `started`.
    otherwise: Correct the state with `ha-manager set`, and repeat this check.
  - role: change
    when: [was_ha_turned_off, ha_startup=masked]
    text: Unmask the HA services.
    on: "{node}"
    command: systemctl unmask pve-ha-lrm pve-ha-crm
  - role: change
    when: [was_ha_turned_off, ha_startup]
    text: Enable the HA services, unless they were disabled for work that is still in progress.
    on: "{node}"
    command: systemctl enable --now pve-ha-lrm pve-ha-crm
  - role: change
    each: corrections
    text: "{item}."
  - role: change
    when: units
    text: Start the services that are not running.
    on: "{node}"
    command:
      - systemctl reset-failed {units}[[ {autostart_unit}]]
      - systemctl start {units}
  - role: change
    when: autostart_unit
    unless: units
    text: Clear the failed state of pve-guests.
    on: "{node}"
    command: systemctl reset-failed pve-guests
  - role: verify
    when: units
    text: Verify the services.
    on: "{node}"
    command: systemctl is-active {units}
    expect: "`active` for each service."
    otherwise: Stop, and collect again. The journal then has the reason.
  - role: check
    when: lrm=hung
    text: Check what the HA agent (pve-ha-lrm) is waiting for.
    on: "{node}"
    command: ps -o pid,stat,wchan:32,args -C pve-ha-lrm
    expect: state `T`, which means that it was stopped by a signal.
    otherwise: Restore the storage or the /etc/pve access that it is waiting for, and skip to {next_step}.
    skip_past: resume-agent
  - role: change
    name: resume-agent
    when: lrm=hung
    text: Resume the HA agent.
    on: "{node}"
    command: systemctl kill --signal=SIGCONT pve-ha-lrm
  - role: verify
    when: lrm
    text: Verify that the HA agent updates its status.
    on: "{node}"
    command: ha-manager status
    expect: the LRM[[ of {node}]] is `active` or `idle` within 30 seconds.
  - role: verify
    when: autostart_unit
    unless: are_guests_known
    text: Verify that the guests that start at boot are running.
    on: "{node}"
    command: qm list; pct list
    expect: their status is `running`.
    otherwise: Run `pvenode startall`, which starts every guest that has the onboot option.
