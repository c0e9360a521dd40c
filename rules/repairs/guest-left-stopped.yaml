id: guest-left-stopped
stage: guests
goal: Start {label}[[ on {node}]] if it should be running.
goal_many: Start {subjects} if they should be running.
steps:
  - role: check
    text: Ask {actor} whether {guest} is meant to stay stopped.
    when: actor
    expect: The guest should be running.
    otherwise: Leave it stopped, and skip its remaining steps.
  - role: check
    text: Confirm that the planned work that stopped {every_guest} is complete.
    unless: actor
    expect: The guest should be running.
    otherwise: Leave it stopped, and skip its remaining steps.
  - include: start-guest-if-safe
