id: shut-down-by-ups
class: planned_shutdown
title: "{node} was {end.fields.carried_out} by its UPS monitor"
summary: "[[The UPS reported a power failure at {battery.start}. ]]The UPS monitor on {node} requested a shutdown[[ at {asked.start}]][[ after it had lost contact with {end.fields.silent_ups}]].[[ The last record of that boot is from {end.start}.]][[ The node booted again at about {end.end}.]]"
headline:
  says: "was {end.fields.carried_out} by its UPS monitor"
  many: "were {end.fields.carried_out} by their UPS monitors"
  because: "[[{battery.fields.battery}]]"
  consequence: "[[The monitor had lost contact with {end.fields.silent_ups}.]][[ A person or script on {request.node} had requested that shutdown.]]"
  reason: "the node[[ {elsewhere}]] was {end.fields.carried_out} by its UPS monitor"
  lead: "[[The UPS had reported a power failure at {battery.start}.]][[ The monitor had lost contact with {end.fields.silent_ups}.]]"
phrases:
  battery.fields.battery: {low: "the UPS battery ran low after a power failure", in_use: "the UPS was running on battery after a power failure"}
  end.fields.carried_out: {"yes": "shut down", "": "asked to shut down"}
course: event
criticality: low
severity_reason: "a UPS monitor requests a shutdown without notice, which stops every guest"
confidence: 0.97
check: "Shutdown by a UPS monitor"
component: ups
per: node
find:
  - {as: end, state: node.ended, where: {manner: clean, trigger: ups}, on: same}
  - {as: asked, state: node.stopping, on: same, between: [end.start, end.start], optional: true}
  - {as: battery, state: ups.on_battery, on: same, between: [asked.start, asked.start], optional: true}
  - {as: request, event: ups.shutdown_requested, on: same, between: [asked.start - 1m, asked.start], optional: true}
  - {as: first, absence: {state: ups.flag_left_set, on: same, between: [asked.start, asked.start]}, coverage: best_effort}
proof: [asked, battery]
start: asked.start
end: end.end
diagnose:
  - text: "Review the messages of the UPS monitor before the shutdown"
    on: "{node}"
    command: "journalctl --until {end.start} -r -n 2000 | tac | grep -iE 'ups|battery'"
    expect: "`on battery` if utility power failed, and `Communications ... lost` if the UPS or its server became unreachable."
    where: {battery.fields.battery: ""}
avoid: []
fix: []
prevent:
  - text: "Connect the UPS server and the switches on the path to it to the UPS. A monitor that loses contact during a power failure assumes that the battery is empty"
    where: {silent_ups: {not: ""}}
  - text: "Check that the runtime of the UPS battery is long enough for the usual power failures at this site"
    where: {battery.fields.battery: low}
why: |
  A UPS monitor shuts a node down when the battery runs low, or when it loses contact with a UPS that was last seen on
  battery.
not_to_confuse:
  - "A shutdown that an administrator requested."
references:
  - https://networkupstools.org/docs/man/upsmon.html
examples:
  - name: the UPS program orders it when the battery is nearly empty
    lines:
      alpha: |
        Mar 14 02:07:00 alpha apcupsd[940]: Running on UPS batteries.
        Mar 14 02:12:00 alpha apcupsd[940]: Initiating system shutdown!
        Mar 14 02:12:20 alpha pvestatd[1820]: server stopped
    expect: {fires: {nodes: [alpha]}}
  - name: the server of the UPS was gone while it ran on battery
    lines:
      alpha: |
        Mar 14 02:07:00 alpha nut-monitor[940]: UPS eaton@198.51.100.7 on battery
        Mar 14 02:07:20 alpha nut-monitor[940]: Communications with UPS eaton@198.51.100.7 lost
        Mar 14 02:07:40 alpha nut-monitor[940]: Executing automatic power-fail shutdown
        Mar 14 02:07:45 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:08:20 alpha systemd-journald[301]: Journal stopped
    expect: {fires: {nodes: [alpha]}}
  - name: a timer of the UPS program ends, and its script shuts the node down
    lines:
      alpha: |
        Mar 14 02:07:00 alpha nut-monitor[940]: UPS eaton@198.51.100.7 on battery
        Mar 14 02:12:00 alpha upssched[2372]: Event: on-battery-too-long
        Mar 14 02:12:01 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:12:20 alpha systemd-journald[301]: Journal stopped
    expect: {fires: {nodes: [alpha]}}
  - name: somebody powers it off a while after a timer of the UPS program
    lines:
      alpha: |
        Mar 14 02:07:00 alpha nut-monitor[940]: UPS eaton@198.51.100.7 on battery
        Mar 14 02:12:00 alpha upssched[2372]: Event: tell-the-admin
        Mar 14 02:12:40 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:13:00 alpha systemd-journald[301]: Journal stopped
    expect: {fires: false}
  - name: somebody powers it off
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect: {fires: false}
  - name: only the new boot is in the log
    lines:
      alpha: |
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {could_not_check: true}
