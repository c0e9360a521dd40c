id: alarm-interrupt
class: hardware_error
title: "{node} received an NMI of unknown origin"
summary: "{node} received a non-maskable interrupt (NMI) that the kernel could not attribute[[, starting at {alarm.start}]]: “{alarm.quote}”."
headline:
  says: "received a non-maskable interrupt (NMI) of unknown origin"
  reason: "the node[[ {elsewhere}]] received an NMI"
course: event
criticality: medium
severity_reason: "an unexplained NMI often indicates a hardware fault"
confidence: 0.8
check: "Unexplained NMIs"
per: node
merge: 1h
find:
  - {as: alarm, event: nmi_unknown, on: same}
causes:
  - {name: hardware, cause: hardware, prior: 0.5, asks_for: bmc_log, decided_by: "the BMC's event log for that minute"}
  - {name: operator, cause: operator, prior: -0.5, decided_by: "whether the NMI button was pressed or an NMI was sent from the BMC"}
diagnose:
  - text: "Check the BMC event log of {node} for power, temperature, hardware and reset events"
avoid: []
fix: []
prevent:
  - text: "Update the firmware of {node} and its expansion cards"
why: |
  An NMI can come from memory, a PCIe device or a command sent through the BMC. The kernel usually continues, but the
  fault can recur.
not_to_confuse:
  - "`perf: interrupt took too long`, which is harmless."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_firmware_cpu
examples:
  - name: an unknown reason
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: Uhhuh. NMI received for unknown reason 3d on CPU 7.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the kernel measures itself
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: perf: interrupt took too long (2511 > 2500), lowering kernel.perf_event_max_sample_rate to 79500
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
