id: data-damaged-on-all-copies
class: storage_failure
title: "Data in {damage.fields.place}[[ on {node}]] is damaged on {damage.fields.copies}"
summary: "Data in {damage.fields.place}[[ on {node}]] has matching checksum errors on {damage.fields.copies}[[ (detected at {damage.start})]]. Independent disks rarely fail in the same way, so the likely cause is the memory, the CPU or a controller.[[ The damage affects disks of {guests}.]][[ The node also logged a hardware error: “{memory.quote}”.]]"
course: fault
headline:
  subject: "Data in {damage.fields.place}[[ on {node}]]"
  says: "was found damaged on {damage.fields.copies}"
  since: "has shown damage on {damage.fields.copies}"
  now: "is damaged on {damage.fields.copies}"
  consequence: "This pattern usually points to faulty memory rather than to a disk."
  reason: "data in {damage.fields.place}[[ on {elsewhere}]] was damaged"
  weight: 10
phrases:
  damage.fields.copies: {both: "more than one disk", all: "several disks that hold it"}
impact: {effect: data_lost, text: "Damaged data on its disk", harm: damages_data}
proof: [damage, memory]
check: "Matching checksum errors on several disks"
criticality: high
severity_reason: "redundancy may not be enough to repair data that is damaged on several disks"
criticality_when:
  - {to: catastrophic, because: "the node reported memory errors, which can damage further data", when: {event: memory_error, on: same}}
confidence: 0.9
per: node
find:
  - {as: damage, state: pool.damaged, on: same}
  - {as: memory, event: [memory_error, hardware_error], on: same, optional: true}
guests: "{damage.fields.guests}"
causes:
  - name: memory
    cause: hardware
    prior: 1.5
    for:
      - {weight: 3.0, because: "the node reported memory errors", event: memory_error, on: same}
    decided_by: "the result of a memory test of several hours, and then the controller that the disks of the pool share"
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the result of a memory test"}
diagnose:
  - text: "List the damaged files and guest disks, and check the error counters of each disk"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {damage.fields.pool}"
    expect: "`No known data errors`. Otherwise, the damaged files are listed below `errors:`. A name such as `vm-100-disk-0` is a guest disk."
    where: {type: zfs}
  - text: "List the damaged files, and use `btrfs subvolume list` to map each `root` number to a guest disk"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep -E 'BTRFS.*(checksum error|csum failed)'"
    where: {type: btrfs}
avoid:
  - text: "Do not replace a disk or start a resilver or scrub until the memory has been tested, because faulty memory can damage more data"
fix:
  - text: "Migrate the guests of {node} to other nodes, then test its memory and replace any faulty module"
    aim: restore
    standalone: "Shut down the guests of {node}, then test its memory and replace any faulty module"
prevent:
  - text: "After the memory passes the test, restore the listed files and disks that belong to this node or its guests from a backup that predates the damage, then scrub the pool twice to clear the list"
    caution: "Restore nothing for a listed snapshot, or for a volume of a guest that runs on another node, because the guest's own disk may be intact. Check inside the guest that its files can still be read. Restore a guest to a new VMID, because a restore over the existing guest deletes its newer data."
    where: {type: zfs}
  - text: "After the memory passes the test, restore the damaged files and disks that belong to this node or its guests from a backup that predates the damage, then run another scrub"
    caution: "Restore nothing for a listed snapshot, or for a volume of a guest that runs on another node, because the guest's own disk may be intact. Check inside the guest that its files can still be read. Restore a guest to a new VMID, because a restore over the existing guest deletes its newer data."
    where: {type: btrfs}
why: |
  ZFS and btrfs repair a damaged block from a redundant copy. If all copies have the same damage, no repair is possible,
  and a replacement disk receives the same damaged data.
not_to_confuse:
  - "Checksum errors on only one disk. These point to that disk, its cable or its slot."
references:
  - https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-8A
examples:
  - name: a scrub finds the same blocks wrong on both disks
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4101]: eid=51 class=checksum pool='tank' vdev=sda1 algorithm=fletcher4 size=16384 offset=81920 priority=4 err=52 flags=0x1000b0
        Mar 14 02:13:07 alpha zed[4103]: eid=52 class=checksum pool='tank' vdev=sdb1 algorithm=fletcher4 size=16384 offset=81920 priority=4 err=52 flags=0x1000b0
        Mar 14 02:13:07 alpha zed[4105]: eid=53 class=data pool='tank' priority=4 err=52 flags=0x8081 bookmark=77:1:0:9
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a scrub of btrfs finds a block wrong on both disks
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: BTRFS warning (device sda1): checksum error at logical 81920 on dev /dev/sda1, physical 91920, root 300, inode 257, offset 0, length 4096, links 1 (path: disk.raw)
        Mar 14 02:43:07 alpha kernel: BTRFS warning (device sda1): checksum error at logical 81920 on dev /dev/sdb1, physical 71920, root 300, inode 257, offset 0, length 4096, links 1 (path: disk.raw)
        Mar 14 03:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: zpool status alone, with the disk of a guest
    files:
      alpha/zpool-status.txt: |2
          pool: tank
         state: ONLINE
        status: One or more devices has experienced an error resulting in data
                corruption.  Applications may be affected.
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        ONLINE       0     0     0
                  mirror-0  ONLINE       0     0     0
                    sda1    ONLINE       0     0     6
                    sdb1    ONLINE       0     0     6

        errors: Permanent errors have been detected in the following files:

                tank/vm-140-disk-1:<0x1>
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one disk gives wrong data, and the other repairs it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha zed[4101]: eid=51 class=checksum pool='tank' vdev=sda1 algorithm=fletcher4 size=16384 offset=81920 priority=4 err=52 flags=0x1000b0
        Mar 14 02:13:08 alpha zed[4103]: eid=52 class=checksum pool='tank' vdev=sda1 algorithm=fletcher4 size=16384 offset=98304 priority=4 err=52 flags=0x1000b0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
