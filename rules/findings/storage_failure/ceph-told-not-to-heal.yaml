id: ceph-told-not-to-heal
class: storage_failure
title: "The noout flag kept Ceph from rebuilding the data of {health.fields.lost}"
summary: "Ceph reported {health.fields.lost} as down while the noout flag was set[[ for {health.fields.noout_of}]]. The health warnings spanned at least an hour[[ (detected at {health.start})]]. With this flag, Ceph does not rebuild the missing replicas on other OSDs."
course: outage
kind: state
headline:
  subject: "Ceph"
  says: "did not rebuild the data of {health.fields.lost}"
  since: "has not rebuilt the data of {health.fields.lost}"
  now: "is not rebuilding the data of {health.fields.lost}"
  recovered: "cleared its health warnings"
  because: "the noout flag was set[[ for {health.fields.noout_of}]]"
  reason: "the noout flag kept Ceph from rebuilding lost replicas"
  weight: 2
check: "Ceph noout flag with OSDs down"
component: ceph
criticality: high
severity_reason: "the data has fewer replicas than configured, and Ceph does not restore them"
confidence: 0.95
per: node
merge: {within: 10m, on: any, edges: gap}
find:
  - as: health
    any:
      - {state: ceph.unhealthy, where: {planned: "no", lost: {not: ""}, flags: {contains: noout}}, min: 1h, on: same}
      - {state: ceph.unhealthy, where: {planned: "no", lost: {not: ""}, noout_of: {not: ""}}, min: 1h, on: same}
storages: "{health.fields.ids}"
diagnose:
  - text: "List the OSDs that are down, and check how much data is degraded"
    on: "any node"
    command: "timeout -k 5 20 ceph osd tree down; timeout -k 5 20 ceph -s"
    expect: "no objects are `degraded`. Degraded objects have fewer replicas than configured."
avoid:
  - text: "Do not stop any other node or OSD until all placement groups are `active+clean`"
fix:
  - text: "Unset the `noout` flag so that Ceph rebuilds the data, unless the OSD will be up again within minutes"
    aim: restore
    on: "any node"
    caution: "The recovery can take hours and slows guests. The remaining OSDs need enough free space for the data."
    command: "timeout -k 5 20 ceph osd unset noout"
    where: {flags: {contains: noout}}
    while: lasting
  - text: "Unset the `noout` flag of {health.fields.noout_of} with `ceph osd unset-group noout`, so that Ceph rebuilds the data, unless the OSD will be up again within minutes"
    aim: restore
    on: "any node"
    caution: "The recovery can take hours and slows guests. The remaining OSDs need enough free space for the data."
    command: "timeout -k 5 20 ceph osd unset-group noout {health.fields.only_noout_of}"
    where: {noout_of: {not: ""}}
    while: lasting
  - text: "Replace the disk of {health.fields.lost} if it has failed"
    aim: restore
    while: lasting
why: |
  By default, Ceph rebuilds missing replicas ten minutes after an OSD goes down. The `noout` flag prevents this and is
  easily forgotten after a reboot. A further failure can then affect the last replicas.
not_to_confuse:
  - "A planned shutdown of a node with `noout` set. Its OSDs start again with the node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveceph.html
examples:
  - name: a disk fails while a forgotten flag is set
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [INF] osd.4 failed (root=default,host=beta) (2 reporters from different host after 21.4 >= grace 20.0)
        Mar 14 02:13:11 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
        Mar 14 03:00:00 alpha ceph-mon[1300]: cluster [WRN] Health detail: HEALTH_WARN noout flag(s) set; 1 osds down
        Mar 14 05:00:00 alpha ceph-mon[1300]: cluster [WRN] Health detail: HEALTH_WARN noout flag(s) set; 1 osds down
        Mar 14 05:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: high, count: 1}}
  - name: the flag is set for the host of the OSD
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [INF] osd.7 failed (root=default,host=beta) (connection refused reported by osd.1)
        Mar 14 03:00:00 alpha ceph-mon[1300]: cluster [WRN]     host beta has flags noin,noout
        Mar 14 05:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the flag is set for another host
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [INF] osd.7 failed (root=default,host=beta) (connection refused reported by osd.1)
        Mar 14 03:00:00 alpha ceph-mon[1300]: cluster [WRN]     host gamma has flags noin,noout
        Mar 14 05:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the flag of the host was cleared
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [INF] osd.7 failed (root=default,host=beta) (connection refused reported by osd.1)
        Mar 14 03:00:00 alpha ceph-mon[1300]: cluster [WRN]     host beta has flags noin,noout
        Mar 14 03:05:00 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSD_FLAGS (was: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set)
        Mar 14 05:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: somebody took the flag back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [INF] osd.4 failed (root=default,host=beta) (2 reporters from different host after 21.4 >= grace 20.0)
        Mar 14 02:13:11 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
        Mar 14 03:00:00 alpha ceph-mon[1300]: cluster [WRN] Health detail: HEALTH_WARN noout flag(s) set; 1 osds down
        Mar 14 04:00:00 alpha ceph-mon[1300]: cluster [WRN] Health detail: HEALTH_WARN 1 osds down
        Mar 14 05:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
