id: memory-uncorrected
class: hardware_error
title: "The memory of {node} had an uncorrected error"
summary: "{node} reported a memory error that was not corrected[[ at {error.start}]][[: {error.fields.label}]].[[ At collection, the memory error counts since the last boot were {counters.fields.corrected} corrected and {counters.fields.uncorrected} uncorrected.]][[ The errors were on {counters.fields.modules}.]]"
headline:
  says: "had an uncorrected memory error[[ on {error.fields.label}]]"
  since: "has had at least one uncorrected memory error"
  since_many: "have had uncorrected memory errors"
  now: "has had an uncorrected memory error"
  now_many: "have had uncorrected memory errors"
  reason: "the node[[ {elsewhere}]] had an uncorrected memory error[[ on {error.fields.label}]]"
course: fault
intermittent: true
criticality: high
severity_reason: "an uncorrected memory error can corrupt data or crash the node"
confidence: 0.95
check: "Uncorrected memory errors"
per: node
merge: 1h
find:
  - {as: error, event: [memory_error, hardware.memory_failure], where: {kind: {not: CE}}, on: same}
  - {as: counters, snapshot: edac_counters, on: same, pick: last, optional: true}
diagnose:
  - text: "Identify the memory module that has the errors"
    on: "{node}"
    command: "grep . /sys/devices/system/edac/mc/mc*/dimm*/dimm_{ce,ue}_count /sys/devices/system/edac/mc/mc*/dimm*/dimm_label; dmidecode -t memory"
    where: {counters.fields.uncorrected: ""}
    expect: "every `ue_count` is 0. A module with a higher count is faulty."
  - text: "Find the slot and part number of {counters.fields.modules}"
    on: "{node}"
    command: "dmidecode -t memory"
    where: {counters.fields.modules: {not: ""}}
    expect: "a `Locator` and a `Part Number` for each module. The manual of the mainboard maps channels to slots."
avoid:
  - text: "Do not start more guests on {node}, because they may write corrupted data"
fix:
  - text: "Migrate the guests away from {node}, then replace the memory module"
    aim: prevent
    standalone: "Shut down the guests of {node}, then replace the memory module"
why: |
  An uncorrected error corrupts the contents of the affected memory. The kernel kills the process that uses it, or
  panics.
not_to_confuse:
  - "Single corrected errors (CE)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: an uncorrected error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EDAC MC0: 1 UE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a test of the memory finds wrong bits
    files:
      alpha/memtester.log: |
        memtester version 4.6.0 (64-bit)
        want 8192MB (8589934592 bytes)
          Random Value        : FAILURE: 0x6fff36452dbc9383 != 0x6fff36452dbc9381 at offset 0x000000000a284d00.
          Compare XOR         : ok
    expect: {fires: {nodes: [alpha]}}
  - name: a corrected error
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
