id: guest-state-unknown
stage: guests
goal: Check that {label} is running.
goal_many: Check that {subjects} are running.
cautions:
  - {text: "Do not start {guest} yet. {prohibition}", when: prohibition}
steps:
  - role: check
    text: Check the state of {every_guest}, because the logs show no restart.
    on: "{any_node}"
    command: pvesh get /cluster/resources --type vm
    expect: The status is `running`.
    otherwise: Before you start a stopped guest, make sure that its storage works and that no other node runs it.
