id: guest-down
stage: guests
goal: Start {label}[[ on {node}]].
goal_many: Start {subjects}.
steps:
  - include: start-guest-if-safe
