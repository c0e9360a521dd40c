id: resume-scheduler
stage: services
goal: Let {node} run its scheduled jobs again.
tested: {extent: commands, version: Proxmox VE 9.1.7, limits: "No replication job existed."}
steps:
  - role: change
    text: Start the scheduler again, which also runs the backups.
    on: "{node}"
    command: systemctl start pvescheduler
    needs: ["quorum {node}"]
examples:
  - name: the node with the recovered guest has lost quorum
    base: recovered-onto-replica
    files:
      alpha/etc/pve/datacenter.cfg: "crs: ha=basic\n"
      beta/var/log/daemon.log: |
        Mar 14 02:25:00 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:25:00 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {commands: [systemctl start pvescheduler]}
