id: ceph-daemon-down
stage: storage
goal: Start the Ceph daemons that are down[[ ({names})]].
cautions:
  - Do not lower `min_size` or destroy an OSD that is down, because either can lose data.
steps:
  - role: change
    text: Free up at least 10% of the file system that holds /var/lib/ceph on {full_hosts}, because a monitor stops at 5%. Delete nothing in that directory.
    when: full_hosts
  - role: change
    text: Unset the `noup` flag, which prevents starting OSDs from being marked as up.
    on: "{node}"
    command: "timeout -k 5 20 ceph osd unset noup"
    when: has_noup
  - role: check
    text: Identify the monitors that are down, which the bundle does not show.
    on: each monitor node
    command: "systemctl list-units --all --no-pager 'ceph-mon@*'"
    expect: "The monitor is `running`. If most monitors are, check the network between them on ports 3300 and 6789."
    otherwise: Make sure that /var/lib/ceph has free space, and start that unit with `systemctl start`.
    when: is_silent
    unless: [daemons, lost_hosts]
    last: true
  - role: check
    text: Identify the daemons that are down and their hosts.
    on: "{node}"
    command: "timeout -k 5 20 ceph health detail; timeout -k 5 20 ceph osd tree down"
    expect: No daemon is down, and no placement group is inactive.
    otherwise: Start each listed daemon on its host with `pveceph start --service` and its name. If none is listed, check the Ceph network.
    unless: [daemons, lost_hosts]
    last: true
  - role: check
    text: Check that the daemon did not fail because of its disk.
    on: "{host}"
    command: "journalctl -u {unit} -n 200 --no-pager | grep -iE 'input/output error|corrupt|enospc'"
    expect: No output.
    otherwise: Leave this daemon stopped until its disk is repaired. Leave out its commands, and continue.
    each: daemons
    when: has_failed
  - role: check
    text: Check that the OSD has its keyring, which exists only after its volume has been activated.
    on: "{host}"
    command: "ls /var/lib/ceph/osd/ceph-{number}/keyring"
    expect: The file is listed.
    otherwise: Run `ceph-volume lvm activate --all`, which also starts every other OSD of that node. Then continue.
    each: daemons
    when: [has_failed, is_osd]
  # With the current key, the disk of a destroyed OSD could act as the OSD that has its ID now.
  - role: check
    text: Check that the `fsid` of the OSD is the one that the monitors know for its ID.
    on: "{host}"
    command: "timeout -k 5 20 ceph osd info {daemon} | grep -cFf {directory}/fsid"
    expect: "1."
    otherwise: The disk can belong to an earlier OSD with that ID, so leave it stopped and change no key. Leave out its commands, and continue.
    each: daemons
    when: [has_failed, may_be_refused, is_osd]
  - role: check
    text: Check that the keyring of the daemon has the key that the monitors know, because they refused a key.
    on: "{host}"
    command: "timeout -k 5 20 ceph auth get-key {daemon} | grep -cFf - {directory}/keyring"
    expect: "1. If so, check that the clocks of the nodes agree."
    otherwise: >-
      Keep a copy of that keyring, and replace its key with the one that `ceph auth get-key` prints. If the monitors do not know
      the daemon, do not destroy it, but add its keyring with `ceph auth add` and the capabilities of the other daemons. Then continue.
    each: daemons
    when: [has_failed, may_be_refused]
  # The directory of an OSD is a tmpfs (pve-manager:bin/pve-cephx-rotate-service-keys).
  - role: check
    text: Check that the BlueStore label of the OSD has that key too, because each boot fills the keyring from the label.
    on: "{host}"
    command: ceph-bluestore-tool show-label --dev {directory}/block | grep -cF "$(timeout -k 5 20 ceph auth get-key {daemon})"
    expect: "1."
    otherwise: >-
      Do not write to a label that cannot be read. Otherwise, make sure that the OSD is stopped, and keep a copy of the label. Run `ceph-bluestore-tool set-label-key --dev {directory}/block -k osd_key -v`
      followed by the key that the monitors know, and repeat this check.
    each: daemons
    when: [has_failed, may_be_refused, is_osd]
  - role: change
    text: Reset the start limit of the failed unit.
    on: "{host}"
    command: "systemctl reset-failed {unit}"
    each: daemons
    when: has_failed
  - role: change
    text: Start {every_daemon}.
    on: "{host}"
    command: "systemctl start {unit}"
    each: daemons
  - role: change
    text: Wait for the return of {lost_hosts}. The Ceph daemons of a node start when it boots.
    when: lost_hosts
    unless: daemons
  - role: verify
    text: Verify after a minute that Ceph serves I/O.
    on: "{node}"
    command: "timeout -k 5 20 ceph -s"
    expect: "The monitors have quorum, the started OSDs are `up`, all placement groups are `active`, and there are no `slow ops`."
    otherwise: Do not start a guest on Ceph yet. Check the disks and the Ceph network of each daemon that is still down or slow. If one has crashed, find its report with `ceph crash ls`.
afterward:
  - {text: "Ceph lacks redundancy until the return of {lost_hosts}.", when: [lost_hosts, daemons]}
examples:
  - name: Ceph names the OSD and its host
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph health detail
        HEALTH_WARN 1 osds down
        [WRN] OSD_DOWN: 1 osds down
            osd.4 (root=default,host=beta) is down
    expect: {commands: [systemctl start ceph-osd@4, ceph -s], says: [osd.4 on beta]}
  - name: only the journal names the monitor
    lines:
      beta: |
        Mar 14 02:10:00 beta systemd[1]: Stopped ceph-osd@3.service - Ceph object storage daemon osd.3.
        Mar 14 02:10:05 beta systemd[1]: Started ceph-osd@3.service - Ceph object storage daemon osd.3.
        Mar 14 02:13:07 beta systemd[1]: Stopped ceph-mon@beta.service - Ceph cluster monitor daemon.
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph -s
        [errno 110] RADOS timed out (error connecting to the cluster)
    expect: {commands: [systemctl start ceph-mon@beta], never: [ceph-osd@3]}
  - name: nothing names the monitor
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph -s
        [errno 110] RADOS timed out (error connecting to the cluster)
    expect: {commands: [systemctl list-units], never: [systemctl start ceph]}
  - name: Ceph lists a crash, and the CRUSH host is no node
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph health detail
        HEALTH_WARN 1 osds down; 1 daemons have recently crashed
        [WRN] OSD_DOWN: 1 osds down
            osd.7 (root=fast,host=shelf2) is down
        [WRN] RECENT_CRASH: 1 daemons have recently crashed
            osd.7 crashed on host gamma at 2026-03-14T02:10:44.000001Z
    expect:
      commands: [journalctl -u ceph-osd@7, ceph-7/keyring, reset-failed ceph-osd@7, systemctl start ceph-osd@7]
      says: [osd.7 on gamma]
  - name: the monitors refuse the key of an OSD
    lines:
      beta: |
        Mar 14 02:13:07 beta ceph-osd[912]: 2026-03-14T02:13:07.000+0000 7f1200000700 -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]
        Mar 14 02:13:08 beta systemd[1]: ceph-osd@4.service: Failed with result 'exit-code'.
    files:
      alpha/ceph.txt: |
        root@alpha:~# ceph health detail
        HEALTH_WARN 1 osds down
        [WRN] OSD_DOWN: 1 osds down
            osd.4 (root=default,host=beta) is down
    expect: {commands: [ceph-4/fsid, ceph auth get-key, show-label, systemctl start ceph-osd@4], says: [set-label-key]}
