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
    otherwise: Before you start a stopped guest, make sure that its storage works and that no other node runs it. Then repeat this check.
examples:
  - name: HA recovers a VM to a node without logs
    lines:
      alpha: |
        Mar 14 02:10:00 alpha pve-ha-crm[1201]: node 'beta': state changed from 'online' => 'unknown'
        Mar 14 02:11:00 alpha pve-ha-crm[1201]: service 'vm:103': state changed from 'started' to 'fence'
        Mar 14 02:11:00 alpha pve-ha-crm[1201]: node 'beta': state changed from 'unknown' => 'fence'
        Mar 14 02:12:00 alpha pve-ha-crm[1201]: fencing: acknowledged - got agent lock for node 'beta'
        Mar 14 02:12:00 alpha pve-ha-crm[1201]: recover service 'vm:103' from fenced node 'beta' to node 'gamma'
        Mar 14 02:20:00 alpha pve-ha-crm[1201]: node 'beta': state changed from 'unknown' => 'online'
      beta: |
        Mar 14 02:19:00 beta kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:19:50 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:19:50 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {commands: [pvesh get /cluster/resources], never: [qm start]}
