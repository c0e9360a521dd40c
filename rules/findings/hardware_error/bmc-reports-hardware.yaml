id: bmc-reports-hardware
class: hardware_error
title: "The BMC of {node} reported a hardware fault: {record.fields.event}"
summary: "The BMC of {node} reported this event[[ at {record.start}]]: {record.fields.event}."
headline:
  subject: "The BMC[[ of {node}]]"
  says: "reported a hardware fault"
  since: "has reported a hardware fault"
  now: "reports a hardware fault"
  reason: "the node[[ {elsewhere}]] had a hardware fault"
  detail: "{record.fields.event}"
course: fault
criticality: medium
severity_reason: "the BMC reported a failure, a loss of power or a value outside its limits"
confidence: 0.9
check: "BMC alerts forwarded to the system log"
component: bmc
per: node
merge: 1h
find:
  - {as: record, event: bmc_event, where: {event: {contains: [power supply, fan, redundancy, temperature, voltage, memory, processor, drive]}}, on: same}
diagnose:
  - text: "Check the BMC event log of {node} for power, temperature, hardware and reset events"
avoid: []
fix:
  - text: "Check the sensor of the component that the BMC names, and replace the component if it has failed. Power supplies and fans are usually hot-swappable"
    aim: prevent
why: |
  A server with redundant power supplies or fans keeps running after one fails, but a second failure can take it down.
not_to_confuse:
  - "Records of a reset or a button press."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a power supply has no input
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha ipmievd[901]: Power Supply sensor PS2 Status - Power Supply input lost (AC/DC) Asserted
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it has its input again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha ipmievd[901]: Power Supply sensor PS2 Status - Power Supply input lost (AC/DC) Deasserted
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
