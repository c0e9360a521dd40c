id: ups-shutdown
title: A UPS monitor shut a node down after a power failure
rules: shut-down-by-ups
sentences:
  - role: trigger
    text: "{battery.at}, the UPS reported a power failure and was running on battery."
    link: power failure
  - text:
      - {text: "{asked.at}, the UPS monitor requested a shutdown of {nodes}, because the battery was low.", when: battery.fields.battery=low}
      - "{asked.at}, the UPS monitor requested a shutdown of {nodes}."
    link: requested a shutdown
examples:
  - name: apcupsd reaches its limit
    lines:
      alpha: |
        Mar 14 02:07:00 alpha apcupsd[940]: Power failure.
        Mar 14 02:07:06 alpha apcupsd[940]: Running on UPS batteries.
        Mar 14 02:32:00 alpha apcupsd[940]: Battery charge below low limit.
        Mar 14 02:32:00 alpha apcupsd[940]: Initiating system shutdown!
        Mar 14 02:32:05 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:32:30 alpha systemd-journald[301]: Journal stopped
    expect: {says: ["At 02:07:00, the UPS reported a power failure", "At 02:32:00", because the battery was low]}
  - name: a timer ends the second of two power failures
    lines:
      alpha: |
        Mar 14 02:07:00 alpha upsmon[811]: UPS eaton@198.51.100.7 on battery
        Mar 14 02:07:10 alpha upsmon[811]: UPS eaton@198.51.100.7 on line power
        Mar 14 02:20:00 alpha upsmon[811]: UPS eaton@198.51.100.7 on battery
        Mar 14 02:30:25 alpha upsmon[811]: Signal 10: User requested FSD
        Mar 14 02:30:25 alpha upsmon[811]: UPS eaton@198.51.100.7: forced shutdown in progress
        Mar 14 02:30:25 alpha upsmon[811]: Executing automatic power-fail shutdown
        Mar 14 02:30:30 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:30:50 alpha systemd-journald[301]: Journal stopped
    expect: {says: ["At 02:20:00, the UPS reported a power failure"], never: [battery was low, "02:07:00"]}
  - name: a test long after a short power failure
    lines:
      alpha: |
        Mar 14 02:07:00 alpha upsmon[811]: UPS eaton@198.51.100.7 on battery
        Mar 14 02:07:10 alpha upsmon[811]: UPS eaton@198.51.100.7 on line power
        Mar 14 02:30:25 alpha upsmon[811]: Signal 10: User requested FSD
        Mar 14 02:30:25 alpha upsmon[811]: UPS eaton@198.51.100.7: forced shutdown in progress
        Mar 14 02:30:25 alpha upsmon[811]: Executing automatic power-fail shutdown
        Mar 14 02:30:30 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:30:50 alpha systemd-journald[301]: Journal stopped
    expect: {says: ["At 02:30:25, the UPS monitor requested a shutdown of alpha"], never: [power failure]}
