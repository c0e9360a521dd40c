id: time-not-synchronized
class: misconfiguration
title: "The clock[[ of {node}]] is not synchronized"
summary: "`timedatectl`[[ on {node}]] shows that the clock is not synchronized and that no NTP service is active."
check: "Time synchronization"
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
  - {as: bomb, snapshot: timedatectl, where: {system_clock_synchronized: "no", ntp_service: [inactive, n/a]}, on: same}
look:
  - text: "See whether a time service is installed, and whether it has sources"
    on: "{node}"
    command: "timedatectl; systemctl status chrony --no-pager"
hold: []
press:
  - text: "Switch the time service on"
    on: "{node}"
    caution: "A clock that is far off is stepped at once, and a step of a minute resets a node that runs guests under HA: move those away first."
    command: "systemctl enable --now chrony"
why: |
  Ceph, TLS, HA and every log comparison need one time. Clocks drift apart by seconds a day, and the correction that comes one day may be a step.
not_to_confuse:
  - "A boot that is seconds old, or another NTP daemon that timedatectl does not know: then the clock shows as synchronized."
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
