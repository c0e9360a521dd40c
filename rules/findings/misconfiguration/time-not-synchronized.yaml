id: time-not-synchronized
class: misconfiguration
title: "The clock[[ of {node}]] is not synchronized"
summary: "`timedatectl`[[ on {node}]] shows that the clock is not synchronized and that no NTP service is active."
check:
  name: "Inactive NTP service in timedatectl"
  denied_by_classes: [clock_jump]
course: fault
headline:
  subject: "The clock[[ of {node}]]"
  says: "was not synchronized"
  since: "has not been synchronized"
  now: "is not synchronized"
  because: "no NTP service is active"
  consequence: "Clock drift can disrupt Ceph, scheduled jobs and logins across nodes."
criticality: medium
severity_reason: "an unsynchronized clock drifts"
confidence: 0.9
per: node
find:
  - {as: risk, snapshot: timedatectl, where: {system_clock_synchronized: "no", ntp_service: [inactive, n/a]}, on: same}
diagnose:
  - text: "Check that a time service is installed and has a time source"
    on: "{node}"
    command: "timedatectl; systemctl status chrony --no-pager"
avoid: []
fix:
  - text: "Enable and start chrony"
    aim: prevent
    on: "{node}"
    caution: "Migrate HA guests off the node first. A large offset is corrected in one step, and a step of one minute can reset a node that runs HA guests."
    command: "systemctl enable --now chrony"
    while: lasting
why: |
  Ceph, TLS, HA and log correlation depend on synchronized clocks. Unsynchronized clocks can drift by seconds per day,
  and a later correction can make the clock jump.
not_to_confuse:
  - "A node that has just booted, or an NTP service that timedatectl does not recognize. In the latter case, the clock is shown as synchronized."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: nothing keeps the time
    files:
      alpha/timedatectl.txt: |2
                       Local time: Sat 2026-03-14 10:00:00 CET
                   Universal time: Sat 2026-03-14 09:00:00 UTC
                         RTC time: Sat 2026-03-14 09:00:00
                        Time zone: Europe/Berlin (CET, +0100)
        System clock synchronized: no
                      NTP service: inactive
                  RTC in local TZ: no
    expect: {fires: {nodes: [alpha]}}
  - name: chrony keeps it
    files:
      alpha/timedatectl.txt: |2
                       Local time: Sat 2026-03-14 10:00:00 CET
                   Universal time: Sat 2026-03-14 09:00:00 UTC
                         RTC time: Sat 2026-03-14 09:00:00
                        Time zone: Europe/Berlin (CET, +0100)
        System clock synchronized: yes
                      NTP service: active
                  RTC in local TZ: no
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
