id: software-watchdog-only
class: misconfiguration
title: "HA on {node} {risk.fields.what} the software watchdog"
summary: "HA on {node} {risk.fields.what} the kernel's software watchdog (softdog)[[, as logged at {risk.at}]]."
phrases:
  risk.fields.what: {softdog: "likely uses", loaded: "uses", "": "uses"}
check: "Software watchdog on nodes with active HA"
component: ha
course: fault
kind: state
criticality: info
severity_reason: "softdog is the default and works unless the kernel itself hangs"
confidence: 0.9
per: node
merge: {within: 3650d, on: any}
find:
  - as: risk
    any:
      - {event: watchdog_driver, where: {identity: "Software Watchdog"}, on: same}
      - {state: config.watchdog, on: same}
  - as: current
    absence: {event: watchdog_driver, where: {identity: {not: "Software Watchdog"}}, on: same, between: [risk.start, risk.start + 3650d]}
    coverage: best_effort
  - {as: used, state: ha.armed, on: same}
diagnose:
  - text: "Check whether the node has a hardware watchdog and which watchdog HA uses"
    on: "{node}"
    command: "lsmod | grep -E 'ipmi_watchdog|iTCO_wdt|sp5100'; cat /etc/default/pve-ha-manager"
    expect: "`WATCHDOG_MODULE` names the module that HA uses. If it is not set, HA uses a watchdog driver that is already loaded, or else softdog."
avoid: []
fix: []
prevent:
  - text: "Set `WATCHDOG_MODULE` in /etc/default/pve-ha-manager to the hardware watchdog module, if the node has one, and reboot {node}"
    caution: "Test this on one node first, after migrating its guests."
why: |
  The software watchdog runs in the kernel that it has to reset. If the kernel hangs, the node may not reset while HA
  starts its guests elsewhere.
not_to_confuse:
  - "A misconfiguration. softdog is the Proxmox VE default and works for most failures."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: a hardware driver is loaded although no module is configured
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:02 alpha watchdog-mux[903]: Watchdog driver 'SP5100 TCO timer', version 0
        Mar 14 02:02:00 alpha pvestatd[1820]: starting server
        Mar 14 02:03:00 alpha pve-ha-lrm[2001]: watchdog active
        Mar 14 02:03:00 alpha pve-ha-lrm[2001]: status change wait_for_agent_lock => active
    files:
      alpha/etc/default/pve-ha-manager: |
        # select watchdog module (default is softdog)
        #WATCHDOG_MODULE=ipmi_watchdog
    expect: {fires: false}
  - name: sysfs names a hardware driver although no module is configured
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:30 alpha systemd[1]: Started x.service.
        Mar 14 02:10:00 alpha pve-ha-lrm[2094]: watchdog active
        Mar 14 02:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
    files:
      alpha/etc/default/pve-ha-manager: |
        #WATCHDOG_MODULE=ipmi_watchdog
      alpha/sys/class/watchdog/watchdog0/identity: |
        iTCO_wdt
    expect: {fires: false}
  - name: sysfs names softdog although a module is configured
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:30 alpha systemd[1]: Started x.service.
        Mar 14 02:10:00 alpha pve-ha-lrm[2094]: watchdog active
        Mar 14 02:20:00 alpha pvestatd[1501]: status update time (6.1 seconds)
    files:
      alpha/etc/default/pve-ha-manager: |
        WATCHDOG_MODULE=ipmi_watchdog
      alpha/sys/class/watchdog/watchdog0/identity: |
        Software Watchdog
    expect: {fires: {nodes: [alpha]}}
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
