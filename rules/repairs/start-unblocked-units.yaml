id: start-unblocked-units
steps:
  - role: change
    when: part.fields.startable
    risks: data_loss
    text: Start the services that could not run.
    on: "{node}"
    command: systemctl reset-failed {part.words.units}; systemctl start {part.words.startable}
    allow: {check: the planner adds the guard of each unit that needs one}
  - role: verify
    when: part.fields.startable
    text: Verify the services.
    on: "{node}"
    command: systemctl is-active {part.words.startable}
    expect: "`active` for each service."
    otherwise: Stop, and collect again. The journal then has the reason.
afterward:
  - text: Shut down the guests[[ of {node}]] before the next reboot, because pve-guests is not active to do so.
    when: guests
    unless: part.fields.problem=waiting
