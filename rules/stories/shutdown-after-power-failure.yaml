id: shutdown-after-power-failure
title: A node shut down after some program had reported a power failure
rules: shutdown-after-power-failure
when: [battery, asked]
sentences:
  - role: trigger
    text:
      - {text: "{battery.at}, {nodes} logged that the battery of its UPS was low.", when: battery.fields.low}
      - "{battery.at}, {nodes} logged a power failure or that its UPS was on battery."
    link: logged
  - text:
      - {text: "{asked.at}, {nodes} began to shut down, likely at the request of its UPS monitor.", when: battery.fields.low}
      - "{asked.at}, {nodes} began to shut down."
    link: shut down
    basis: likely
examples:
  - name: the battery is low
    lines:
      alpha: |
        Mar 14 02:19:58 alpha ups-watch[980]: UPS on battery, battery is low
        Mar 14 02:20:03 alpha systemd-logind[880]: System is powering down.
        Mar 14 02:20:49 alpha systemd[1]: Reached target poweroff.target - System Power Off.
    expect: {says: ["At 02:19:58", likely at the request of its UPS monitor]}
  - name: a person can have reacted to the power failure
    lines:
      alpha: |
        Mar 14 02:10:00 alpha ups-watch[980]: switched to battery
        Mar 14 02:20:03 alpha systemd-logind[880]: System is powering down.
        Mar 14 02:20:49 alpha systemd[1]: Reached target poweroff.target - System Power Off.
    expect: {says: [logged a power failure], never: [at the request]}
