id: bmc-names-hardware
class: hardware_error
title: "The BMC of {node} recorded {record.fields.part}"
summary: "The BMC event log of {node} has this entry[[ at {record.start}]]: {record.fields.record}."
headline:
  subject: "The BMC[[ of {node}]]"
  says: "recorded {record.fields.part}"
  since: "has recorded {record.fields.part}"
  now: "reports {record.fields.part}"
  detail: "{record.fields.record}"
  reason: "the node[[ {elsewhere}]] had {record.fields.part}"
phrases:
  record.fields.part: {temperature: "an overheating alarm", memory: "a memory error", processor: "a CPU error", "": "a hardware fault"}
course: fault
criticality: high
severity_reason: "a hardware or temperature fault can crash the node"
confidence: 0.9
check: "Hardware faults in the BMC event log"
weighed_as: [thermal]
component: bmc
per: node
merge: 1h
find:
  - {as: record, state: node.bmc_record, where: {what: [hardware, thermal]}, on: same}
diagnose:
  - text: "Check the BMC event log of {node} for power, temperature, hardware and reset events"
avoid: []
fix:
  - text: "Migrate the guests away from {node}, then test its memory, CPUs and fans"
    aim: prevent
    standalone: "Shut down the guests of {node}, then test its memory, CPUs and fans"
why: |
  The BMC records events that the operating system can no longer log. Its event log is often the only trace of a fatal
  hardware error.
not_to_confuse:
  - "Records of a reset, a power loss or a button press."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a fatal processor error
    files:
      alpha/sel.txt: |2
          11 | 03/14/2026 | 02:13:07 | Processor #0x91 | IERR | Asserted
          12 | 03/14/2026 | 02:14:02 | System Boot Initiated #0x01 | Initiated by warm reset | Asserted
    expect: {fires: {nodes: [alpha]}}
  - name: a restart
    files:
      alpha/sel.txt: |2
          12 | 03/14/2026 | 02:14:02 | System Boot Initiated #0x01 | Initiated by warm reset | Asserted
          13 | 03/14/2026 | 02:14:09 | System Firmware Progress #0x05 | Memory initialization | Asserted
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
