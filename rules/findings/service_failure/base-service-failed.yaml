id: base-service-failed
class: service_failure
title: "{svc.fields.unit}[[ on {node}]] failed"
summary: "{svc.fields.unit}[[ on {node}]] {svc.fields.ended}[[ at {svc.start}]][[: “{svc.quote}”]].[[ {svc.fields.closed_by}]][[ It provides {svc.fields.sdn_service} for {svc.fields.sdn_zone_count} {svc.fields.sdn_zones}.]][[ Its failure may affect {svc.fields.sdn_users}.]][[ {svc.fields.pool_use}]]"
check: "Failures of core storage, network, time and logging services, other than start limits"
course: outage
headline:
  subject: "{svc.fields.unit}[[ on {node}]]"
  says: "{svc.fields.ended}"
  since: "{svc.fields.ended} and has not been active"
  now: "is not active"
  recovered: "was running again"
  because: "[[{udev.fields.what}]][[ {stall.fields.driver}]]"
  consequence: "[[It provides {svc.fields.sdn_service} for {svc.fields.sdn_zone_count} {svc.fields.sdn_zones}.]][[ Its failure may affect {svc.fields.sdn_users}.]][[ {svc.fields.pool_use}]]"
  detail: "[[{svc.fields.reason}]]"
  reason: "{svc.fields.unit}[[ on {elsewhere}]] failed"
phrases:
  svc.fields.pool_use:
    unused: "No storage uses pool {svc.fields.pool}."
    imported: "Pool {svc.fields.pool} has been imported in another way."
  svc.fields.sdn_service: {dhcp: DHCP, routing: routing}
  svc.fields.sdn_zone_count: {"1": "SDN zone", "*": "SDN zones"}
  udev.fields.what: {"udev queue": "udev timed out[[ waiting for {slow.fields.helper}]]"}
  stall.fields.driver: {"*": "while the RDMA driver bnxt_re was stalled"}
  svc.fields.ended: {crash: crashed, hang: timed out, unknown: was killed}
  svc.fields.closed_by:
    started: "It was started again[[ at {svc.end}]]."
    alive: "It was running again[[ by {svc.end}]]."
    succeeded: "It runs only at boot, and its work had been done in another way[[ by {svc.end}]]."
    again: "It ran again later and failed once more."
    boot_end: "No successful restart was detected before the end of that boot."
error: {text: "{svc.fields.reason}", lines: svc}
criticality: low
severity_reason: "the service is not one of the core Proxmox VE daemons"
criticality_when:
  - {to: medium, because: "guests use an SDN zone that needs the service", when: {state: service.down, where: {unit: "{svc.fields.unit}", sdn_users: {not: ""}}, on: same, between: [svc.start, svc.start]}}
confidence: 0.9
per: node
merge: 2m
find:
  - {as: svc, state: service.down, where: {own: "", unit: {not: corosync}, ended: [crash, failed, hang, unknown]}, on: same}
  - as: osd  # The health line of an OSD that is still down links the two findings.
    all:
      - {state: ceph.unhealthy, where: {lost_unit: "{svc.fields.unit}"}, on: any}
      - {state: service.down, where: {unit: "{svc.fields.unit}", closed_by: ""}, on: same, between: [svc.start, svc.start]}
    optional: true
  - as: udev
    all:
      - {event: udev.queue_timeout, on: same, between: [svc.start - 2s, svc.start]}
      - {event: service.dependency_failed, on: same, between: [svc.start, svc.start]}
    optional: true
  - {as: slow, event: udev.slow_program, on: same, between: [udev.start - 2m, udev.start], optional: true}
  # The driver reports a stall only after 100 s, which can be after the timeout.
  - {as: stall, event: nic_firmware_failed, where: {what: {contains: bnxt_re}}, on: same, between: [udev.start - 2m, udev.start + 2m], optional: true}
diagnose:
  - text: "Check the status and the journal of {svc.fields.unit}"
    on: "{node}"
    command: "systemctl status {svc.fields.unit} --no-pager; journalctl -u {svc.fields.unit}[[ --until {svc.start}]] -r -n 100 | tac"
avoid: []
fix:
  - text: "Start {svc.fields.unit}"
    aim: restore
    on: "{node}"
    command: "systemctl start {svc.fields.unit}"
    where: {unit: {not: [networking, networking.service, openvswitch-switch, openvswitch-switch.service]}, pool_use: ""}
    while: lasting
  - text: "If pool {svc.fields.pool} was removed intentionally, disable its import unit. Otherwise, reconnect its disks and do not wipe them"
    aim: restore
    on: "{node}"
    command: "systemctl disable {svc.fields.unit}"
    where: {pool_use: unused}
    while: lasting
  - text: "Fix the error or failed dependency in the journal of the network service, then run `ifreload -a` from the console, because your connection may drop"
    aim: restore
    where: {unit: [networking, networking.service, openvswitch-switch, openvswitch-switch.service]}
    while: lasting
prevent:
  - text: "[[Fix or remove the udev rule that runs {slow.fields.helper}, because it delays every boot]]"
why: |
  Proxmox VE relies on system services for storage, networking, time synchronization and logging.
not_to_confuse:
  - "A unit that is stopped during a shutdown, or skipped because its condition is not met."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: the network could not be brought up
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: networking.service: Main process exited, code=exited, status=1/FAILURE
        Mar 14 02:13:07 alpha systemd[1]: networking.service: Failed with result 'exit-code'.
        Mar 14 02:13:07 alpha systemd[1]: Failed to start networking.service - Network initialization.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a session of a user
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: user@1000.service: Main process exited, code=exited, status=1/FAILURE
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
