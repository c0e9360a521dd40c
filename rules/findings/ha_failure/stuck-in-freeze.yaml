id: stuck-in-freeze
class: ha_failure
title: "HA keeps {guests} frozen because {node} has not rejoined the cluster"
summary: "HA froze {guests} {stuck.when}, as it does when a node or its HA agent restarts. No return of {node} was detected by the end of the logs. HA does not start a frozen guest on another node."
headline:
  subject: "{guests}"
  says: "was frozen by HA"
  many: "were frozen by HA"
  since: "has been frozen by HA"
  since_many: "have been frozen by HA"
  now: "is frozen by HA"
  now_many: "are frozen by HA"
  because: "{node} has not rejoined the cluster"
  consequence: "HA does not start a frozen guest on another node."
  weight: 30
check: "HA services stuck in the freeze state"
component: ha
course: fault
impact: {effect: unknown, text: "Frozen by HA on an offline node"}
criticality: high
severity_reason: "HA does not recover frozen guests while their node is offline"
confidence: 0.9
per: node
merge: {within: 1h, on: same}
find:
  - {as: stuck, state: guest.stuck, where: {ha: freeze}, on: same}
guests: "{stuck.fields.guest}"
diagnose:
  - text: "Check on the console or the BMC of {node} whether it is powered off or hung during shutdown or boot"
avoid:
  - text: "Do not start {guests} manually on another node until you have confirmed that {node} is powered off"
fix:
  - text: "Start {node}, so that HA can resume managing {guests} there"
    aim: restore
    urgency: off
why: |
  HA expects a reboot to be brief. It freezes the services of the node and waits for the node without a time limit.
not_to_confuse:
  - "A normal reboot, which takes a few minutes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_shutdown_policy
examples:
  - name: the node never came back
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:10:00 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:10:05 beta corosync[1532]:   [TOTEM ] A new membership (2.8) was formed. Members left: 1
        Mar 14 04:00:01 beta CRON[2302]: (root) CMD (true)
    files:
      beta/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 7
          version: 2
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
          }
        }
      beta/etc/pve/nodes/alpha/qemu-server/140.conf: |
        name: shop
        memory: 2048
        cores: 2
        ostype: l26
        scsihw: virtio-scsi-single
    expect: {fires: {nodes: [alpha]}}
  - name: only the status shows the freeze
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:10:05 beta corosync[1532]:   [TOTEM ] A new membership (2.8) was formed. Members left: 1
        Mar 14 04:00:01 beta CRON[2302]: (root) CMD (true)
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master gamma (active, Sat Mar 14 04:00:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 02:09:50 2026)
        service vm:140 (alpha, freeze)
    expect: {fires: {nodes: [alpha]}}
  - name: it came back
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:10:00 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:10:05 beta corosync[1532]:   [TOTEM ] A new membership (2.8) was formed. Members left: 1
        Mar 14 02:14:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'freeze' to 'started'
        Mar 14 04:00:01 beta CRON[2302]: (root) CMD (true)
    files:
      beta/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 7
          version: 2
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
          }
        }
      beta/etc/pve/nodes/alpha/qemu-server/140.conf: |
        name: shop
        memory: 2048
        cores: 2
        ostype: l26
        scsihw: virtio-scsi-single
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
