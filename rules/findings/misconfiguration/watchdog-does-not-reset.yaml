id: watchdog-does-not-reset
class: misconfiguration
title: "The watchdog module {option.fields.module}[[ on {node}]] is configured not to reset the node"
summary: "A modprobe.d file[[ on {node}]] sets `{option.fields.option}` for {option.fields.module}. If HA uses this watchdog, the node cannot fence itself, and HA can start its guests on another node while they are still running.[[ The driver of /dev/watchdog is “{driver.fields.identity}”.]]"
check: "Watchdog options that disable the reset"
component: ha
course: fault
headline:
  subject: "The watchdog module {option.fields.module}[[ on {node}]]"
  says: "was configured not to reset the node"
  since: "has been configured not to reset the node"
  now: "is configured not to reset the node"
  consequence: "Fencing cannot work with this watchdog."
criticality: medium
severity_reason: "fencing fails if HA uses this watchdog"
criticality_when:
  - {to: high, because: "HA is configured to use this watchdog for fencing", when: {snapshot: ha_defaults, where: {WATCHDOG_MODULE: "{option.fields.module}"}, on: same}}
confidence: 0.9
per: node
find:
  - {as: option, snapshot: module_options, where: {resets: "no"}, on: same}
  - {as: driver, snapshot: watchdog_identity, on: same, optional: true}
diagnose:
  - text: "Check which watchdog HA uses and where its options are set"
    on: "{node}"
    command: "grep -r -e WATCHDOG_MODULE -e {option.fields.module} /etc/default/pve-ha-manager /etc/modprobe.d"
    expect: "the module in `WATCHDOG_MODULE` (softdog by default) has neither `action=none` nor `soft_noboot=1`."
avoid: []
fix:
  - text: "Remove `{option.fields.option}` from the file in /etc/modprobe.d, then reboot {node} to reload the module"
    aim: prevent
    caution: "Migrate the guests first."
why: |
  HA assumes that a node without quorum is reset by its watchdog, and then recovers its guests. If the node keeps
  running, two instances of a guest can write to the same disk.
not_to_confuse:
  - "A watchdog module that HA does not use."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: HA uses an IPMI watchdog without an action
    files:
      alpha/etc/modprobe.d/ipmi.conf: "options ipmi_watchdog timeout=10 action=none\n"
      alpha/etc/default/pve-ha-manager: "WATCHDOG_MODULE=ipmi_watchdog\n"
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: softdog only logs
    files:
      alpha/etc/modprobe.d/softdog.conf: "options softdog soft_noboot=1\n"
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: a comment, and an option with a similar name
    files:
      alpha/etc/modprobe.d/ipmi.conf: |
        # options ipmi_watchdog action=none
        options ipmi_watchdog action=power_cycle preaction=none
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
