id: reset-reported-at-boot
class: unclean_boot
title: "{node} booted after a forced reset"
summary: "When {node} booted[[ at {reason.start}]], its CPU reported the reason for the previous reset: “{reason.fields.reason}”. No log of the previous boot shows how it ended."
headline:
  says: "booted after a forced reset"
  detail: "{reason.fields.reason}"
  reason: "the node[[ {elsewhere}]] was reset"
check:
  name: "Reset reason that the CPU reports"
  fallback: true
course: event
criticality: high
severity_reason: "a reset stops every running guest without a shutdown"
confidence: 0.85
per: node
merge: 1m
find:
  # The kernel prints a line for each bit, and the other reasons also follow a planned reboot.
  - as: reason
    any:
      - {event: previous_reset_reason, where: {reason: {contains: "watchdog"}}, on: same}
      - {event: previous_reset_reason, where: {reason: {contains: "thermal"}}, on: same}
      - {event: previous_reset_reason, where: {reason: {contains: "sync flood"}}, on: same}
      - {event: previous_reset_reason, where: {reason: {contains: "power button"}}, on: same}
      - {event: previous_reset_reason, where: {reason: {contains: "CPU shutdown event"}}, on: same}
      - {event: previous_reset_reason, where: {reason: {contains: "failed boot timer"}}, on: same}
      - {event: previous_reset_reason, where: {reason: {contains: "remote ASF"}}, on: same}
  - {as: unexplained, absence: {state: node.ended, where: {manner: [clean, unclean]}, on: same, between: [reason.start - 5m, reason.start]}, coverage: best_effort}
  - {as: no_record, absence: {event: [hardware_error, hardware.machine_check], on: same, between: [reason.start - 1m, reason.start + 5m]}, coverage: best_effort}
diagnose:
  - text: "Review the end of the previous boot"
    on: "{node}"
    command: "journalctl --until {reason.start} -r -n 200 | tac"
avoid: []
fix: []
why: |
  AMD CPUs record why they were reset, and the kernel logs that record at the next boot.
not_to_confuse:
  - "A reset that software requested, which every planned reboot does."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: only the new boot is logged
    lines:
      alpha: |
        Mar 14 02:20:41 alpha kernel: x86/amd: Previous system reset reason [0x08000800]: an uncorrected error caused a data fabric sync flood event
    expect: {fires: {nodes: [alpha]}}
  - name: a planned reboot
    lines:
      alpha: |
        Mar 14 02:20:41 alpha kernel: x86/amd: Previous system reset reason [0x00080800]: software wrote 0x6 to reset control register 0xCF9
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
