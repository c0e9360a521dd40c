id: stuck-in-fence
class: ha_failure
title: "HA has not recovered {guests} from {node}"
summary: "HA set {guests} to the fence state at {stuck.start}. No recovery and no return of {node} were detected by the end of the logs.[[ pve-ha-crm failed on {master.node} at {master.start}.]] A recovery needs quorum and an active HA master for about two minutes."
headline:
  subject: "{guests}"
  says: "got stuck in the HA fence state"
  since: "has been stuck in the HA fence state"
  since_many: "have been stuck in the HA fence state"
  now: "is stuck in the HA fence state"
  now_many: "are stuck in the HA fence state"
  because: "HA has not completed the recovery from {node}"
  weight: 30
check: "HA services stuck in the fence state"
component: ha
course: fault
impact: {effect: unknown, text: "Not recovered by HA"}
criticality: catastrophic
severity_reason: "HA has not recovered the guests of a lost node"
confidence: 0.9
per: node
merge: {within: 1h, on: same}
find:
  - {as: stuck, state: guest.stuck, where: {ha: fence}, on: same}
  - {as: master, state: service.down, where: {unit: pve-ha-crm}, on: any, between: [stuck.start, stuck.start + 3m], optional: true}
guests: "{stuck.fields.guest}"
diagnose:
  - text: "Check that the cluster has quorum and an active HA master"
    on: "any node"
    command: "ha-manager status"
    expect: "the output shows `quorum OK` and an active master. HA then resumes the recovery automatically."
avoid:
  - text: "Do not start {guests} manually on another node until you have confirmed that {node} is powered off"
fix:
  - text: "Bring enough nodes online to restore quorum, so that HA can recover {guests}"
    aim: restore
    where: {lacks_quorum: "yes"}
    urgency: off
  - text: "Start pve-ha-crm on each quorate node where it is not running, so that an HA master can recover {guests}"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    where: {lacks_quorum: "no"}
    follows_check: true
    urgency: off
why: |
  A service stays in the fence state until the HA master acquires the lock of the lost node. Only a master in a quorate
  partition can acquire that lock.
not_to_confuse:
  - "A normal failover, which takes about two minutes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: nothing follows the state fence
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:10:00 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:10:05 beta corosync[1532]:   [TOTEM ] A new membership (2.8) was formed. Members left: 1
        Mar 14 02:11:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'fence'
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
  - name: it was recovered
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:10:00 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:10:05 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:10:05 beta corosync[1532]:   [TOTEM ] A new membership (2.8) was formed. Members left: 1
        Mar 14 02:11:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'fence'
        Mar 14 02:12:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'fence' to 'recovery'
        Mar 14 02:12:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'recovery' to 'started'  (node = beta)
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
