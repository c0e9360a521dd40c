id: check-guest-storage
steps:
  - role: check
    text: Check that Ceph serves I/O again, because {every_guest} cannot start without it.
    on: "{node}"
    command: timeout -k 5 20 ceph -s
    expect: No `slow ops`, no inactive placement group and no full OSD.
    otherwise: Stop until Ceph works. A running guest that waits for its disks then continues, but a stopped one must be started.
    each: failing_storages
    when: item=ceph
  - role: check
    text: Check that the ZFS pool works again, because {every_guest} cannot start without it.
    on: "{node}"
    command: timeout -k 5 20 zpool list -o name,health
    expect: The pool is listed as `ONLINE` or `DEGRADED`.
    otherwise: Stop until the pool works. A running guest that waits for its disks then continues, but a stopped one must be started.
    each: failing_storages
    when: item=zfs
  - role: check
    text: Check that the storage works again, because {every_guest} cannot start without it.
    on: "{node}"
    command: timeout -k 5 20 pvesm status
    expect: Each storage with a disk of the guest is `active`.
    otherwise: Repair the storage before you do anything with a guest, and repeat this check.
    each: failing_storages
    when: item=other
