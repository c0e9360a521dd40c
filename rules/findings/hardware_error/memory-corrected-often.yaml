id: memory-corrected-often
class: hardware_error
title: "The memory of {node} had repeated corrected errors"
summary: "The memory controller of {node} repeatedly reported corrected errors[[ from {error.start} to {error.end}]] (at least {error.count} reports)[[: {error.fields.label}]].[[ At collection, the memory error counts since the last boot were {counters.fields.corrected} corrected and {counters.fields.uncorrected} uncorrected.]][[ The errors were on {counters.fields.modules}.]]"
headline:
  subject: "The memory[[ of {node}]]"
  says: "had repeated corrected ECC errors"
  since: "has had repeated corrected ECC errors"
  now: "has repeated corrected ECC errors"
  consequence: "A memory module is likely failing."
  reason: "the memory[[ of {elsewhere}]] had repeated ECC errors"
course: fault
intermittent: true
criticality: medium
severity_reason: "repeated corrected errors often precede an uncorrectable one"
confidence: 0.9
check: "Repeated corrected memory errors"
per: node
merge: 1d
find:
  - as: error
    threshold: {event: memory_error, where: {kind: CE}, on: same}
    count: 5
    within: 1d
  - {as: counters, snapshot: edac_counters, on: same, pick: last, optional: true}
diagnose:
  - text: "Identify the memory module that has the errors"
    on: "{node}"
    command: "grep . /sys/devices/system/edac/mc/mc*/dimm*/dimm_[clu]*; dmidecode -t memory"
    where: {counters.fields.uncorrected: ""}
    expect: "all `ce` (corrected) and `ue` (uncorrected) counts are 0. A module with a rising count is failing."
  - text: "Find the slot and part number of {counters.fields.modules}"
    on: "{node}"
    command: "dmidecode -t memory"
    where: {counters.fields.modules: {not: ""}}
    expect: "a `Locator` and a `Part Number` for each module. The manual of the mainboard maps channels to slots."
avoid: []
fix: []
prevent:
  - text: "Replace the memory module before its errors become uncorrectable"
why: |
  Frequent corrected errors in one module often precede its failure.
not_to_confuse:
  - "A single corrected error."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: six in an hour
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:12:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:14:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:16:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:18:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:20:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: one
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
