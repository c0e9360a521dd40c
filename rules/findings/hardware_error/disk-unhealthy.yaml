id: disk-unhealthy
class: hardware_error
title: "Disk {disk.fields.dev} on {node} reported {disk.fields.how}"
summary: "SMART monitoring of disk {disk.fields.dev}[[ (serial number {disk.fields.serial})]] on {node} reported {disk.fields.how}[[: {disk.fields.detail}]].[[ Ceph uses the disk for {disk.fields.osds}.]][[ The first SMART warning for this disk in these logs is from {disk.start}.]]"
headline:
  subject: "Disk {disk.fields.dev}[[ on {node}]]"
  says: "reported {disk.fields.how} (SMART)"
  since: "has reported {disk.fields.how} (SMART)"
  now: "reports {disk.fields.how} (SMART)"
  lead: "[[The warnings stopped when the disk was removed and one was attached as {swap.fields.dev}, as in a replacement.]]"
  reason: "disk {disk.fields.dev}[[ on {elsewhere}]] reported {disk.fields.how}"
phrases:
  disk.fields.how:
    failing: "failing health"
    sectors: "unreadable sectors"
    damaged: "many bad sectors"
    self_test: "a failed self-test"
    worn: "worn-out media"
    errors: "errors"
    hot: "a high temperature"
    silent: "no readable health data"
course: fault
kind: state
criticality: high
severity_reason: "SMART reports a sign of disk failure"
criticality_when:
  - {to: medium, because: "SMART shows a warning sign, but does not report the disk as failed", when: {state: disk.unhealthy, where: {dev: "{disk.fields.dev}", how: [sectors, damaged, self_test, worn, hot, silent]}, on: same}}
  - {to: low, because: "SMART shows only error counts", when: {state: disk.unhealthy, where: {dev: "{disk.fields.dev}", how: errors}, on: same}}
confidence: 0.95
check:
  name: "Failing disk health (SMART)"
  outputs: [disk_health]
per: node
merge: 1d
find:
  - {as: disk, state: disk.unhealthy, on: same}
  - {as: swap, state: disk.unhealthy, where: {dev: "{disk.fields.dev}", closed_by: back}, on: same, between: [disk.start, disk.start], optional: true}
diagnose:
  - text: "Check the SMART data of disk {disk.fields.dev}"
    on: "{node}"
    command: "smartctl -x {disk.fields.path}"
    where: {path: {not: ""}}
    expect: "no rising counts of pending, reallocated or uncorrectable sectors, and `Percentage Used` below 100. Otherwise, replace the disk."
avoid:
  - text: "Do not unplug a disk until you have identified it by its serial number"
fix:
  - text: "Copy any data that is stored only on {disk.fields.dev}, then replace the disk. In a redundant pool, use the pool's replacement procedure"
    aim: prevent
    urgency: unprotected
prevent:
  - text: "Check the serial number and SMART data of {disk.fields.dev} with `smartctl -x`, and replace it if it is still the same disk"
    where: {closed_by: back}
why: |
  A disk with SMART warnings can work for months or fail at any time. Replacing it is safest while its pool still has
  redundancy.
not_to_confuse:
  - "Changes of normal attributes, such as the temperature, which smartd also logs."
  - "CRC errors, which are caused by the cable or slot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#disk_health_monitoring
examples:
  - name: smartd finds sectors that cannot be read
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha smartd[1201]: Device: /dev/sdf [SAT], 24 Currently unreadable (pending) sectors
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: a report of a failing disk
    files:
      alpha/smartctl-sdf.txt: |2
        smartctl 7.4 2023-08-01 r5530 [x86_64-linux-6.8.12-9-pve] (local build)

        === START OF INFORMATION SECTION ===
        Device Model:     SAMPLE SSD 960
        Serial Number:    SAMPLE0042

        === START OF READ SMART DATA SECTION ===
        SMART overall-health self-assessment test result: FAILED!

        ID# ATTRIBUTE_NAME          FLAG     VALUE WORST THRESH TYPE      UPDATED  WHEN_FAILED RAW_VALUE
        197 Current_Pending_Sector  0x0012   100   100   000    Old_age   Always       -       0
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: a report of a good disk
    files:
      alpha/smartctl-sdf.txt: |2
        smartctl 7.4 2023-08-01 r5530 [x86_64-linux-6.8.12-9-pve] (local build)

        === START OF INFORMATION SECTION ===
        Device Model:     SAMPLE SSD 960
        Serial Number:    SAMPLE0042

        === START OF READ SMART DATA SECTION ===
        SMART overall-health self-assessment test result: PASSED

        ID# ATTRIBUTE_NAME          FLAG     VALUE WORST THRESH TYPE      UPDATED  WHEN_FAILED RAW_VALUE
        197 Current_Pending_Sector  0x0012   100   100   000    Old_age   Always       -       0
    expect: {fires: false}
  - name: smartd does not find a disk that is gone
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: sd 3:0:0:0: [sdf] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
        Mar 14 02:14:03 alpha smartd[1201]: Device: /dev/sdf [SAT], unable to open ATA device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the temperature changes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha smartd[1201]: Device: /dev/sdf [SAT], SMART Usage Attribute: 194 Temperature_Celsius changed from 112 to 109
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
