id: arm-ha
steps:
  - role: change
    when: is_disarmed
    text: Arm HA again, unless the work for which it was disarmed is still in progress.
    on: "{any_node}"
    command: ha-manager crm-command arm-ha
