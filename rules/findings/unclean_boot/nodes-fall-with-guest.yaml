id: nodes-fall-with-guest
class: unclean_boot
title: "{nodes} went down in turn while running {fallen.fields.guest}"
summary: "{fallen.fields.guest} was running on {nodes} when each of them went down[[, the first at {fallen.start}]]. The guest moved from one of these nodes to the next, which then went down within an hour."
headline:
  says: "went down while running {fallen.fields.guest}"
  many: "went down in turn while running {fallen.fields.guest}"
  reason: "{fallen.fields.guest} moved over from another failed node"
  weight: 30
course: event
intermittent: true
criticality: high
severity_reason: "one guest may be crashing every node that it is started on"
confidence: 0.6
confidence_when:
  - {add: 0.25, because: "a node went down with the guest more than twice", when: {state: node.fallen_in_turn, where: {guest: "{fallen.fields.guest}"}, count: 3, on: any}}
check: "Nodes that fail in turn with the same guest"
component: cluster
impact: {effect: down, text: "Went down with each node"}
per: node
merge: {within: 1h, on: any}
find:
  - {as: fallen, state: node.fallen_in_turn, on: same}
guests: "{fallen.fields.guest}"
diagnose:
  - text: "Check the guest's configuration for passthrough devices, memory size and CPU type"
    on: "any node"
    command: "grep -r -e ^hostpci -e ^usb -e ^memory -e ^cpu -e ^args /etc/pve/nodes/*/qemu-server/{vmid}.conf"
    expect: "no passthrough device (`hostpci`), and a memory size that fits the node. Either can bring down a node."
avoid:
  - text: "Do not let HA start {fallen.fields.guest} again, because the next node may also go down"
    urgency: again
fix:
  - text: "Keep {fallen.fields.guest} stopped until you know whether it causes the crashes"
    aim: prevent
    on: "any node"
    command: "ha-manager set {fallen.fields.guest} --state disabled"
    requires: guest-stopped
    while: down
    caution: "This command shuts the guest down if it is running."
    urgency: again
prevent:
  - text: "Restrict the guest to one node with a strict HA node affinity rule or a restricted HA group"
why: |
  HA restarts the guests of a failed node on another node. If a guest crashes its host through a passthrough device, a
  kernel bug or its memory usage, each recovery can crash the next node.
not_to_confuse:
  - "Nodes that lost network or power one after another, regardless of which guests they ran."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: two nodes crash, each with the guest that had come from the one before
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:05:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:09:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:14:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:15:00 alpha systemd[1]: Started x.service.
        Mar 14 01:40:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:11:20 beta pve-ha-lrm[1900]: starting service vm:100
        Mar 14 01:11:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:16:00 beta systemd[1]: Started x.service.
        Mar 14 01:22:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:23:00 beta systemd[1]: Started x.service.
        Mar 14 01:40:00 beta CRON[2101]: (root) CMD (true)
      gamma: |
        Mar 14 01:00:00 gamma CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 gamma pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:09:15 gamma pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:11:15 gamma pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 01:11:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:16:15 gamma pve-ha-crm[2061]: node 'beta': state changed from 'online' => 'unknown'
        Mar 14 01:17:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:18:15 gamma pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'beta'
        Mar 14 01:18:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'beta' to node 'gamma'
        Mar 14 01:18:25 gamma pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:40:00 gamma CRON[2101]: (root) CMD (true)
    expect: {fires: {nodes: [alpha, beta], count: 1, criticality: high}}
  - name: the second node goes down after it lost its quorum
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:05:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:09:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:14:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:15:00 alpha systemd[1]: Started x.service.
        Mar 14 01:40:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:11:20 beta pve-ha-lrm[1900]: starting service vm:100
        Mar 14 01:11:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:15:30 beta pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 01:16:00 beta systemd[1]: Started x.service.
        Mar 14 01:22:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:23:00 beta systemd[1]: Started x.service.
        Mar 14 01:40:00 beta CRON[2101]: (root) CMD (true)
      gamma: |
        Mar 14 01:00:00 gamma CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 gamma pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:10:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:11:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:17:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:18:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'beta' to node 'gamma'
        Mar 14 01:40:00 gamma CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the second node goes down without quorum after a restart of corosync
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:05:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:09:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:14:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:15:00 alpha systemd[1]: Started x.service.
        Mar 14 01:40:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:11:20 beta pve-ha-lrm[1900]: starting service vm:100
        Mar 14 01:11:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:15:00 beta corosync[2532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 01:15:01 beta corosync[2532]:   [QUORUM] Members[1]: 2
        Mar 14 01:16:00 beta systemd[1]: Started x.service.
        Mar 14 01:22:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:23:00 beta systemd[1]: Started x.service.
        Mar 14 01:40:00 beta CRON[2101]: (root) CMD (true)
      gamma: |
        Mar 14 01:00:00 gamma CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 gamma pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:10:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:11:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:17:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:18:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'beta' to node 'gamma'
        Mar 14 01:40:00 gamma CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: both nodes lose power after the guest has moved
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:05:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:09:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:14:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:16:02 alpha systemd[1]: Started x.service.
        Mar 14 01:22:03 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:40:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:11:20 beta pve-ha-lrm[1900]: starting service vm:100
        Mar 14 01:11:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:16:00 beta systemd[1]: Started x.service.
        Mar 14 01:22:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:23:00 beta systemd[1]: Started x.service.
        Mar 14 01:40:00 beta CRON[2101]: (root) CMD (true)
      gamma: |
        Mar 14 01:00:00 gamma CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 gamma pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:09:15 gamma pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:11:15 gamma pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 01:11:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:16:15 gamma pve-ha-crm[2061]: node 'beta': state changed from 'online' => 'unknown'
        Mar 14 01:17:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:18:15 gamma pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'beta'
        Mar 14 01:18:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'beta' to node 'gamma'
        Mar 14 01:18:25 gamma pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:40:00 gamma CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the second node goes down again after a power cut of both
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 01:05:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:09:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:14:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:16:02 alpha systemd[1]: Started x.service.
        Mar 14 01:22:03 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:40:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:11:20 beta pve-ha-lrm[1900]: starting service vm:100
        Mar 14 01:11:25 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:16:00 beta systemd[1]: Started x.service.
        Mar 14 01:22:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:23:00 beta pve-ha-lrm[1900]: starting service vm:100
        Mar 14 01:23:05 beta pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 01:31:00 beta systemd[1]: Started x.service.
        Mar 14 01:37:00 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:40:00 beta CRON[2101]: (root) CMD (true)
      gamma: |
        Mar 14 01:00:00 gamma CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 gamma pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:09:15 gamma pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:15 gamma pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:11:15 gamma pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 01:11:16 gamma pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
        Mar 14 01:16:15 gamma pve-ha-crm[2061]: node 'beta': state changed from 'online' => 'unknown'
        Mar 14 01:40:00 gamma CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
