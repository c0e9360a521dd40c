id: arm-ha
steps:
  - role: check
    when: is_disarmed
    text: Check the cluster network, because armed HA resets a node that loses quorum.
    on: "{any_node}"
    command: corosync-cfgtool -n
    expect: every other node is listed, and each link shows `connected`.
    otherwise: Leave HA disarmed until the network is stable.
  - role: change
    when: is_disarmed
    text: Arm HA again, unless the work for which it was disarmed is still in progress.
    on: "{any_node}"
    command: ha-manager crm-command arm-ha
