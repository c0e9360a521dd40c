id: pause-scheduler
stage: data
goal: Keep {node} from replicating as soon as it has quorum.
steps:
  - role: protect
    text: Stop the scheduler, because a job cannot be disabled without quorum. A later step starts it again. If you stop before that, no backup runs on {node}, so collect again and follow the new report.
    on: "{node}"
    command: systemctl stop pvescheduler
examples:
  - name: the node with the recovered guest has lost quorum
    base: recovered-onto-replica
    files:
      beta/var/log/daemon.log: |
        Mar 14 02:25:00 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:25:00 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {commands: [systemctl stop pvescheduler]}
