# HA requests, resources and settings: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- signatures: [crm.empty_crs_round, crm.empty_crs_exit]
  verdict: trouble
  diagnose: [empty-crs, ha]
  rules: [empty-crs-setting]
- signatures: [crm.moved_while_disarmed]
  verdict: harmless
- signatures: [crm.maintenance_not_active]
  verdict: depends
  when: >-
    It is harmless if the node is online. In the state `unknown` or `fence`, the node is offline and receives no guests.
  diagnose: [ha]
- signatures: [crm.migration_wrong_node]
  verdict: trouble
  diagnose: [ha, guest-configs]
  rules: [service-in-error]
- signatures: [lrm.guest_not_here, lrm.resource_undefined]
  verdict: depends
  when: >-
    A single message is harmless right after the guest was moved, deleted or removed from HA. If it recurs, HA cannot
    start or stop the guest.
  diagnose: [ha, guest-configs]
- signatures: [lrm.worker_aborted]
  verdict: trouble
  diagnose: [ha, oom, failed-tasks]
- signatures: [crm.scheduler_unknown]
  verdict: trouble
  diagnose: [datacenter-conf, versions]
- signatures: [crm.dynamic_scoring_failed]
  verdict: trouble
  diagnose: [ha, pvestatd-log]
- kinds: [ha_move_refused_by_affinity]
  verdict: depends
  when: >-
    The rule worked as configured. It matters only if the guest still has to leave its node, for example before
    maintenance.
  diagnose: [ha-rules, ha]
- kinds: [ha_service_location_updated]
  verdict: depends
  when: >-
    It is expected after the configuration was moved manually. Otherwise, a migration was interrupted, for example by
    fencing. Check that the disks of the guest are on the new node.
  diagnose: [ha, guest-configs]
- kinds: [ha_resource_error]
  verdict: trouble
  diagnose: [ha, ha-resources, versions]
- kinds: [ha_settings_ignored]
  verdict: trouble
  diagnose: [datacenter-conf, cluster-services]
- kinds: [ha_scheduler_usage_incomplete]
  verdict: depends
  when: >-
    An isolated message is harmless after a node or guest was added or removed. If it recurs, HA does not distribute
    guests by their load.
  diagnose: [ha, pvestatd-log]
- kinds: [ha_fence_agent_failed]
  verdict: trouble
  diagnose: [ha, ha-log]
  rules: [fence-devices-failed]
- kinds: [ha_fence_agent_started]
  verdict: depends
  when: It is expected if that node was shut down and HA takes over its resources. Otherwise, the node failed.
  diagnose: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [ha_service_relocation_succeeded]
  verdict: depends
  when: The guest is running again. The cause of the failed starts may still affect the listed nodes.
  diagnose: [failed-tasks, ha]
- kinds: [ha_group_migration_postponed]
  verdict: depends
  when: It is expected until all nodes run Proxmox VE 9, are online and have left maintenance mode.
  diagnose: [ha, versions]
  rules: [ha-groups-not-converted]
- kinds: [lrm_restart_delayed]
  verdict: depends
  when: >-
    It is harmless if the migrations finish. A guest that cannot be migrated blocks the restart, and with it a package
    upgrade.
  diagnose: [ha, failed-tasks]
- kinds: [ha_service_stop_requested]
  verdict: harmless
- kinds: [ha_service_failback_dropped]
  verdict: harmless
