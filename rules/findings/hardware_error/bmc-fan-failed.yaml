id: bmc-fan-failed
class: hardware_error
title: "The BMC of {node} recorded a fan failure"
summary: "The BMC event log of {node} has this entry[[ at {record.start}]]: {record.fields.record}."
headline:
  subject: "The BMC[[ of {node}]]"
  says: "recorded a fan failure"
  detail: "{record.fields.record}"
course: event
criticality: medium
severity_reason: "a node with a failed fan can overheat"
confidence: 0.95
check: "Fan failure"
weighed_as: [thermal]
per: node
merge: 1h
find:
  - {as: record, state: node.bmc_record, where: {what: fan}, on: same}
diagnose:
  - text: "Check the BMC event log of {node} for power, temperature, hardware and reset events"
avoid: []
fix:
  - text: "Check the fans of {node}, and replace any that have failed"
    aim: prevent
why: |
  Without enough airflow, the CPUs are throttled first. If the temperature keeps rising, the hardware powers itself off.
not_to_confuse:
  - "A fan that only crosses a non-critical threshold."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a fan stops
    files:
      alpha/sel.txt: |2
          11 | 03/14/2026 | 02:13:07 | Fan #0x31 | Lower Critical going low  | Asserted
    expect: {fires: {nodes: [alpha]}}
  - name: a fan is slow, but not critically
    files:
      alpha/sel.txt: |2
          11 | 03/14/2026 | 02:13:07 | Fan #0x31 | Lower Non-critical going low  | Asserted
          12 | 03/14/2026 | 02:14:02 | System Boot Initiated #0x01 | Initiated by warm reset | Asserted
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
