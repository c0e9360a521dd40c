id: arm-ha
steps:
  - {include: check-cluster-network, when: is_disarmed, given: {node: "{any_node}"}}
  - role: change
    when: is_disarmed
    text: Arm HA again, unless the work for which it was disarmed is still in progress.
    on: "{any_node}"
    command: ha-manager crm-command arm-ha
