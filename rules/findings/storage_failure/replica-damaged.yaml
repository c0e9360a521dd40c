id: replica-damaged
class: storage_failure
title: "The replica of {guests}[[ on {node}]] is damaged"
summary: "`zpool status`[[ on {node}]] lists permanent errors in {damage.fields.dataset}, a replica that job {damage.fields.job} writes. The guest uses its own disk on {damage.fields.source}."
course: fault
kind: state
headline:
  subject: "The replica of {guests}[[ on {node}]]"
  says: "was found damaged"
  since: "has been damaged"
  now: "is damaged"
  consequence: "The guest uses its own disk on {damage.fields.source}, but a failover or migration would start it with the damaged data."
  reason: "the replica of {guests}[[ on {elsewhere}]] was damaged"
  weight: 10
  mechanism: "Replication sends only changed blocks, so it does not replace the damaged ones."
impact: {effect: unknown, text: "Replica damaged", harm: copies_only}
check: {name: "Permanent errors in ZFS replicas", fallback: true}
component: zfs
criticality: high
severity_reason: "a failover would start the guest with damaged data"
confidence: 0.95
per: node
find:
  - {as: damage, state: pool.replica_damaged, on: same}
guests: "{damage.fields.guest}"
split_from: [data-lost-in-pool]
prevent:
  - text: "Test the memory of {node}, and replace any disk of pool {damage.fields.pool} that has errors"
why: |
  An incremental run sends only the blocks that have changed, so it succeeds without replacing a damaged one.
  Only a full sync repairs the replica.
not_to_confuse:
  - "Errors in the pool of the node on which the guest runs, which damage the guest itself."
references:
  - https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-8A
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the target lists the disk
    base: replicated-ha-guest
    files:
      beta/zpool-status.txt: |2
          pool: rpool
         state: ONLINE
        config:

                NAME        STATE     READ WRITE CKSUM
                rpool       ONLINE       0     0     0
                  sda1      ONLINE       0     0     6

        errors: Permanent errors have been detected in the following files:

                rpool/data/vm-100-disk-0:<0x1>
    expect: {fires: {nodes: [beta], count: 1}}
  - name: the node of the guest lists the disk
    base: replicated-ha-guest
    files:
      alpha/zpool-status.txt: |2
          pool: rpool
         state: ONLINE
        config:

                NAME        STATE     READ WRITE CKSUM
                rpool       ONLINE       0     0     0
                  sda1      ONLINE       0     0     6

        errors: Permanent errors have been detected in the following files:

                rpool/data/vm-100-disk-0:<0x1>
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
