id: software-watchdog-only
class: misconfiguration
title: "HA on {node} uses the software watchdog"
summary: "HA on {node} uses the kernel's software watchdog (softdog)[[, as logged at {bomb.at}]]."
check: "Type of the HA watchdog"
component: ha
course: fault
criticality: info
severity_reason: "softdog is the default and works unless the kernel itself hangs"
confidence: 0.9
per: node
merge: {within: 3650d, on: any}
find:
  - as: bomb
    any:
      - {event: watchdog_driver, where: {identity: "Software Watchdog"}, on: same}
      - {state: config.watchdog, on: same}
  - {as: used, state: ha.armed, on: same}
look:
  - text: "See whether the machine has a hardware watchdog, and which one HA uses"
    on: "{node}"
    command: "lsmod | grep -E 'ipmi_watchdog|iTCO_wdt|sp5100'; cat /etc/default/pve-ha-manager"
    expect: "`WATCHDOG_MODULE` names the module that HA uses; without it, it is the software timer."
hold: []
press: []
later:
  - text: "Name the module of the hardware watchdog in /etc/default/pve-ha-manager (WATCHDOG_MODULE) and reboot {node}"
    caution: "Try it on one node first, with its guests moved away."
why: |
  The software watchdog lives in the kernel that it has to reset. Where the kernel itself hangs the node may stand still, alive in part,
  while HA starts its guests elsewhere.
not_to_confuse:
  - "It is the default of Proxmox VE and works in most failures."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the LRM is armed on it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha watchdog-mux[903]: Watchdog driver 'Software Watchdog', version 0
        Mar 14 02:00:30 alpha systemd[1]: Started x.service.
        Mar 14 02:10:00 alpha pve-ha-lrm[2094]: watchdog active
        Mar 14 02:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
    expect: {fires: {nodes: [alpha], criticality: info}}
  - name: a hardware watchdog
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha watchdog-mux[903]: Watchdog driver 'iTCO_wdt', version 0
        Mar 14 02:00:30 alpha systemd[1]: Started x.service.
        Mar 14 02:10:00 alpha pve-ha-lrm[2094]: watchdog active
        Mar 14 02:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
