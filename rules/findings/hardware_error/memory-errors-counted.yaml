id: memory-errors-counted
class: hardware_error
title: "The memory controller[[ of {node}]] has counted errors"
summary: "The EDAC counters[[ of {node}]] show memory errors.[[ At collection, the memory error counts since the last boot were {counters.fields.corrected} corrected and {counters.fields.uncorrected} uncorrected.]][[ The errors were on {counters.fields.modules}.]]"
check:
  name: "Memory error counters"
  fallback: true
course: fault
reading: true
headline:
  subject: "The memory controller[[ of {node}]]"
  says: "had memory errors in its counters"
  since: "has had memory errors in its counters"
  now: "has memory errors in its counters"
criticality: low
severity_reason: "a corrected error does not damage data"
criticality_when:
  - {to: high, because: "an uncorrected memory error can damage data", when: {snapshot: edac_counters, rows: {counter: ue, count: {above: 0}}, on: same}}
confidence: 0.95
per: node
find:
  - {as: counters, snapshot: edac_counters, rows: {count: {above: 0}}, on: same}
  - as: unlogged
    any:
      - {absence: {event: [memory_error, hardware.error_corrected], on: same}, coverage: best_effort}
      - all:
          - {snapshot: edac_counters, rows: {counter: ue, count: {above: 0}}, on: same}
          - {absence: {event: memory_error, where: {kind: {not: CE}}, on: same}, coverage: best_effort}
diagnose:
  - text: "Find the slot and part number of {counters.fields.modules}"
    on: "{node}"
    command: "dmidecode -t memory"
    where: {counters.fields.modules: {not: ""}}
    expect: "a `Locator` and a `Part Number` for each module. The manual of the mainboard maps channels to slots."
avoid: []
fix: []
prevent:
  - text: "Replace any memory module that has uncorrected errors or a rising count of corrected errors"
why: |
  The counters cover the time since the last boot, so they also show errors that are older than the collected logs.
not_to_confuse:
  - "A single corrected error in months of uptime, which is harmless."
references:
  - https://docs.kernel.org/driver-api/edac.html
examples:
  - name: one module has errors
    files:
      alpha/output.txt: |
        sys/devices/system/edac/mc/mc0/ce_count:12
        sys/devices/system/edac/mc/mc0/ue_count:0
        sys/devices/system/edac/mc/mc0/dimm1/dimm_ce_count:12
        sys/devices/system/edac/mc/mc0/dimm1/dimm_label:DIMM_A2
    expect: {fires: {nodes: [alpha]}}
  - name: all counters are zero
    files:
      alpha/output.txt: |
        sys/devices/system/edac/mc/mc0/ce_count:0
        sys/devices/system/edac/mc/mc0/ue_count:0
        sys/devices/system/edac/mc/mc0/dimm1/dimm_ce_count:0
        sys/devices/system/edac/mc/mc0/dimm1/dimm_label:DIMM_A2
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
