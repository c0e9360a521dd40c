backups.backup-deadlock:
  lead: container-frozen-by-backup guest:ct:202 2026-12-28T20:11:02
  guests: ct:202
  periods:
  - ct:202 paused (2026-12-28T20:11:02, ongoing)
  cause: container-frozen-by-backup guest:ct:202 unknown
  status: ongoing
  status_of_bundle: ongoing
backups.backup-deadlock-stopped:
  lead: container-frozen-by-backup guest:ct:202 2026-12-28T20:11:01
  guests: ct:202
  periods:
  - ct:202 paused (2026-12-28T20:11:01, 2026-12-28T20:14:25)
  - backup:ct:202 failing (2026-12-28T20:14:25, after 2026-12-28T20:14:25)
  cause: container-frozen-by-backup guest:ct:202 unknown
  status: recovered 2026-12-28T20:14:25
  status_of_bundle: recovered
backups.backup-killed:
  lead: lock-held-by-task guest:ct:602 2026-12-31T06:54:44
  guests: ct:602 vm:502
  periods:
  - backup:ct:602 failing (by 2026-12-31T06:53:59, by 2026-12-31T06:57:25)
  - ct:602 down (2026-12-31T06:54:33, 2026-12-31T06:56:46)
  - lock:ct:602 failing (by 2026-12-31T06:54:44, 2026-12-31T06:56:42)
  - vm:502 down (2026-12-31T06:55:54, 2026-12-31T06:56:44)
  - replication:601-0 failing planned (2026-12-31T06:56:03, after 2026-12-31T06:56:03)
  - node:fresa down (2026-12-31T06:56:07, 2026-12-31T06:56:29)
  cause: backup-task-aborted guest:ct:602 linked
  status: recovered 2026-12-31T06:56:46
  status_of_bundle: ongoing
backups.backup-killed-with-clients:
  lead: lock-held-by-task guest:ct:251 2027-01-02T01:56:55
  guests: ct:251
  periods:
  - backup:ct:251 failing (by 2027-01-02T01:56:05, by 2027-01-02T02:01:24)
  - ct:251 down (2027-01-02T01:56:47, 2027-01-02T02:01:03)
  - lock:ct:251 failing (by 2027-01-02T01:56:55, by 2027-01-02T02:00:37)
  cause: backup-task-aborted guest:ct:251 linked
  fix:
  - fix 2027-01-02T02:00:37
  status: recovered 2027-01-02T02:01:03
  status_of_bundle: ongoing
backups.backup-lock-removed:
  lead: lock-held-by-task guest:ct:200 2026-12-29T16:04:56
  guests: ct:200
  periods:
  - lock:ct:200 failing (2026-12-29T16:04:56, by 2026-12-29T16:06:21)
  - ct:200 down (2026-12-29T16:04:56, 2026-12-29T16:06:25)
  - backup:ct:200 failing (by 2026-12-29T16:05:05, after 2026-12-29T16:05:05)
  cause: backup-task-aborted guest:ct:200 linked
  fix:
  - fix 2026-12-29T16:06:19 root
  status: recovered 2026-12-29T16:06:25
  status_of_bundle: recovered
backups.backup-without-acls:
  lead: backup-task-failed storage:nas@pve1 2026-12-28T20:19:01
  guests: ct:200 ct:201 ct:202
  periods:
  - backup:ct:200 failing (2026-12-28T20:19:01, after 2026-12-28T20:19:01)
  - backup:ct:201 failing (2026-12-28T20:19:01, after 2026-12-28T20:19:01)
  - backup:ct:202 failing (2026-12-28T20:19:01, after 2026-12-28T20:19:01)
  cause: backup-task-failed storage:nas@pve1 stated
  status: unknown
  status_of_bundle: unknown
backups.busy-snapshot-unlocked:
  lead: lock-held-by-task guest:ct:201 2026-12-29T16:47:58
  guests: ct:201
  periods:
  - lock:ct:201 failing (by 2026-12-29T16:47:58, by 2026-12-29T16:51:58)
  - ct:200 down planned (2026-12-29T16:48:03, 2026-12-29T16:50:37)
  - vm:101 down planned (2026-12-29T16:48:07, 2026-12-29T16:50:31)
  - vm:100 down planned (2026-12-29T16:48:10, 2026-12-29T16:50:27)
  - node:pve1 down planned (2026-12-29T16:49:54, 2026-12-29T16:50:09)
  - ct:201 down planned (2026-12-29T16:49:54, 2026-12-29T16:50:40)
  - ct:201 down (2026-12-29T16:50:40, 2026-12-29T16:52:06)
  cause: lock-held-by-task guest:ct:201 stated
  fix:
  - fix 2026-12-29T16:51:58
  status: recovered 2026-12-29T16:52:06
  status_of_bundle: recovered
backups.hook-blocks-restart-after-backup:
  lead: guest-not-restarted-by-backup guest:ct:244 2027-01-01T06:28:18
  guests: ct:244
  periods:
  - ct:244 down (2027-01-01T06:28:12, 2027-01-01T06:29:51)
  cause: guest-not-restarted-by-backup guest:ct:244 unknown
  status: recovered 2027-01-01T06:29:51
  status_of_bundle: ongoing
backups.hook-blocks-restart-after-backup-collected:
  lead: guest-not-restarted-by-backup guest:ct:244 2027-01-01T06:28:19
  guests: ct:244
  periods:
  - ct:244 down (2027-01-01T06:28:12, 2027-01-01T06:29:51)
  cause: guest-not-restarted-by-backup guest:ct:244 stated
  fix:
  - fix 2027-01-01T06:29:46 root
  status: recovered 2027-01-01T06:29:51
  status_of_bundle: ongoing
backups.killed-backup-and-reboot:
  lead: lock-held-by-task guest:ct:162 2026-12-30T22:45:44
  guests: ct:161 ct:162 vm:151
  periods:
  - lock:ct:162 failing (2026-12-30T22:45:44, 2026-12-30T22:53:05)
  - ct:162 down (2026-12-30T22:45:44, 2026-12-30T22:53:35)
  - backup:ct:162 failing (by 2026-12-30T22:46:26, after 2026-12-30T22:46:26)
  - ct:161 down (2026-12-30T22:51:56, 2026-12-30T22:53:13)
  - vm:151 down (2026-12-30T22:51:58, 2026-12-30T22:53:07)
  - quorum:nuc down (2026-12-30T22:52:06, 2026-12-30T22:52:58)
  - node:torre down (2026-12-30T22:52:08, 2026-12-30T22:52:44)
  cause: backup-task-aborted guest:ct:162 linked
  trigger:
  - trigger 2026-12-30T22:46:25 tiago
  status: recovered 2026-12-30T22:53:35
  status_of_bundle: ongoing
backups.nas-share-full:
  lead: backup-task-failed storage:backup@hv1 2026-12-30T00:07:01
  guests: ct:200 ct:201
  periods:
  - backup:ct:200 failing (2026-12-30T00:07:01, by 2026-12-30T00:09:26)
  - backup:ct:201 failing (2026-12-30T00:07:01, by 2026-12-30T00:09:28)
  - storage:backup@hv1 failing (by 2026-12-30T00:07:01, by 2026-12-30T00:09:28)
  cause: backup-task-failed storage:backup@hv1 stated
  status: recovered by 2026-12-30T00:09:28
  status_of_bundle: recovered
backups.restore-from-truncated-archive:
  lead: task-failed guest:ct:252 2026-12-30T08:47:35
  guests: ct:252
  periods:
  - ct:252 down (2026-12-30T08:47:32, 2026-12-30T08:49:07)
  cause: task-failed guest:ct:252 stated
  fix:
  - fix 2026-12-30T08:49:03 tegan
  status: recovered 2026-12-30T08:49:07
  status_of_bundle: recovered
backups.rollback-fails:
  lead: task-failed guest:vm:143 2026-12-30T08:47:43
  guests: vm:143
  periods:
  - vm:143 down (2026-12-30T08:47:42, 2026-12-30T08:48:58)
  cause: task-failed guest:vm:143 stated
  status: recovered 2026-12-30T08:48:58
  status_of_bundle: recovered
backups.snapshot-gone-from-pool:
  lead: lock-without-task guest:vm:134 2027-01-01T06:27:17
  guests: vm:134
  periods:
  - lock:vm:134 failing (by 2027-01-01T06:27:17, ongoing)
  - ct:244 down planned (2027-01-01T06:27:54, 2027-01-01T06:29:39)
  - ct:241 down planned (2027-01-01T06:27:59, 2027-01-01T06:29:31)
  - vm:137 down planned (2027-01-01T06:28:10, 2027-01-01T06:29:29)
  - vm:132 down planned (2027-01-01T06:28:23, 2027-01-01T06:29:20)
  - vm:134 down planned (2027-01-01T06:28:27, 2027-01-01T06:29:26)
  - node:kauri down planned (2027-01-01T06:28:37, 2027-01-01T06:29:12)
  - vm:134 down (2027-01-01T06:29:26, 2027-01-01T06:32:38)
  cause: lock-without-task guest:vm:134 stated
  status: ongoing
  status_of_bundle: ongoing
backups.snapshot-gone-from-pool-collected:
  lead: lock-without-task guest:vm:134 2027-01-01T06:27:17
  guests: vm:134
  periods:
  - lock:vm:134 failing (by 2027-01-01T06:27:17, ongoing)
  - ct:244 down planned (2027-01-01T06:27:54, 2027-01-01T06:29:39)
  - ct:241 down planned (2027-01-01T06:27:59, 2027-01-01T06:29:36)
  - vm:137 down planned (2027-01-01T06:28:10, 2027-01-01T06:29:29)
  - vm:132 down planned (2027-01-01T06:28:23, 2027-01-01T06:29:20)
  - vm:134 down planned (2027-01-01T06:28:27, 2027-01-01T06:29:27)
  - node:kauri down planned (2027-01-01T06:28:37, 2027-01-01T06:29:12)
  - vm:134 down (2027-01-01T06:29:27, 2027-01-01T06:32:38)
  cause: lock-without-task guest:vm:134 stated
  trigger:
  - trigger 2027-01-01T06:27:11 root
  status: ongoing
  status_of_bundle: ongoing
backups.snapshot-held:
  lead: lock-held-by-task guest:vm:134 2027-01-01T06:25:03
  guests: ct:241 ct:244 vm:132 vm:134 vm:137
  periods:
  - vm:134 down (2027-01-01T06:24:57, 2027-01-01T06:29:35)
  - lock:vm:134 failing (by 2027-01-01T06:25:03, by 2027-01-01T06:29:30)
  - ct:244 down (2027-01-01T06:26:47, 2027-01-01T06:28:57)
  - ct:241 down (2027-01-01T06:26:51, 2027-01-01T06:28:42)
  - vm:137 down (2027-01-01T06:26:56, 2027-01-01T06:28:40)
  - vm:132 down (2027-01-01T06:27:05, 2027-01-01T06:28:28)
  - node:kauri down (2027-01-01T06:27:22, 2027-01-01T06:27:48)
  cause: lock-held-by-task guest:vm:134 stated
  fix:
  - fix 2027-01-01T06:29:30
  status: recovered 2027-01-01T06:29:35
  status_of_bundle: ongoing
cluster.collected-before-fence:
  lead: watchdog-expired-log-ends node:pve2 2026-12-29T11:12:47
  guests: ct:201 vm:102
  periods:
  - quorum:pve2 down (2026-12-29T11:11:59, after 2026-12-29T11:12:47)
  - node:pve2 down (after 2026-12-29T11:12:47, ongoing)
  - ct:201 down (unknown, ongoing)
  - vm:102 down (unknown, ongoing)
  cause: node-cut-off node:pve2 linked
  status: ongoing
  status_of_bundle: ongoing
cluster.corosync-config-unparsable:
  lead: start-without-quorum node:garza 2027-01-01T06:13:28
  periods:
  - quorum:garza down (2027-01-01T06:13:28, 2027-01-01T06:18:22)
  - service:corosync-qdevice@garza down (2027-01-01T06:13:29, 2027-01-01T06:18:20)
  cause: corosync-crashed service:corosync@garza linked
  status: recovered 2027-01-01T06:18:22
  status_of_bundle: ongoing
cluster.corosync-config-unparsable-with-clients:
  lead: start-without-quorum node:mill2 2027-01-02T01:54:18
  periods:
  - quorum:mill2 down (2027-01-02T01:54:18, 2027-01-02T01:58:25)
  - service:corosync-qdevice@mill2 down (2027-01-02T01:54:19, 2027-01-02T01:58:24)
  cause: corosync-crashed service:corosync@mill2 linked
  status: recovered 2027-01-02T01:58:25
  status_of_bundle: recovered
cluster.corosync-key-replaced:
  lead: start-without-quorum node:lonn 2026-12-30T08:48:33
  periods:
  - quorum:lonn down (2026-12-30T08:48:33, 2026-12-30T08:50:23)
  cause: corosync-packets-refused node:lonn linked
  fix:
  - likely_fix 2026-12-30T08:50:15 root
  status: recovered 2026-12-30T08:50:23
  status_of_bundle: recovered
cluster.corosync-links-fail-in-turn:
  lead: self-fence node:pve2 2027-01-04T14:52:15
  guests: vm:101 vm:102
  periods:
  - quorum:pve2 down (2027-01-04T14:51:23, 2027-01-04T14:53:14)
  - node:pve2 down (after 2027-01-04T14:52:15, 2027-01-04T14:52:45)
  - vm:101 down (after 2027-01-04T14:52:15, 2027-01-04T14:55:29)
  - vm:102 down (after 2027-01-04T14:52:15, 2027-01-04T14:55:18)
  cause: flapping-link card:eno3@pve2 linked
  status: ongoing
  status_of_bundle: ongoing
cluster.corosync-nic-renamed:
  lead: start-without-quorum node:pve3 2026-12-28T10:55:37
  guests: vm:102 vm:104
  periods:
  - vm:104 down planned (2026-12-28T10:54:40, 2026-12-28T10:55:37)
  - replication:102-0 failing (2026-12-28T10:55:15, ongoing)
  - quorum:pve3 down (2026-12-28T10:55:37, ongoing)
  - vm:104 down (2026-12-28T10:55:37, ongoing)
  cause: corosync-address-missing address:10.41.0.13 linked
  status: ongoing
  status_of_bundle: ongoing
cluster.corosync-stopped-under-ha:
  lead: self-fence node:simba 2026-12-31T10:29:07
  guests: ct:801 vm:701
  periods:
  - quorum:simba down (2026-12-31T10:28:06, 2026-12-31T10:29:55)
  - node:simba down (after 2026-12-31T10:29:07, 2026-12-31T10:29:51)
  - ct:801 down (about 2026-12-31T10:29:07, 2026-12-31T10:30:01)
  - vm:701 down (about 2026-12-31T10:29:07, 2026-12-31T10:32:20)
  cause: self-fence node:simba weighed
  status: recovered 2026-12-31T10:32:20
  status_of_bundle: ongoing
cluster.corosync-stopped-without-ha:
  lead: corosync-stopped service:corosync@vh1 2027-01-03T07:10:29
  periods:
  - quorum:vh1 down planned (2027-01-03T07:10:29, 2027-01-03T07:11:41)
  cause: unknown
  status: unknown
  status_of_bundle: unknown
cluster.corosync-switch-rebooted:
  lead: self-fence node:pve1 2026-12-28T11:28:59
  guests: ct:200 ct:201 ct:202 vm:100 vm:101 vm:102 vm:103
  periods:
  - quorum:pve2 down (2026-12-28T11:28:11, 2026-12-28T11:29:45)
  - quorum:pve3 down (2026-12-28T11:28:11, 2026-12-28T11:29:36)
  - quorum:pve1 down (2026-12-28T11:28:11, 2026-12-28T11:29:36)
  - node:pve1 down (after 2026-12-28T11:28:59, 2026-12-28T11:29:24)
  - ct:200 down (about 2026-12-28T11:28:59, 2026-12-28T11:32:01)
  - ct:201 down (about 2026-12-28T11:28:59, 2026-12-28T11:31:02)
  - vm:100 down (about 2026-12-28T11:28:59, 2026-12-28T11:31:56)
  - vm:103 down (about 2026-12-28T11:28:59, 2026-12-28T11:31:57)
  - node:pve2 down (after 2026-12-28T11:29:05, 2026-12-28T11:29:31)
  - ct:202 down (about 2026-12-28T11:29:05, 2026-12-28T11:31:08)
  - vm:101 down (about 2026-12-28T11:29:05, 2026-12-28T11:31:58)
  - vm:102 down (about 2026-12-28T11:29:05, 2026-12-28T11:31:58)
  - quorum:pve1 down (2026-12-28T13:22:15, 2026-12-28T13:23:37)
  - quorum:pve3 down (2026-12-28T13:22:15, 2026-12-28T13:23:39)
  - quorum:pve2 down (2026-12-28T13:22:15, 2026-12-28T13:23:37)
  - node:pve1 down (after 2026-12-28T13:23:01, 2026-12-28T13:23:25)
  - ct:200 down (about 2026-12-28T13:23:01, 2026-12-28T13:25:45)
  - ct:201 down (about 2026-12-28T13:23:01, 2026-12-28T13:24:06)
  - vm:100 down (about 2026-12-28T13:23:01, 2026-12-28T13:25:41)
  - vm:103 down (about 2026-12-28T13:23:01, 2026-12-28T13:25:42)
  - node:pve2 down (after 2026-12-28T13:23:10, 2026-12-28T13:23:27)
  - ct:202 down (about 2026-12-28T13:23:10, 2026-12-28T13:24:08)
  - vm:101 down (about 2026-12-28T13:23:10, 2026-12-28T13:25:42)
  - vm:102 down (about 2026-12-28T13:23:10, 2026-12-28T13:25:43)
  cause: cluster-split-completely cluster:all linked
  status: recovered 2026-12-28T13:25:45
  status_of_bundle: recovered
cluster.fenced-after-corosync-stop:
  lead: self-fence node:pve-east 2026-12-30T08:05:53
  guests: ct:8001 ct:8002 vm:7001 vm:7002
  periods:
  - quorum:pve-east down (2026-12-30T08:04:52, 2026-12-30T08:06:59)
  - node:pve-east down (after 2026-12-30T08:05:53, 2026-12-30T08:06:36)
  - ct:8001 down (about 2026-12-30T08:05:53, 2026-12-30T08:07:21)
  - vm:7001 down (about 2026-12-30T08:05:53, 2026-12-30T08:09:09)
  - replication:7002-0 failing (2026-12-30T08:06:38, by 2026-12-30T08:10:01)
  - replication:8002-0 failing (2026-12-30T08:06:42, by 2026-12-30T08:10:15)
  cause: corosync-stopped service:corosync@pve-east linked
  trigger:
  - trigger 2026-12-30T08:04:52 femi
  status: recovered 2026-12-30T08:09:09
  status_of_bundle: recovered
cluster.fenced-after-corosync-stop-plain:
  lead: self-fence node:blr-n2 2027-01-01T06:11:58
  guests: ct:3050 vm:2020 vm:912
  periods:
  - quorum:blr-n2 down (2027-01-01T06:10:54, 2027-01-01T06:12:52)
  - node:blr-n2 down (after 2027-01-01T06:11:58, 2027-01-01T06:12:45)
  - ct:3050 down (about 2027-01-01T06:11:58, 2027-01-01T06:13:06)
  - vm:2020 down (about 2027-01-01T06:11:58, 2027-01-01T06:13:10)
  cause: self-fence node:blr-n2 weighed
  status: recovered 2027-01-01T06:13:10
  status_of_bundle: ongoing
cluster.fenced-after-corosync-stop-with-clients:
  lead: self-fence node:px-a 2027-01-02T01:25:00
  guests: ct:709 vm:601
  periods:
  - quorum:px-a down (2027-01-02T01:23:54, 2027-01-02T01:25:46)
  - node:px-a down (after 2027-01-02T01:25:00, 2027-01-02T01:25:29)
  - vm:601 down (after 2027-01-02T01:25:00, 2027-01-02T01:28:12)
  cause: corosync-stopped service:corosync@px-a linked
  status: recovered 2027-01-02T01:28:12
  status_of_bundle: recovered
cluster.fenced-after-ifdown:
  lead: self-fence node:humle 2026-12-31T06:38:47
  guests: ct:1212 vm:1102 vm:1104
  periods:
  - quorum:humle down (2026-12-31T06:37:53, 2026-12-31T06:39:48)
  - node:humle down (after 2026-12-31T06:38:47, 2026-12-31T06:39:35)
  - ct:1212 down (about 2026-12-31T06:38:47, 2026-12-31T06:42:25)
  - vm:1102 down (about 2026-12-31T06:38:47, 2026-12-31T06:39:56)
  - vm:1104 down (about 2026-12-31T06:38:47, 2026-12-31T06:39:55)
  cause: node-cut-off node:humle linked
  status: recovered 2026-12-31T06:42:25
  status_of_bundle: ongoing
cluster.fenced-three-times:
  lead: self-fence node:prox03 2026-12-30T23:23:34
  guests: ct:430 vm:330
  periods:
  - quorum:prox03 down (2026-12-30T23:22:35, 2026-12-30T23:25:13)
  - node:prox03 unreachable (2026-12-30T23:22:35, after 2026-12-30T23:23:34)
  - node:prox03 down (after 2026-12-30T23:23:34, 2026-12-30T23:24:24)
  - ct:430 down (about 2026-12-30T23:23:34, 2026-12-30T23:24:50)
  - vm:330 down (about 2026-12-30T23:23:34, 2026-12-30T23:27:11)
  - node:prox03 unreachable (2026-12-30T23:24:24, by 2026-12-30T23:25:13)
  - replication:430-0 failing (2026-12-30T23:25:04, by 2026-12-30T23:33:00)
  - ct:430 down (2026-12-30T23:25:26, 2026-12-30T23:26:44)
  - node:prox03 unreachable (2026-12-30T23:30:08, after 2026-12-30T23:31:11)
  - quorum:prox03 down (2026-12-30T23:30:08, 2026-12-30T23:32:10)
  - node:prox03 down (after 2026-12-30T23:31:11, 2026-12-30T23:31:56)
  - ct:430 down (about 2026-12-30T23:31:11, 2026-12-30T23:32:21)
  - vm:330 down (about 2026-12-30T23:31:11, 2026-12-30T23:42:02)
  - ct:430 down (2026-12-30T23:32:30, 2026-12-30T23:34:28)
  - quorum:prox03 down (2026-12-30T23:36:24, 2026-12-30T23:41:10)
  - node:prox03 unreachable (2026-12-30T23:36:24, after 2026-12-30T23:37:22)
  - node:prox03 down (after 2026-12-30T23:37:22, 2026-12-30T23:37:59)
  - ct:430 down (about 2026-12-30T23:37:22, 2026-12-30T23:38:26)
  - node:prox03 unreachable (2026-12-30T23:37:59, by 2026-12-30T23:41:10)
  - replication:430-0 failing (2026-12-30T23:39:02, by 2026-12-30T23:41:15)
  - ct:430 down (2026-12-30T23:41:14, 2026-12-30T23:41:31)
  cause: node-cut-off node:prox03 linked
  status: recovered 2026-12-30T23:42:02
  status_of_bundle: ongoing
cluster.firewall-drops-corosync:
  lead: lost-quorum node:lonn 2026-12-30T11:44:13
  periods:
  - quorum:lonn down (2026-12-30T11:44:13, 2026-12-30T11:45:52)
  cause: node-cut-off node:lonn linked
  trigger:
  - trigger 2026-12-30T11:44:07 yusuf
  status: recovered 2026-12-30T11:45:52
  status_of_bundle: recovered
cluster.ha-container-without-replica:
  lead: boot-without-shutdown node:birch 2027-01-03T07:08:19
  guests: ct:401 ct:403 vm:400
  periods:
  - node:birch down (detected 2027-01-03T07:08:19, 2027-01-03T07:12:47)
  - ct:403 down (detected 2027-01-03T07:08:19, 2027-01-03T07:13:56)
  - vm:400 down (detected 2027-01-03T07:08:19, 2027-01-03T07:11:33)
  - replication:401-1 failing (2027-01-03T07:08:30, after 2027-01-03T07:08:30)
  - replication:400-0 failing (2027-01-03T07:12:05, after 2027-01-03T07:12:05)
  cause: boot-without-shutdown node:birch unknown
  status: recovered 2027-01-03T07:13:56
  status_of_bundle: unknown
cluster.ha-local-directory:
  lead: self-fence node:blr-n3 2027-01-01T06:07:54
  guests: ct:3030 vm:2020 vm:2040
  periods:
  - quorum:blr-n3 down (2027-01-01T06:07:01, 2027-01-01T06:12:14)
  - node:blr-n3 down (after 2027-01-01T06:07:54, 2027-01-01T06:08:49)
  - ct:3030 down (about 2027-01-01T06:07:54, 2027-01-01T06:09:27)
  - vm:2040 down (about 2027-01-01T06:07:54, 2027-01-01T06:13:02)
  - replication:2020-0 failing (2027-01-01T06:08:08, after 2027-01-01T06:08:08)
  - replication:3030-0 failing (2027-01-01T06:10:06, after 2027-01-01T06:10:06)
  cause: node-cut-off node:blr-n3 linked
  status: recovered 2027-01-01T06:13:02
  status_of_bundle: unknown
cluster.ha-moves-vm-without-disk:
  lead: self-fence node:korn 2026-12-31T06:26:05
  guests: ct:1201 vm:1103
  periods:
  - quorum:korn down (2026-12-31T06:25:03, 2026-12-31T06:28:54)
  - node:korn down (after 2026-12-31T06:26:05, 2026-12-31T06:26:54)
  - ct:1201 down (about 2026-12-31T06:26:05, 2026-12-31T06:27:25)
  - vm:1103 down (about 2026-12-31T06:26:05, 2026-12-31T06:29:50)
  - replication:1201-0 failing (2026-12-31T06:28:02, after 2026-12-31T06:28:02)
  cause: recorded-no-carrier card:enp3s0f1@korn linked
  status: recovered 2026-12-31T06:29:50
  status_of_bundle: unknown
cluster.ha-rule-names-wrong-node:
  lead: boot-without-shutdown node:px-a 2027-01-02T01:19:51
  guests: vm:601
  periods:
  - node:px-a down (detected 2027-01-02T01:19:51, 2027-01-02T01:25:14)
  - vm:601 down (detected 2027-01-02T01:19:51, 2027-01-02T01:27:24)
  - replication:601-0 failing (2027-01-02T01:23:02, after 2027-01-02T01:23:02)
  cause: boot-without-shutdown node:px-a unknown
  status: recovered 2027-01-02T01:27:24
  status_of_bundle: recovered
cluster.ha-second-disk-is-local:
  lead: fenced-by-peers-word node:pve3 2027-01-03T06:55:53
  guests: ct:101 vm:100 vm:102
  periods:
  - vm:102 down (about 2027-01-03T06:55:47, ongoing)
  - node:pve3 unreachable (2027-01-03T06:55:53, ongoing)
  - replication:100-1 failing (2027-01-03T06:56:11, after 2027-01-03T06:56:11)
  - replication:101-1 failing (2027-01-03T06:56:26, after 2027-01-03T06:56:26)
  cause: fenced-by-peers-word node:pve3 unknown
  status: ongoing
  status_of_bundle: ongoing
cluster.ha-start-waits-for-missing-zvol:
  lead: boot-without-shutdown node:pve1 2027-01-03T06:42:17
  guests: ct:101 vm:100 vm:103
  periods:
  - node:pve1 down (after 2027-01-03T06:42:17, 2027-01-03T06:47:40)
  - vm:100 down (about 2027-01-03T06:42:17, 2027-01-03T06:49:54)
  - vm:103 down (after 2027-01-03T06:42:17, 2027-01-03T06:48:15)
  - replication:101-0 failing (2027-01-03T06:44:04, by 2027-01-03T06:49:24)
  cause: boot-without-shutdown node:pve1 unknown
  status: recovered 2027-01-03T06:49:54
  status_of_bundle: recovered
cluster.host-key-blocks-migration:
  lead: migration-failed guest:ct:601 2027-01-01T16:10:34
  guests: ct:601
  periods:
  - ct:601 down (2027-01-01T16:10:17, 2027-01-01T16:17:06)
  cause: migration-failed guest:ct:601 stated
  trigger:
  - trigger 2027-01-01T16:05:58 root
  fix:
  - likely_fix 2027-01-01T16:15:46 root
  status: recovered 2027-01-01T16:17:06
  status_of_bundle: recovered
cluster.last-node-fenced-in-maintenance:
  lead: self-fence node:pve-east 2026-12-30T09:25:29
  guests: ct:8001 vm:7001
  periods:
  - vm:7003 down planned (2026-12-30T09:24:07, 2026-12-30T09:28:13)
  - qdevice:pve-east unreachable (2026-12-30T09:24:09, after 2026-12-30T09:27:51)
  - ct:8002 down planned (2026-12-30T09:24:09, 2026-12-30T09:28:22)
  - vm:7002 down planned (2026-12-30T09:24:19, 2026-12-30T09:28:10)
  - quorum:pve-east down (2026-12-30T09:24:28, 2026-12-30T09:27:52)
  - node:pve-west down planned (2026-12-30T09:24:31, 2026-12-30T09:27:37)
  - node:pve-east down (after 2026-12-30T09:25:29, 2026-12-30T09:26:10)
  - ct:8001 down (about 2026-12-30T09:25:29, 2026-12-30T09:28:00)
  - vm:7001 down (about 2026-12-30T09:25:29, 2026-12-30T09:28:30)
  cause: orderly-shutdown node:pve-west stated
  status: recovered 2026-12-30T09:28:30
  status_of_bundle: recovered
cluster.link-flaps-then-stays-down:
  lead: self-fence node:pve2 2026-12-29T13:28:55
  guests: ct:200 vm:102
  periods:
  - quorum:pve2 down (2026-12-29T13:27:33, 2026-12-29T13:27:35)
  - service:pve-cluster@pve2 failing (2026-12-29T13:27:35, 2026-12-29T13:27:39)
  - quorum:pve2 down (2026-12-29T13:27:47, 2026-12-29T13:27:49)
  - quorum:pve2 down (2026-12-29T13:28:01, 2026-12-29T13:32:46)
  - node:pve2 down (after 2026-12-29T13:28:55, 2026-12-29T13:29:09)
  - ct:200 down (about 2026-12-29T13:28:55, 2026-12-29T13:30:14)
  - vm:102 down (about 2026-12-29T13:28:55, 2026-12-29T13:32:48)
  cause: flapping-link node:pve2 linked
  status: recovered 2026-12-29T13:32:48
  status_of_bundle: recovered
cluster.manual-recovery:
  lead: boot-without-shutdown node:pve3 2026-12-29T11:05:38
  guests: ct:200 ct:202 vm:101
  periods:
  - node:pve3 down (detected 2026-12-29T11:05:38, 2026-12-29T11:08:09)
  - ct:200 down (detected 2026-12-29T11:05:38, 2026-12-29T11:07:47)
  - ct:202 down (detected 2026-12-29T11:05:38, 2026-12-29T11:09:14)
  - vm:101 down (detected 2026-12-29T11:05:38, 2026-12-29T11:07:05)
  cause: boot-without-shutdown node:pve3 unknown
  status: unknown 2026-12-29T11:09:14
  status_of_bundle: unknown
cluster.nodes-readdressed:
  lead: lost-quorum node:oslo1 2027-01-01T16:29:30
  guests: ct:601 ct:602 ct:604
  periods:
  - quorum:oslo1 down (2027-01-01T16:29:30, ongoing)
  cause: corosync-address-missing address:10.51.1.11 linked
  status: ongoing
  status_of_bundle: ongoing
cluster.one-of-two-nodes-off:
  lead: lost-quorum node:douro 2026-12-30T09:24:13
  guests: ct:921
  periods:
  - vm:813 down planned (2026-12-30T09:23:59, 2026-12-30T09:26:27)
  - vm:811 down planned (2026-12-30T09:24:00, 2026-12-30T09:26:24)
  - ct:922 down planned (2026-12-30T09:24:03, 2026-12-30T09:26:31)
  - quorum:douro down (2026-12-30T09:24:13, 2026-12-30T09:25:50)
  - node:tejo down planned (2026-12-30T09:24:17, 2026-12-30T09:26:04)
  - ct:921 down (2026-12-30T09:24:43, 2026-12-30T09:25:55)
  - replication:921-0 failing planned (2026-12-30T09:26:00, by 2026-12-30T09:27:00)
  cause: orderly-shutdown node:tejo linked
  status: recovered 2026-12-30T09:25:55
  status_of_bundle: recovered
cluster.power-cut-one-node-returns:
  lead: boot-without-shutdown node:nuc 2026-12-30T22:40:32
  guests: ct:160 ct:161 ct:162 vm:150 vm:151
  periods:
  - node:nuc down (after 2026-12-30T22:40:32, 2026-12-30T22:42:50)
  - ct:160 down (after 2026-12-30T22:40:32, 2026-12-30T23:12:35)
  - vm:150 down (after 2026-12-30T22:40:32, 2026-12-30T23:12:27)
  - node:torre down (after 2026-12-30T22:40:33, 2026-12-30T23:13:42)
  - ct:161 down (after 2026-12-30T22:40:33, 2026-12-30T23:14:16)
  - ct:162 down (after 2026-12-30T22:40:33, 2026-12-30T23:18:05)
  - vm:151 down (after 2026-12-30T22:40:33, 2026-12-30T23:14:11)
  - quorum:nuc down (2026-12-30T22:43:02, 2026-12-30T23:12:24)
  - node:nuc down (2026-12-30T23:09:33, 2026-12-30T23:10:12)
  - replication:150-0 failing (2026-12-30T23:12:39, by 2026-12-30T23:15:00)
  - replication:160-0 failing (2026-12-30T23:12:40, by 2026-12-30T23:15:15)
  cause: boot-without-shutdown node:nuc weighed
  status: recovered 2026-12-30T23:18:05
  status_of_bundle: ongoing
cluster.qdevice-dead-corosync-restarted:
  lead: lost-quorum node:lonn 2026-12-30T07:54:17
  periods:
  - qdevice:birk unreachable (2026-12-30T07:52:08, after 2026-12-30T07:53:55)
  - qdevice:lonn unreachable (2026-12-30T07:52:08, after 2026-12-30T07:57:37)
  - vm:310 down planned (2026-12-30T07:54:00, 2026-12-30T07:58:50)
  - ct:420 down planned (2026-12-30T07:54:03, 2026-12-30T07:58:56)
  - quorum:lonn down (2026-12-30T07:54:17, 2026-12-30T07:57:37)
  - node:birk down planned (2026-12-30T07:54:17, 2026-12-30T07:58:29)
  - replication:311-0 failing planned (2026-12-30T07:58:01, by 2026-12-30T08:00:01)
  cause: orderly-shutdown node:birk stated
  status: recovered 2026-12-30T07:57:37
  status_of_bundle: recovered
cluster.qdevice-dead-in-maintenance:
  lead: lost-quorum node:hv1 2026-12-29T23:29:12
  periods:
  - qdevice:hv1 unreachable (2026-12-29T23:27:14, after 2026-12-29T23:32:36)
  - qdevice:hv2 unreachable (2026-12-29T23:27:16, after 2026-12-29T23:28:49)
  - ct:201 down planned (2026-12-29T23:28:58, 2026-12-29T23:34:48)
  - vm:101 down planned (2026-12-29T23:29:02, 2026-12-29T23:34:34)
  - quorum:hv1 down (2026-12-29T23:29:12, 2026-12-29T23:32:36)
  - node:hv2 down planned (2026-12-29T23:29:14, 2026-12-29T23:33:29)
  - replication:200-0 failing planned (2026-12-29T23:33:02, by 2026-12-29T23:35:02)
  cause: orderly-shutdown node:hv2 stated
  status: recovered 2026-12-29T23:32:36
  status_of_bundle: recovered
cluster.repair-causes-fence:
  lead: self-fence node:prox02 2026-12-30T23:49:01
  guests: ct:420 vm:320
  periods:
  - web:prox02 hung (2026-12-30T23:39:55, 2026-12-30T23:49:58)
  - service:pve-cluster@prox02 down (2026-12-30T23:48:02, 2026-12-30T23:49:51)
  - quorum:prox02 down (2026-12-30T23:48:02, 2026-12-30T23:49:53)
  - node:prox02 unreachable (2026-12-30T23:48:02, after 2026-12-30T23:49:01)
  - node:prox02 down (after 2026-12-30T23:49:01, 2026-12-30T23:49:39)
  - ct:420 down (about 2026-12-30T23:49:01, 2026-12-30T23:50:14)
  - vm:320 down (about 2026-12-30T23:49:01, 2026-12-30T23:50:18)
  cause: pmxcfs-stopped service:pve-cluster@prox02 linked
  status: recovered 2026-12-30T23:50:18
  status_of_bundle: ongoing
cluster.restart-without-authkey:
  lead: guests-without-network card:vmbr0@pve3 2026-12-29T10:48:58
  guests: ct:202 vm:101
  periods:
  - quorum:pve3 down (2026-12-29T10:49:03, ongoing)
  - ct:202 unreachable (unknown, ongoing)
  - vm:101 unreachable (unknown, ongoing)
  cause: guests-without-network card:vmbr0@pve3 stated
  status: ongoing
  status_of_bundle: ongoing
cluster.softdog-after-dead-bond:
  lead: self-fence node:pve3 2027-01-04T14:41:17
  guests: vm:103 vm:104
  periods:
  - storage:nas@pve3 unreachable (2027-01-04T14:40:22, after 2027-01-04T14:43:13)
  - node:pve3 unreachable (2027-01-04T14:40:22, after 2027-01-04T14:41:17)
  - vm:103 unreachable (2027-01-04T14:40:22, 2027-01-04T14:41:17)
  - vm:104 unreachable (2027-01-04T14:40:22, 2027-01-04T14:41:17)
  - quorum:pve3 down (2027-01-04T14:40:30, 2027-01-04T14:43:15)
  - node:pve3 down (after 2027-01-04T14:41:17, 2027-01-04T14:41:53)
  - vm:103 down (after 2027-01-04T14:41:17, 2027-01-04T14:44:09)
  - vm:104 down (after 2027-01-04T14:41:17, 2027-01-04T14:45:00)
  - node:pve3 unreachable (2027-01-04T14:41:53, 2027-01-04T14:43:13)
  cause: bond-lost-all-links card:bond0@pve3 linked
  status: recovered 2027-01-04T14:45:00
  status_of_bundle: recovered
cluster.softdog-after-hung-lrm:
  lead: self-fence node:pve3 2027-01-03T06:42:40
  guests: ct:102 vm:101
  periods:
  - node:pve3 down (after 2027-01-03T06:42:40, 2027-01-03T06:44:16)
  - ct:102 down (after 2027-01-03T06:42:40, 2027-01-03T06:48:17)
  - vm:101 down (after 2027-01-03T06:42:40, 2027-01-03T06:44:20)
  cause: self-fence node:pve3 weighed
  status: recovered 2027-01-03T06:48:17
  status_of_bundle: recovered
cluster.softdog-after-lost-link:
  lead: self-fence node:pve3 2027-01-03T06:42:29
  guests: ct:102 vm:101
  periods:
  - quorum:pve3 down (2027-01-03T06:41:43, 2027-01-03T06:46:53)
  - node:pve3 down (after 2027-01-03T06:42:29, 2027-01-03T06:43:59)
  - ct:102 down (after 2027-01-03T06:42:29, 2027-01-03T06:48:07)
  - vm:101 down (after 2027-01-03T06:42:29, 2027-01-03T06:43:52)
  cause: node-cut-off node:pve3 linked
  status: recovered 2027-01-03T06:48:07
  status_of_bundle: recovered
cluster.softdog-all-lines-lost:
  lead: boot-without-shutdown node:pve3 2027-01-04T14:56:19
  guests: vm:103 vm:104
  periods:
  - node:pve3 down (detected 2027-01-04T14:56:19, 2027-01-04T14:57:48)
  - vm:103 down (detected 2027-01-04T14:56:19, 2027-01-04T14:58:54)
  - vm:104 down (detected 2027-01-04T14:56:19, 2027-01-04T15:00:09)
  cause: boot-without-shutdown node:pve3 unknown
  status: recovered 2027-01-04T15:00:09
  status_of_bundle: recovered
cluster.softdog-lines-lost:
  lead: self-fence node:pve3 2027-01-03T06:42:29
  guests: ct:102 vm:101
  periods:
  - quorum:pve3 down (2027-01-03T06:41:43, 2027-01-03T06:46:53)
  - node:pve3 down (after 2027-01-03T06:41:50, 2027-01-03T06:44:26)
  - ct:102 down (after 2027-01-03T06:41:50, 2027-01-03T06:48:07)
  - vm:101 down (after 2027-01-03T06:41:50, 2027-01-03T06:43:52)
  cause: node-cut-off node:pve3 linked
  status: recovered 2027-01-03T06:48:07
  status_of_bundle: recovered
cluster.switch-fences-armed-nodes:
  lead: self-fence node:pve1 2027-01-04T15:01:50
  guests: vm:100 vm:101 vm:102 vm:103 vm:104
  periods:
  - storage:nas@pve2 unreachable (2027-01-04T15:00:57, after 2027-01-04T15:03:03)
  - node:pve2 unreachable (2027-01-04T15:00:57, after 2027-01-04T15:01:57)
  - vm:101 unreachable (2027-01-04T15:00:57, 2027-01-04T15:01:57)
  - vm:102 unreachable (2027-01-04T15:00:57, 2027-01-04T15:01:57)
  - storage:nas@pve1 unreachable (2027-01-04T15:00:57, after 2027-01-04T15:03:03)
  - node:pve1 unreachable (2027-01-04T15:00:57, after 2027-01-04T15:01:50)
  - vm:100 unreachable (2027-01-04T15:00:57, 2027-01-04T15:01:50)
  - vm:103 unreachable (2027-01-04T15:00:57, 2027-01-04T15:01:50)
  - storage:nas@pve3 unreachable (2027-01-04T15:00:58, after 2027-01-04T15:03:03)
  - node:pve3 unreachable (2027-01-04T15:00:58, 2027-01-04T15:03:03)
  - vm:104 unreachable (2027-01-04T15:00:58, 2027-01-04T15:03:03)
  - quorum:pve1 down (2027-01-04T15:01:05, 2027-01-04T15:03:04)
  - quorum:pve2 down (2027-01-04T15:01:05, 2027-01-04T15:03:05)
  - quorum:pve3 down (2027-01-04T15:01:06, 2027-01-04T15:03:04)
  - node:pve1 down (after 2027-01-04T15:01:50, 2027-01-04T15:02:19)
  - vm:100 down (after 2027-01-04T15:01:50, 2027-01-04T15:05:12)
  - vm:103 down (after 2027-01-04T15:01:50, 2027-01-04T15:05:12)
  - node:pve2 down (after 2027-01-04T15:01:57, 2027-01-04T15:02:28)
  - vm:101 down (after 2027-01-04T15:01:57, 2027-01-04T15:05:10)
  - vm:102 down (after 2027-01-04T15:01:57, 2027-01-04T15:04:58)
  - node:pve1 unreachable (2027-01-04T15:02:19, 2027-01-04T15:03:03)
  - node:pve2 unreachable (2027-01-04T15:02:28, 2027-01-04T15:03:03)
  cause: switch-lost cluster:all linked
  status: recovered 2027-01-04T15:05:12
  status_of_bundle: recovered
cluster.too-few-nodes:
  lead: lost-quorum node:pve-a 2027-01-01T16:30:34
  guests: vm:1005
  periods:
  - ct:1004 down planned (2027-01-01T16:28:26, 2027-01-01T16:38:11)
  - node:pve-c down planned (2027-01-01T16:29:35, 2027-01-01T16:35:56)
  - ct:1003 down planned (2027-01-01T16:30:04, 2027-01-01T16:38:43)
  - ct:1001 down planned (2027-01-01T16:30:12, 2027-01-01T16:38:28)
  - quorum:pve-a down (2027-01-01T16:30:34, 2027-01-01T16:36:11)
  - node:pve-b down planned (2027-01-01T16:30:36, 2027-01-01T16:36:09)
  - vm:1005 down (2027-01-01T16:31:18, 2027-01-01T16:38:46)
  cause: orderly-shutdown node:pve-c stated
  status: recovered 2027-01-01T16:38:46
  status_of_bundle: recovered
cluster.two-nodes-shut-down:
  lead: self-fence node:pve1 2026-12-29T17:07:49
  guests: ct:200 ct:201 vm:100
  periods:
  - quorum:pve1 down (2026-12-29T17:06:48, ongoing)
  - node:pve1 down (after 2026-12-29T17:07:49, 2026-12-29T17:08:02)
  - ct:200 down (about 2026-12-29T17:07:49, ongoing)
  - ct:201 down (about 2026-12-29T17:07:49, ongoing)
  - vm:100 down (about 2026-12-29T17:07:49, ongoing)
  cause: left-cleanly node:pve2 stated
  status: ongoing
  status_of_bundle: ongoing
cluster.two-nodes-shut-down-and-booted:
  lead: self-fence node:pve1 2026-12-29T17:07:49
  guests: ct:200 ct:201 vm:100
  periods:
  - vm:102 down planned (2026-12-29T17:06:22, 2026-12-29T17:09:38)
  - ct:202 down planned (2026-12-29T17:06:26, 2026-12-29T17:09:46)
  - vm:101 down planned (2026-12-29T17:06:30, 2026-12-29T17:09:38)
  - node:pve2 down planned (2026-12-29T17:06:41, 2026-12-29T17:08:54)
  - quorum:pve1 down (2026-12-29T17:06:48, 2026-12-29T17:09:00)
  - node:pve3 down planned (2026-12-29T17:06:53, 2026-12-29T17:08:54)
  - node:pve1 down (after 2026-12-29T17:07:49, 2026-12-29T17:08:02)
  - ct:200 down (about 2026-12-29T17:07:49, 2026-12-29T17:10:13)
  - ct:201 down (about 2026-12-29T17:07:49, 2026-12-29T17:10:13)
  - vm:100 down (about 2026-12-29T17:07:49, 2026-12-29T17:10:12)
  cause: orderly-shutdown node:pve2 stated
  status: recovered 2026-12-29T17:10:13
  status_of_bundle: recovered
cluster.two-peers-lose-power:
  lead: boot-without-shutdown node:cedar 2027-01-03T06:49:00
  guests: ct:401 ct:403 vm:400 vm:402 vm:404
  periods:
  - node:cedar down (detected 2027-01-03T06:49:00, 2027-01-03T06:52:43)
  - ct:401 down (detected 2027-01-03T06:49:00, 2027-01-03T06:53:10)
  - vm:402 down (detected 2027-01-03T06:49:00, 2027-01-03T06:53:11)
  - node:birch down (detected 2027-01-03T06:49:00, 2027-01-03T06:51:36)
  - ct:403 down (detected 2027-01-03T06:49:00, 2027-01-03T06:52:26)
  - vm:400 down (detected 2027-01-03T06:49:00, 2027-01-03T06:52:26)
  - quorum:ash down (2027-01-03T06:49:06, 2027-01-03T06:52:03)
  - vm:404 down (2027-01-03T06:49:23, 2027-01-03T06:53:26)
  - replication:400-1 failing (2027-01-03T06:52:46, ongoing)
  cause: boot-without-shutdown node:cedar weighed
  status: ongoing
  status_of_bundle: ongoing
guests.attached-iso-moved:
  lead: guest-start-failed guest:vm:134 2027-01-01T06:24:58
  guests: ct:241 ct:244 vm:132 vm:134 vm:137
  periods:
  - ct:244 down planned (2027-01-01T06:23:33, 2027-01-01T06:25:14)
  - ct:241 down planned (2027-01-01T06:23:37, 2027-01-01T06:25:07)
  - vm:137 down planned (2027-01-01T06:23:42, 2027-01-01T06:25:06)
  - vm:134 down planned (2027-01-01T06:23:47, 2027-01-01T06:24:58)
  - vm:132 down planned (2027-01-01T06:23:53, 2027-01-01T06:24:56)
  - node:kauri down planned (2027-01-01T06:24:04, 2027-01-01T06:24:45)
  - vm:134 down (2027-01-01T06:24:58, 2027-01-01T06:29:36)
  - ct:244 down (2027-01-01T06:27:07, 2027-01-01T06:29:04)
  - ct:241 down (2027-01-01T06:27:13, 2027-01-01T06:28:56)
  - vm:137 down (2027-01-01T06:27:22, 2027-01-01T06:28:54)
  - vm:132 down (2027-01-01T06:27:28, 2027-01-01T06:28:45)
  - node:kauri down (2027-01-01T06:27:42, 2027-01-01T06:28:09)
  cause: guest-start-failed guest:vm:134 stated
  fix:
  - fix 2027-01-01T06:29:31 root@pam
  status: recovered 2027-01-01T06:29:36
  status_of_bundle: ongoing
guests.autostart-dropped:
  lead: guest-missed-boot guest:vm:142 2026-12-30T09:31:18
  guests: vm:142
  periods:
  - vm:142 down planned (2026-12-30T09:31:18, 2026-12-30T09:31:46)
  - vm:143 down planned (2026-12-30T09:31:18, 2026-12-30T09:32:20)
  - vm:141 down planned (2026-12-30T09:31:18, 2026-12-30T09:32:18)
  - ct:252 down planned (2026-12-30T09:31:19, 2026-12-30T09:32:23)
  - ct:251 down planned (2026-12-30T09:31:20, 2026-12-30T09:32:23)
  - node:banksia down planned (2026-12-30T09:31:30, 2026-12-30T09:31:46)
  - vm:142 down (2026-12-30T09:31:46, 2026-12-30T09:33:48)
  cause: guest-missed-boot guest:vm:142 stated
  trigger:
  - trigger 2026-12-30T09:30:43 priya@pve
  status: recovered 2026-12-30T09:33:48
  status_of_bundle: recovered
guests.backup-lock-refuses-edit:
  lead: lock-held-by-task guest:ct:302 2027-01-03T07:16:34
  guests: ct:302
  periods:
  - backup:ct:302 failing (by 2027-01-03T07:15:50, after 2027-01-03T07:15:50)
  - ct:302 down (2027-01-03T07:16:26, 2027-01-03T07:19:02)
  - lock:ct:302 failing (by 2027-01-03T07:16:34, by 2027-01-03T07:18:53)
  cause: backup-task-aborted guest:ct:302 linked
  fix:
  - fix 2027-01-03T07:18:53
  status: recovered 2027-01-03T07:19:02
  status_of_bundle: recovered
guests.backup-lock-refuses-start:
  lead: lock-held-by-task guest:ct:202 2027-01-03T06:48:06
  guests: ct:202
  periods:
  - backup:ct:202 failing (by 2027-01-03T06:47:19, after 2027-01-03T06:47:19)
  - ct:202 down (2027-01-03T06:47:42, 2027-01-03T06:50:35)
  - lock:ct:202 failing (by 2027-01-03T06:48:06, by 2027-01-03T06:50:13)
  cause: backup-task-aborted guest:ct:202 linked
  fix:
  - fix 2027-01-03T06:49:59 dkeller
  status: recovered 2027-01-03T06:50:35
  status_of_bundle: recovered
guests.bind-mount-missing:
  lead: guest-start-failed guest:ct:602 2026-12-30T07:54:30
  guests: ct:602
  periods:
  - ct:602 down (2026-12-30T07:54:19, 2026-12-30T07:56:49)
  cause: guest-start-failed guest:ct:602 unknown
  trigger:
  - trigger 2026-12-30T07:53:38 wiremu
  fix:
  - fix 2026-12-30T07:56:42 wiremu
  status: recovered 2026-12-30T07:56:49
  status_of_bundle: recovered
guests.bind-mount-source-recreated:
  lead: guest-start-failed guest:ct:202 2026-12-29T13:35:38
  guests: ct:202
  periods:
  - ct:202 down planned (2026-12-29T13:34:43, 2026-12-29T13:35:38)
  - vm:101 down planned (2026-12-29T13:34:46, 2026-12-29T13:35:33)
  - node:pve3 down planned (2026-12-29T13:35:12, 2026-12-29T13:35:18)
  - ct:202 down (2026-12-29T13:35:38, 2026-12-29T13:37:00)
  cause: guest-start-failed guest:ct:202 weighed
  fix:
  - likely_fix 2026-12-29T13:36:57 root
  status: recovered 2026-12-29T13:37:00
  status_of_bundle: recovered
guests.bridge-does-not-exist:
  lead: guest-start-failed guest:vm:505 2027-01-01T16:34:58
  guests: vm:505
  periods:
  - vm:505 down (2027-01-01T16:34:40, 2027-01-01T16:40:51)
  cause: guest-start-failed guest:vm:505 stated
  trigger:
  - trigger 2027-01-01T16:34:49 root@pam
  fix:
  - fix 2027-01-01T16:40:25 root@pam
  status: recovered 2027-01-01T16:40:51
  status_of_bundle: ongoing
guests.cleanup-destroys-container:
  lead: guest-deleted-and-restored guest:ct:241 2027-01-01T06:40:36
  guests: ct:241
  periods:
  - ct:241 down (2027-01-01T06:40:36, 2027-01-01T06:45:00)
  cause: guest-deleted-and-restored guest:ct:241 stated
  fix:
  - fix 2027-01-01T06:44:56 root@pam
  status: recovered 2027-01-01T06:45:00
  status_of_bundle: recovered
guests.cleanup-destroys-container-collected:
  lead: guest-deleted-and-restored guest:ct:241 2027-01-01T06:40:36
  guests: ct:241
  periods:
  - ct:241 down (2027-01-01T06:40:36, 2027-01-01T06:45:00)
  cause: guest-deleted-and-restored guest:ct:241 stated
  fix:
  - fix 2027-01-01T06:44:56 root@pam
  status: recovered 2027-01-01T06:45:00
  status_of_bundle: recovered
guests.container-disk-full:
  lead: guest-start-failed guest:ct:3101 2027-01-02T01:29:20
  guests: ct:3101
  periods:
  - ct:3101 down (2027-01-02T01:28:46, 2027-01-02T01:36:25)
  cause: guest-start-failed guest:ct:3101 weighed
  fix:
  - likely_fix 2027-01-02T01:34:20 root@pam
  status: recovered 2027-01-02T01:36:25
  status_of_bundle: ongoing
guests.container-killed-after-reboot:
  lead: guest-process-ended guest:ct:106 2027-01-02T15:48:39
  guests: ct:106
  periods:
  - ct:106 down (2027-01-02T15:48:39, 2027-01-02T15:50:07)
  cause: guest-process-ended guest:ct:106 stated
  status: recovered 2027-01-02T15:50:07
  status_of_bundle: recovered
guests.container-powered-off-inside:
  lead: guest-process-ended guest:ct:703 2027-01-03T07:22:00
  guests: ct:703
  periods:
  - ct:703 down (2027-01-03T07:22:00, 2027-01-03T07:22:27)
  cause: guest-process-ended guest:ct:703 stated
  status: recovered 2027-01-03T07:22:27
  status_of_bundle: recovered
guests.damaged-disk-after-power-loss:
  lead: boot-without-shutdown node:pve1 2026-12-29T13:38:44
  guests: ct:200 ct:201 vm:100 vm:101
  periods:
  - node:pve1 down (after 2026-12-29T13:38:44, 2026-12-29T13:38:50)
  - ct:200 down (after 2026-12-29T13:38:44, 2026-12-29T13:40:51)
  - ct:201 down (after 2026-12-29T13:38:44, 2026-12-29T13:39:14)
  - vm:100 down (after 2026-12-29T13:38:44, 2026-12-29T13:39:01)
  - vm:101 down (after 2026-12-29T13:38:44, 2026-12-29T13:39:05)
  cause: boot-without-shutdown node:pve1 unknown
  status: recovered 2026-12-29T13:40:51
  status_of_bundle: recovered
guests.deployment-loses-page:
  lead: storage-offline storage:rdx@larch 2026-12-28T16:40:26
  periods:
  - storage:rdx@larch unreachable (by 2026-12-28T16:40:26, ongoing)
  cause: requirement-unmet node:larch linked
  status: no_failure
  status_of_bundle: ongoing
guests.failing-lxc-hook:
  lead: guest-start-failed guest:ct:202 2026-12-28T10:28:59
  guests: ct:202
  periods:
  - ct:202 down (2026-12-28T10:28:53, ongoing)
  cause: requirement-unmet guest:ct:202 linked
  status: ongoing
  status_of_bundle: ongoing
guests.failing-lxc-hook-removed:
  lead: guest-start-failed guest:ct:202 2026-12-28T10:28:59
  guests: ct:202
  periods:
  - ct:202 down (2026-12-28T10:28:53, 2026-12-28T10:32:25)
  cause: guest-start-failed guest:ct:202 unknown
  fix:
  - likely_fix 2026-12-28T10:32:04
  status: recovered 2026-12-28T10:32:25
  status_of_bundle: recovered
guests.idmap-not-delegated-after:
  lead: guest-start-failed guest:ct:201 2026-12-28T23:54:47
  guests: ct:201
  periods:
  - ct:201 down (2026-12-28T23:54:02, 2026-12-29T00:00:47)
  cause: guest-start-failed guest:ct:201 stated
  fix:
  - workaround 2026-12-28T23:59:53 root
  status: recovered 2026-12-29T00:00:47
  status_of_bundle: recovered
guests.idmap-not-delegated-during:
  lead: guest-start-failed guest:ct:201 2026-12-28T23:54:47
  guests: ct:201
  periods:
  - ct:201 down (2026-12-28T23:54:02, ongoing)
  cause: requirement-unmet guest:ct:201 linked
  status: ongoing
  status_of_bundle: ongoing
guests.installer-stops-containers:
  lead: guest-process-ended guest:ct:252 2026-12-30T08:42:20
  guests: ct:251 ct:252
  periods:
  - ct:252 down (2026-12-30T08:42:20, 2026-12-30T08:44:04)
  - ct:251 down (2026-12-30T08:42:23, 2026-12-30T08:43:59)
  cause: guest-process-ended guest:ct:252 stated
  trigger:
  - trigger 2026-12-30T08:42:17 minh
  status: recovered 2026-12-30T08:44:04
  status_of_bundle: recovered
guests.iso-deleted:
  lead: guest-start-failed guest:vm:101 2026-12-29T17:06:24
  guests: vm:101
  periods:
  - vm:101 down (2026-12-29T17:06:22, ongoing)
  cause: requirement-unmet guest:vm:101 linked
  trigger:
  - trigger 2026-12-29T17:06:08 root@pam
  status: ongoing
  status_of_bundle: ongoing
guests.iso-ejected-after-startall:
  lead: guest-start-failed guest:vm:100 2026-12-29T16:14:18
  guests: vm:100
  periods:
  - vm:100 down (2026-12-29T16:14:14, 2026-12-29T16:17:42)
  cause: guest-start-failed guest:vm:100 stated
  fix:
  - fix 2026-12-29T16:17:28 root@pam
  status: recovered 2026-12-29T16:17:42
  status_of_bundle: recovered
guests.iso-removed-beside-chores:
  lead: guest-start-failed guest:vm:201 2027-01-03T06:41:38
  guests: vm:201
  periods:
  - vm:201 down (2027-01-03T06:41:31, ongoing)
  cause: requirement-unmet guest:vm:201 linked
  status: ongoing
  status_of_bundle: ongoing
guests.iso-without-media:
  lead: guest-start-failed guest:vm:141 2027-01-02T01:31:37
  guests: vm:141
  periods:
  - vm:141 down (2027-01-02T01:30:38, 2027-01-02T01:36:28)
  cause: guest-start-failed guest:vm:141 stated
  status: recovered 2027-01-02T01:36:28
  status_of_bundle: ongoing
guests.kvm-not-available:
  lead: guest-start-failed guest:vm:134 2027-01-01T06:30:22
  guests: vm:134
  periods:
  - vm:134 down (2027-01-01T06:30:10, 2027-01-01T06:32:12)
  cause: guest-start-failed guest:vm:134 stated
  trigger:
  - trigger 2027-01-01T06:29:32 root@pam
  fix:
  - workaround 2027-01-01T06:31:54 root@pam
  status: recovered 2027-01-01T06:32:12
  status_of_bundle: ongoing
guests.kvm-turned-on-after-network-fault:
  lead: start-fails guest:vm:100 2026-12-29T13:43:14
  guests: vm:100
  periods:
  - vm:100 down (2026-12-29T13:43:02, ongoing)
  cause: requirement-unmet guest:vm:100 linked
  trigger:
  - trigger 2026-12-29T13:43:00 root@pam
  status: ongoing
  status_of_bundle: ongoing
guests.migration-lock-after-manual-lock:
  lead: lock-without-task guest:vm:2104 2027-01-03T07:16:57
  guests: vm:2104
  periods:
  - lock:vm:2104 failing (by 2027-01-03T07:16:57, by 2027-01-03T07:17:41)
  - vm:2104 down (2027-01-03T07:17:24, ongoing)
  - lock:vm:2104 failing (by 2027-01-03T07:17:44, ongoing)
  cause: lock-without-task guest:vm:2104 stated
  status: ongoing
  status_of_bundle: ongoing
guests.migration-target-lacks-bridge:
  lead: migration-failed guest:ct:755 2027-01-01T06:30:09
  guests: ct:755
  periods:
  - ct:755 down (2027-01-01T06:30:05, 2027-01-01T06:32:47)
  cause: migration-failed guest:ct:755 stated
  status: recovered 2027-01-01T06:32:47
  status_of_bundle: recovered
guests.no-kvm:
  lead: guest-start-failed guest:vm:104 2026-12-28T20:06:01
  guests: vm:104
  periods:
  - vm:104 down (2026-12-28T20:06:01, ongoing)
  cause: requirement-unmet guest:vm:104 linked
  status: ongoing
  status_of_bundle: ongoing
guests.no-kvm-emulated:
  lead: guest-start-failed guest:vm:104 2026-12-28T20:06:01
  guests: vm:104
  cause: guest-start-failed guest:vm:104 stated
  fix:
  - workaround 2026-12-28T20:08:02 root@pam
  status: recovered by 2026-12-28T20:08:05
  status_of_bundle: recovered
guests.oom-in-container:
  lead: guest-out-of-memory guest:ct:201 2026-12-22T21:00:36
  guests: ct:201
  periods:
  - ct:201 failing (2026-12-22T21:00:36, 2026-12-22T22:10:16)
  cause: guest-out-of-memory guest:ct:201 unknown
  fix:
  - likely_fix 2026-12-22T22:09:36 mara@pve
  status: recovered 2026-12-22T22:10:16
  status_of_bundle: recovered
guests.pct-set-after:
  lead: guest-start-failed guest:ct:201 2026-12-29T03:46:58
  guests: ct:201
  periods:
  - ct:201 down (2026-12-29T03:46:58, 2026-12-29T03:47:13)
  cause: guest-start-failed guest:ct:201 stated
  fix:
  - likely_fix 2026-12-29T03:47:06 root@pam
  status: recovered 2026-12-29T03:47:13
  status_of_bundle: recovered
guests.qemu-freezes:
  lead: guest-not-answering guest:vm:137 2027-01-01T06:24:48
  guests: vm:137
  periods:
  - vm:137 hung (by 2027-01-01T06:24:48, 2027-01-01T06:25:22)
  - vm:137 down (2027-01-01T06:25:22, 2027-01-01T06:25:39)
  - vm:137 hung (by 2027-01-01T06:28:51, 2027-01-01T06:29:27)
  - vm:137 down (2027-01-01T06:29:27, 2027-01-01T06:29:46)
  cause: guest-not-answering guest:vm:137 weighed
  status: recovered 2027-01-01T06:29:46
  status_of_bundle: recovered
guests.qemu-process-frozen:
  status: unknown
  status_of_bundle: unknown
guests.shutdown-holds-lock-after:
  lead: lock-held-by-task guest:vm:100 2026-12-29T00:07:06
  guests: vm:100
  periods:
  - lock:vm:100 failing (by 2026-12-29T00:07:06, 2026-12-29T00:12:21)
  - vm:100 down (2026-12-29T00:12:20, 2026-12-29T00:13:05)
  cause: lock-held-by-task guest:vm:100 stated
  fix:
  - fix 2026-12-29T00:12:11 root@pam
  status: recovered 2026-12-29T00:13:05
  status_of_bundle: recovered
guests.shutdown-holds-lock-during:
  lead: lock-held-by-task guest:vm:100 2026-12-29T00:07:06
  guests: vm:100
  periods:
  - lock:vm:100 failing (by 2026-12-29T00:07:06, ongoing)
  cause: lock-held-by-task guest:vm:100 stated
  status: ongoing
  status_of_bundle: ongoing
guests.start-at-boot-disabled:
  lead: guest-started-again guest:vm:801 2027-01-03T07:02:13
  periods:
  - vm:801 down planned (2027-01-03T07:02:13, 2027-01-03T07:05:32)
  cause: guest-started-again guest:vm:801 stated
  trigger:
  - trigger 2027-01-03T07:01:42 terraform@pve!ops
  status: no_failure 2027-01-03T07:05:32
  status_of_bundle: no_failure
guests.start-hook-fails:
  lead: guest-start-failed guest:ct:602 2026-12-31T06:46:47
  guests: ct:602 ct:612 vm:502
  periods:
  - ct:602 down (2026-12-31T06:46:29, 2026-12-31T06:49:45)
  - ct:612 down (2026-12-31T06:48:05, 2026-12-31T06:52:10)
  - vm:502 down (2026-12-31T06:48:08, 2026-12-31T06:49:01)
  - node:fresa down (2026-12-31T06:48:18, 2026-12-31T06:48:42)
  cause: guest-start-failed guest:ct:602 unknown
  status: recovered 2026-12-31T06:52:10
  status_of_bundle: recovered
guests.start-hook-fails-with-clients:
  lead: guest-start-failed guest:ct:3102 2027-01-02T02:01:02
  guests: ct:3102
  periods:
  - ct:3102 down (2027-01-02T02:00:20, ongoing)
  cause: guest-start-failed guest:ct:3102 unknown
  status: ongoing
  status_of_bundle: ongoing
guests.start-hook-fails-with-clients-collected:
  lead: guest-start-failed guest:ct:3102 2027-01-02T02:01:02
  guests: ct:3102
  periods:
  - ct:3102 down (2027-01-02T02:00:20, ongoing)
  cause: requirement-unmet guest:ct:3102 linked
  status: ongoing
  status_of_bundle: ongoing
guests.startup-delay-holds-others:
  lead: guests-behind-startup-delay node:kauri 2027-01-01T06:13:26
  guests: ct:241 ct:244 vm:132 vm:134
  periods:
  - ct:244 down planned (2027-01-01T06:13:26, 2027-01-01T06:14:18)
  - ct:241 down planned (2027-01-01T06:13:29, 2027-01-01T06:14:18)
  - vm:134 down planned (2027-01-01T06:13:33, 2027-01-01T06:14:18)
  - vm:132 down planned (2027-01-01T06:13:36, 2027-01-01T06:14:18)
  - vm:137 down planned (2027-01-01T06:13:40, 2027-01-01T06:14:19)
  - node:kauri down planned (2027-01-01T06:13:48, 2027-01-01T06:14:10)
  - ct:241 down (2027-01-01T06:14:18, 2027-01-01T06:19:57)
  - ct:244 down (2027-01-01T06:14:18, 2027-01-01T06:20:01)
  - vm:132 down (2027-01-01T06:14:18, 2027-01-01T06:19:46)
  - vm:134 down (2027-01-01T06:14:18, 2027-01-01T06:19:55)
  cause: guests-behind-startup-delay node:kauri stated
  trigger:
  - trigger 2027-01-01T06:12:49 root@pam
  fix:
  - fix 2027-01-01T06:19:40 root@pam
  - fix 2027-01-01T06:19:45
  status: recovered 2027-01-01T06:20:01
  status_of_bundle: ongoing
guests.stopped-and-then-restored:
  lead: guest-started-again guest:ct:603 2027-01-03T06:55:41
  periods:
  - ct:603 down planned (2027-01-03T06:55:41, 2027-01-03T06:57:38)
  cause: guest-started-again guest:ct:603 stated
  status: unknown 2027-01-03T06:57:38
  status_of_bundle: unknown
guests.timer-starts-corrected-vm:
  lead: guest-start-failed guest:vm:200 2027-01-03T07:00:44
  guests: vm:200
  periods:
  - vm:200 down (2027-01-03T07:00:43, 2027-01-03T07:03:02)
  cause: guest-start-failed guest:vm:200 stated
  trigger:
  - trigger 2027-01-03T07:00:17 dkeller
  fix:
  - fix 2027-01-03T07:02:36 root@pam
  status: recovered 2027-01-03T07:03:02
  status_of_bundle: recovered
guests.too-many-vcpus:
  lead: guest-start-failed guest:vm:503 2026-12-30T07:52:45
  guests: vm:503
  periods:
  - vm:503 down (2026-12-30T07:52:26, 2026-12-30T07:54:32)
  cause: guest-start-failed guest:vm:503 stated
  trigger:
  - trigger 2026-12-30T07:51:58 root@pam
  fix:
  - likely_fix 2026-12-30T07:54:27 aroha@pve
  status: recovered 2026-12-30T07:54:32
  status_of_bundle: recovered
guests.typo-inside-container:
  lead: storage-offline storage:old-nas@prox1 2027-01-01T15:59:41
  periods:
  - storage:old-nas@prox1 unreachable (by 2027-01-01T15:59:41, ongoing)
  cause: storage-offline storage:old-nas@prox1 unknown
  status: no_failure
  status_of_bundle: ongoing
guests.vm-killed:
  lead: guest-process-ended guest:vm:7003 2026-12-30T08:25:06
  guests: vm:7003
  periods:
  - vm:7003 down (2026-12-30T08:25:06, 2026-12-30T08:26:58)
  cause: guest-process-ended guest:vm:7003 stated
  status: recovered 2026-12-30T08:26:58
  status_of_bundle: recovered
guests.wrong-guest-destroyed:
  lead: guest-deleted-and-restored guest:ct:251 2026-12-30T09:24:33
  guests: ct:251
  periods:
  - ct:251 down (2026-12-30T09:24:33, 2026-12-30T09:26:29)
  cause: guest-deleted-and-restored guest:ct:251 stated
  fix:
  - fix 2026-12-30T09:26:19 root@pam
  status: recovered 2026-12-30T09:26:29
  status_of_bundle: recovered
guests.wrong-guest-destroyed-with-clients:
  lead: guest-deleted-and-restored guest:ct:250 2027-01-02T01:45:12
  guests: ct:250
  periods:
  - ct:250 down (2027-01-02T01:45:12, 2027-01-02T01:51:04)
  cause: guest-deleted-and-restored guest:ct:250 stated
  fix:
  - fix 2027-01-02T01:50:22 root@pam
  status: recovered 2027-01-02T01:51:04
  status_of_bundle: recovered
guests.wrong-guest-stopped:
  lead: guest-started-again guest:vm:100 2026-12-30T00:28:09
  periods:
  - vm:100 down planned (2026-12-30T00:28:09, 2026-12-30T00:31:06)
  cause: guest-started-again guest:vm:100 stated
  status: no_failure 2026-12-30T00:31:06
  status_of_bundle: no_failure
healthy.backup-disk-enabled-by-hook:
  lead: orderly-shutdown node:pve1 2026-12-28T07:27:34
  periods:
  - vm:103 down planned (2026-12-28T07:27:33, ongoing)
  - ct:202 down planned (2026-12-28T07:28:10, 2026-12-28T10:20:36)
  - ct:201 down planned (2026-12-28T07:28:20, 2026-12-28T10:20:31)
  - ct:200 down planned (2026-12-28T07:28:30, 2026-12-28T10:20:26)
  - vm:102 down planned (2026-12-28T07:28:35, 2026-12-28T10:20:18)
  - vm:101 down planned (2026-12-28T07:28:43, 2026-12-28T10:20:13)
  - vm:100 down planned (2026-12-28T07:28:49, 2026-12-28T10:20:07)
  - node:pve1 down planned (2026-12-28T07:29:32, 2026-12-28T10:19:43)
  - ct:200 down planned (2026-12-28T10:23:02, 2026-12-28T10:23:04)
  - ct:201 down planned (2026-12-28T10:23:05, 2026-12-28T10:23:07)
  - ct:202 down planned (2026-12-28T10:23:08, 2026-12-28T10:23:09)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.branch-office-offline:
  lead: guest-not-running guest:vm:907 2027-01-02T02:09:10
  guests: vm:907
  periods:
  - vm:907 down (unknown, ongoing)
  cause: requirement-unmet guest:vm:907 linked
  status: ongoing
  status_of_bundle: ongoing
healthy.busy-day:
  status: no_failure
  status_of_bundle: no_failure
healthy.fault-at-the-clients:
  lead: metric-server-unreachable node:hv01 2027-01-01T15:58:56
  cause: metric-server-unreachable node:hv01 unknown
  status: no_failure
  status_of_bundle: ongoing
healthy.firewall-rules-added:
  status: no_failure
  status_of_bundle: no_failure
healthy.healthy-node:
  status: no_failure
  status_of_bundle: no_failure
healthy.ipv6-only-with-few-services:
  lead: orderly-shutdown node:pve1 2026-12-28T07:27:34
  periods:
  - vm:103 down planned (2026-12-28T07:27:33, ongoing)
  - ct:202 down planned (2026-12-28T07:28:10, 2026-12-28T13:51:06)
  - ct:201 down planned (2026-12-28T07:28:20, 2026-12-28T13:50:54)
  - ct:200 down planned (2026-12-28T07:28:30, 2026-12-28T13:50:39)
  - vm:102 down planned (2026-12-28T07:28:35, 2026-12-28T13:50:19)
  - vm:101 down planned (2026-12-28T07:28:43, 2026-12-28T13:50:02)
  - vm:100 down planned (2026-12-28T07:28:49, 2026-12-28T13:49:40)
  - node:pve1 down planned (2026-12-28T07:29:32, 2026-12-28T13:48:54)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.link-flaps-once:
  status: no_failure
  status_of_bundle: no_failure
healthy.open-vswitch-in-userspace:
  lead: orderly-shutdown node:pve1 2026-12-28T07:27:34
  periods:
  - vm:103 down planned (2026-12-28T07:27:33, ongoing)
  - ct:202 down planned (2026-12-28T07:28:10, 2026-12-28T10:31:45)
  - ct:201 down planned (2026-12-28T07:28:20, 2026-12-28T10:31:32)
  - ct:200 down planned (2026-12-28T07:28:30, 2026-12-28T10:31:21)
  - vm:102 down planned (2026-12-28T07:28:35, 2026-12-28T10:31:08)
  - vm:101 down planned (2026-12-28T07:28:43, 2026-12-28T10:31:00)
  - vm:100 down planned (2026-12-28T07:28:49, 2026-12-28T10:30:47)
  - node:pve1 down planned (2026-12-28T07:29:32, 2026-12-28T10:29:34)
  - ct:202 down planned (2026-12-28T10:32:54, 2026-12-28T10:37:54)
  - ct:201 down planned (2026-12-28T10:33:00, 2026-12-28T10:37:14)
  - ct:200 down planned (2026-12-28T10:33:08, 2026-12-28T10:36:38)
  - vm:102 down planned (2026-12-28T10:33:11, 2026-12-28T10:36:03)
  - vm:101 down planned (2026-12-28T10:33:19, 2026-12-28T10:35:53)
  - vm:100 down planned (2026-12-28T10:33:24, 2026-12-28T10:35:36)
  - node:pve1 down planned (2026-12-28T10:34:13, 2026-12-28T10:34:35)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.ordinary-night:
  status: no_failure
  status_of_bundle: no_failure
healthy.ordinary-night-plain:
  lead: backup-task-failed guest:vm:943 2026-12-30T04:38:01
  guests: vm:943
  periods:
  - backup:vm:943 failing (2026-12-30T04:38:01, after 2027-01-01T06:42:34)
  cause: requirement-unmet node:kauri linked
  status: no_failure
  status_of_bundle: ongoing
healthy.ordinary-night-with-clients:
  lead: storage-offline storage:rdx@vh-lab1 2027-01-02T01:54:07
  periods:
  - storage:rdx@vh-lab1 unreachable (by 2027-01-02T01:54:07, ongoing)
  cause: storage-offline storage:rdx@vh-lab1 stated
  status: no_failure
  status_of_bundle: ongoing
healthy.planned-changes:
  lead: backup-task-failed guest:vm:947 2026-12-30T02:39:01
  guests: vm:947
  periods:
  - backup:vm:947 failing (2026-12-30T02:39:01, after 2027-01-01T06:43:16)
  cause: requirement-unmet node:kauri linked
  status: no_failure
  status_of_bundle: ongoing
healthy.planned-changes-with-clients:
  status: no_failure
  status_of_bundle: no_failure
healthy.reboot-with-volatile-journal:
  lead: orderly-shutdown node:pve1 2026-12-28T19:16:02
  periods:
  - node:pve1 down planned (2026-12-28T19:16:02, 2026-12-28T19:16:29)
  - ct:202 down planned (2026-12-28T19:16:06, 2026-12-28T19:17:10)
  - ct:201 down planned (2026-12-28T19:16:08, 2026-12-28T19:17:02)
  - ct:200 down planned (2026-12-28T19:16:10, 2026-12-28T19:16:57)
  - vm:102 down planned (2026-12-28T19:16:13, 2026-12-28T19:16:51)
  - vm:101 down planned (2026-12-28T19:16:16, 2026-12-28T19:16:47)
  - vm:100 down planned (2026-12-28T19:16:19, 2026-12-28T19:16:43)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.reverse-proxy:
  lead: orderly-shutdown node:pve1 2026-12-28T07:27:34
  periods:
  - vm:103 down planned (2026-12-28T07:27:33, ongoing)
  - ct:202 down planned (2026-12-28T07:28:10, 2026-12-28T11:04:50)
  - ct:201 down planned (2026-12-28T07:28:20, 2026-12-28T11:04:23)
  - ct:200 down planned (2026-12-28T07:28:30, 2026-12-28T11:03:50)
  - vm:102 down planned (2026-12-28T07:28:35, 2026-12-28T11:03:12)
  - vm:101 down planned (2026-12-28T07:28:43, 2026-12-28T11:02:41)
  - vm:100 down planned (2026-12-28T07:28:49, 2026-12-28T11:02:06)
  - node:pve1 down planned (2026-12-28T07:29:32, 2026-12-28T11:00:38)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.routed-nat:
  lead: orderly-shutdown node:pve1 2026-12-28T10:55:56
  periods:
  - ct:202 down planned (2026-12-28T10:56:19, 2026-12-28T11:00:07)
  - ct:201 down planned (2026-12-28T10:56:24, 2026-12-28T10:59:54)
  - ct:200 down planned (2026-12-28T10:56:30, 2026-12-28T10:59:39)
  - vm:102 down planned (2026-12-28T10:56:33, 2026-12-28T10:59:17)
  - vm:101 down planned (2026-12-28T10:56:39, 2026-12-28T10:59:04)
  - vm:100 down planned (2026-12-28T10:56:43, 2026-12-28T10:58:43)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.scripted-guests:
  lead: orderly-shutdown node:pve1 2026-12-28T07:27:34
  periods:
  - vm:103 down planned (2026-12-28T07:27:33, 2026-12-28T10:56:32)
  - ct:202 down planned (2026-12-28T07:28:10, 2026-12-28T10:55:47)
  - ct:201 down planned (2026-12-28T07:28:20, 2026-12-28T10:55:31)
  - ct:200 down planned (2026-12-28T07:28:30, 2026-12-28T10:55:15)
  - vm:102 down planned (2026-12-28T07:28:35, 2026-12-28T10:54:56)
  - vm:101 down planned (2026-12-28T07:28:43, 2026-12-28T10:54:41)
  - vm:100 down planned (2026-12-28T07:28:49, 2026-12-28T10:54:22)
  - node:pve1 down planned (2026-12-28T07:29:32, 2026-12-28T10:53:10)
  - vm:101 down planned (2026-12-28T10:56:24, 2026-12-28T10:57:32)
  - vm:103 down planned (2026-12-28T10:57:02, 2026-12-28T10:58:53)
  - vm:101 down planned (2026-12-28T10:58:37, ongoing)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
healthy.second-node-off:
  status: unknown
  status_of_bundle: unknown
healthy.shutdown-task-aborted:
  status: unknown
  status_of_bundle: unknown
network.address-edit-reverted:
  lead: storage-offline storage:nas@banksia 2026-12-30T09:03:14
  guests: vm:141
  periods:
  - storage:nas@banksia unreachable (by 2026-12-30T09:03:14, by 2026-12-30T09:05:07)
  - vm:141 hung (by 2026-12-30T09:03:14, by 2026-12-30T09:05:07)
  - storage:backup@banksia unreachable (by 2026-12-30T09:03:25, by 2026-12-30T09:05:17)
  cause: storage-offline storage:nas@banksia stated
  fix:
  - likely_fix 2026-12-30T09:05:04
  status: recovered 2026-12-30T09:05:07
  status_of_bundle: recovered
network.bond-loses-both-ports:
  lead: bond-lost-all-links card:bond0@pve2 2027-01-04T14:47:26
  guests: vm:101 vm:102
  periods:
  - storage:nas@pve2 unreachable (2027-01-04T14:47:26, after 2027-01-04T14:48:56)
  - node:pve2 unreachable (2027-01-04T14:47:26, 2027-01-04T14:48:56)
  - vm:101 unreachable (2027-01-04T14:47:26, 2027-01-04T14:48:56)
  - vm:102 unreachable (2027-01-04T14:47:26, 2027-01-04T14:48:56)
  cause: bond-lost-all-links card:bond0@pve2 unknown
  status: recovered 2027-01-04T14:48:56
  status_of_bundle: recovered
network.bond-port-stays-down:
  lead: bond-member-down card:eno1@pve2 2027-01-04T14:46:16
  cause: bond-member-down card:eno1@pve2 unknown
  status: ongoing
  status_of_bundle: ongoing
network.bridge-port-corrected-by-reboot:
  lead: bridge-without-port card:vmbr0@pve1 2026-12-29T13:29:34
  guests: ct:200 ct:201 vm:100 vm:101
  periods:
  - ct:201 down planned (2026-12-29T13:29:02, 2026-12-29T13:30:00)
  - ct:200 down planned (2026-12-29T13:29:07, 2026-12-29T13:29:56)
  - vm:101 down planned (2026-12-29T13:29:10, 2026-12-29T13:29:50)
  - vm:100 down planned (2026-12-29T13:29:12, 2026-12-29T13:29:46)
  - node:pve1 down planned (2026-12-29T13:29:27, 2026-12-29T13:29:33)
  - node:pve1 unreachable (2026-12-29T13:29:34, 2026-12-29T13:32:01)
  - vm:100 unreachable (2026-12-29T13:29:46, 2026-12-29T13:31:47)
  - vm:101 unreachable (2026-12-29T13:29:50, 2026-12-29T13:31:44)
  - ct:200 unreachable (2026-12-29T13:29:56, 2026-12-29T13:31:41)
  - ct:201 unreachable (2026-12-29T13:30:00, 2026-12-29T13:31:37)
  - ct:201 down (2026-12-29T13:31:37, 2026-12-29T13:32:32)
  - ct:200 down (2026-12-29T13:31:41, 2026-12-29T13:32:29)
  - vm:101 down (2026-12-29T13:31:44, 2026-12-29T13:32:24)
  - vm:100 down (2026-12-29T13:31:47, 2026-12-29T13:32:19)
  - node:pve1 down (2026-12-29T13:32:01, 2026-12-29T13:32:07)
  cause: bridge-without-port card:vmbr0@pve1 stated
  fix:
  - likely_fix 2026-12-29T13:31:28
  status: recovered 2026-12-29T13:32:32
  status_of_bundle: recovered
network.bridge-port-corrected-by-reload:
  lead: bridge-without-port card:vmbr0@pve1 2026-12-29T13:38:48
  guests: ct:201 vm:100
  periods:
  - node:pve1 unreachable (2026-12-29T13:38:48, by 2026-12-29T13:41:02)
  - ct:201 unreachable (2026-12-29T13:38:48, by 2026-12-29T13:41:02)
  - vm:100 unreachable (2026-12-29T13:38:48, by 2026-12-29T13:41:02)
  cause: bridge-without-port card:vmbr0@pve1 stated
  fix:
  - likely_fix 2026-12-29T13:40:59
  status: recovered by 2026-12-29T13:41:02
  status_of_bundle: recovered
network.bridge-port-wrong:
  lead: bridge-without-port card:vmbr0@banyan 2026-12-31T10:42:18
  guests: ct:1201 ct:1202 vm:1101 vm:1102 vm:1103
  periods:
  - ct:1202 down planned (2026-12-31T10:41:17, 2026-12-31T10:42:43)
  - ct:1201 down planned (2026-12-31T10:41:22, 2026-12-31T10:42:32)
  - vm:1103 down planned (2026-12-31T10:41:25, 2026-12-31T10:42:29)
  - vm:1102 down planned (2026-12-31T10:41:29, 2026-12-31T10:42:26)
  - vm:1101 down planned (2026-12-31T10:41:33, 2026-12-31T10:42:18)
  - node:banyan down planned (2026-12-31T10:41:41, 2026-12-31T10:42:00)
  - storage:filer@banyan unreachable (by 2026-12-31T10:42:15, by 2026-12-31T10:47:41)
  - node:banyan unreachable (2026-12-31T10:42:18, 2026-12-31T10:44:00)
  - vm:1101 down (2026-12-31T10:42:18, 2026-12-31T10:48:52)
  - vm:1102 unreachable (2026-12-31T10:42:26, 2026-12-31T10:43:52)
  - vm:1103 unreachable (2026-12-31T10:42:29, 2026-12-31T10:43:49)
  - storage:dumps@banyan unreachable (by 2026-12-31T10:42:32, by 2026-12-31T10:47:39)
  - ct:1201 unreachable (2026-12-31T10:42:32, 2026-12-31T10:43:46)
  - ct:1202 unreachable (2026-12-31T10:42:43, 2026-12-31T10:43:43)
  - ct:1202 down (2026-12-31T10:43:43, 2026-12-31T10:47:49)
  - ct:1201 down (2026-12-31T10:43:46, 2026-12-31T10:47:43)
  - vm:1103 down (2026-12-31T10:43:49, 2026-12-31T10:47:42)
  - vm:1102 down (2026-12-31T10:43:52, 2026-12-31T10:47:36)
  - node:banyan down (2026-12-31T10:44:00, 2026-12-31T10:47:16)
  - ct:1202 down planned (2026-12-31T10:51:27, 2026-12-31T10:52:29)
  - ct:1201 down planned (2026-12-31T10:51:32, 2026-12-31T10:52:23)
  - vm:1103 down planned (2026-12-31T10:51:34, 2026-12-31T10:52:20)
  - vm:1102 down planned (2026-12-31T10:51:36, 2026-12-31T10:52:16)
  - vm:1101 down planned (2026-12-31T10:51:41, 2026-12-31T10:52:14)
  - node:banyan down planned (2026-12-31T10:51:51, 2026-12-31T10:52:07)
  - node:banyan unreachable (2026-12-31T10:52:08, 2026-12-31T10:54:12)
  - storage:filer@banyan unreachable (by 2026-12-31T10:52:13, by 2026-12-31T10:56:12)
  - vm:1101 down (2026-12-31T10:52:14, 2026-12-31T10:56:12)
  - vm:1102 unreachable (2026-12-31T10:52:16, 2026-12-31T10:54:04)
  - vm:1103 unreachable (2026-12-31T10:52:20, 2026-12-31T10:54:01)
  - ct:1201 unreachable (2026-12-31T10:52:23, 2026-12-31T10:53:59)
  - storage:dumps@banyan unreachable (by 2026-12-31T10:52:25, by 2026-12-31T10:56:25)
  - ct:1202 unreachable (2026-12-31T10:52:29, 2026-12-31T10:53:55)
  - ct:1202 down (2026-12-31T10:53:55, 2026-12-31T10:56:29)
  - ct:1201 down (2026-12-31T10:53:59, 2026-12-31T10:56:23)
  - vm:1103 down (2026-12-31T10:54:01, 2026-12-31T10:56:20)
  - vm:1102 down (2026-12-31T10:54:04, 2026-12-31T10:56:16)
  - node:banyan down (2026-12-31T10:54:12, 2026-12-31T10:56:08)
  cause: bridge-without-port card:vmbr0@banyan stated
  trigger:
  - trigger 2026-12-31T10:40:45
  - trigger 2026-12-31T10:50:57 root
  fix:
  - fix 2026-12-31T10:43:37
  status: recovered 2026-12-31T10:56:29
  status_of_bundle: ongoing
network.bridge-recreated:
  lead: guests-without-network card:vmbr0@pve1 2026-12-28T11:28:52
  guests: ct:200 ct:201 ct:202 vm:100 vm:101 vm:102
  periods:
  - ct:200 unreachable (by 2026-12-28T11:28:52, ongoing)
  - ct:201 unreachable (by 2026-12-28T11:28:52, ongoing)
  - ct:202 unreachable (by 2026-12-28T11:28:52, ongoing)
  - vm:100 unreachable (by 2026-12-28T11:28:52, ongoing)
  - vm:101 unreachable (by 2026-12-28T11:28:52, ongoing)
  - vm:102 unreachable (by 2026-12-28T11:28:52, ongoing)
  cause: guests-without-network card:vmbr0@pve1 stated
  status: ongoing
  status_of_bundle: ongoing
network.bridged-traffic-filtered:
  lead: backup-task-failed guest:vm:942 2026-12-30T17:33:03
  guests: vm:942
  periods:
  - backup:vm:942 failing (2026-12-30T17:33:03, after 2027-01-01T06:39:11)
  cause: requirement-unmet node:kauri linked
  status: no_failure
  status_of_bundle: ongoing
network.cable-pulled:
  lead: recorded-no-carrier card:eno1@lonn 2026-12-30T12:23:07
  guests: ct:421 vm:311
  periods:
  - node:lonn unreachable (2026-12-30T12:23:07, 2026-12-30T12:24:57)
  - ct:421 unreachable (2026-12-30T12:23:07, 2026-12-30T12:24:57)
  - vm:311 unreachable (2026-12-30T12:23:07, 2026-12-30T12:24:57)
  - storage:nas@lonn hung (2026-12-30T12:23:07, 2026-12-30T12:24:57)
  - storage:backup@lonn hung (2026-12-30T12:23:07, 2026-12-30T12:24:57)
  - web:lonn unreachable (by 2026-12-30T12:23:10, by 2026-12-30T12:25:10)
  - qdevice:lonn unreachable (2026-12-30T12:23:21, after 2026-12-30T12:24:59)
  - quorum:lonn down (2026-12-30T12:23:21, 2026-12-30T12:24:59)
  cause: recorded-no-carrier card:eno1@lonn unknown
  status: recovered 2026-12-30T12:24:59
  status_of_bundle: recovered
network.cable-pulled-plain:
  lead: outage-of-uplink node:garza 2027-01-01T06:10:32
  guests: ct:752 ct:755 vm:704
  periods:
  - node:garza unreachable (2027-01-01T06:10:32, 2027-01-01T06:14:44)
  - ct:755 unreachable (2027-01-01T06:10:32, 2027-01-01T06:14:44)
  - vm:704 unreachable (2027-01-01T06:10:32, 2027-01-01T06:14:44)
  - qdevice:garza unreachable (2027-01-01T06:10:43, after 2027-01-01T06:14:45)
  - quorum:garza down (2027-01-01T06:10:43, 2027-01-01T06:14:45)
  - storage:copias@garza unreachable (by 2027-01-01T06:10:53, by 2027-01-01T06:15:12)
  - storage:cabina@garza unreachable (by 2027-01-01T06:11:03, by 2027-01-01T06:15:09)
  - replication:752-0 failing (2027-01-01T06:12:02, after 2027-01-01T06:12:02)
  cause: outage-of-uplink node:garza unknown
  status: recovered 2027-01-01T06:14:45
  status_of_bundle: ongoing
network.cable-pulled-twice:
  lead: recorded-no-carrier card:enp2s0@torno 2026-12-31T06:26:14
  guests: ct:601 vm:501
  periods:
  - node:torno unreachable (2026-12-31T06:26:14, 2026-12-31T06:27:54)
  - ct:601 unreachable (2026-12-31T06:26:14, 2026-12-31T06:27:54)
  - vm:501 unreachable (2026-12-31T06:26:14, 2026-12-31T06:27:56)
  - storage:respaldos@torno hung (2026-12-31T06:26:14, 2026-12-31T06:27:56)
  - storage:nas-discos@torno hung (2026-12-31T06:26:14, 2026-12-31T06:27:56)
  - qdevice:torno unreachable (2026-12-31T06:26:23, after 2026-12-31T06:27:53)
  - quorum:torno down (2026-12-31T06:26:23, 2026-12-31T06:27:53)
  - node:torno unreachable (2026-12-31T06:30:15, 2026-12-31T06:31:24)
  - ct:601 unreachable (2026-12-31T06:30:15, 2026-12-31T06:31:24)
  - vm:501 unreachable (2026-12-31T06:30:15, 2026-12-31T06:31:26)
  - storage:respaldos@torno hung (2026-12-31T06:30:15, 2026-12-31T06:31:26)
  - storage:nas-discos@torno hung (2026-12-31T06:30:15, 2026-12-31T06:31:26)
  - qdevice:torno unreachable (2026-12-31T06:30:25, after 2026-12-31T06:31:23)
  - quorum:torno down (2026-12-31T06:30:25, 2026-12-31T06:31:25)
  cause: recorded-no-carrier card:enp2s0@torno unknown
  status: recovered 2026-12-31T06:31:26
  status_of_bundle: ongoing
network.clone-takes-address:
  lead: guest-silenced-by-defect guest:ct:121 2027-01-01T16:39:13
  guests: ct:121
  periods:
  - ct:121 unreachable (2027-01-01T16:39:13, 2027-01-01T16:45:02)
  cause: guest-silenced-by-defect guest:ct:121 stated
  fix:
  - fix 2027-01-01T16:44:47 root@pam
  status: recovered 2027-01-01T16:45:02
  status_of_bundle: ongoing
network.guest-firewall-lacks-port:
  lead: firewall-not-applied node:vh-lab1 2027-01-02T02:16:55
  cause: firewall-not-applied node:vh-lab1 unknown
  status: unknown
  status_of_bundle: unknown
network.guest-on-isolated-bridge:
  lead: guest-reconnected guest:ct:1202 2026-12-31T10:33:08
  guests: ct:1202
  periods:
  - ct:1202 unreachable (2026-12-31T10:33:08, 2026-12-31T10:35:14)
  - ct:1202 unreachable (2026-12-31T10:39:54, 2026-12-31T10:41:31)
  cause: guest-reconnected guest:ct:1202 stated
  trigger:
  - trigger 2026-12-31T10:33:08 root
  - trigger 2026-12-31T10:39:54 root
  status: recovered 2026-12-31T10:41:31
  status_of_bundle: ongoing
network.interface-taken-down:
  lead: outage-of-uplink node:birk 2026-12-30T08:12:54
  guests: ct:420 vm:310 vm:311
  periods:
  - node:birk unreachable (2026-12-30T08:12:54, 2026-12-30T08:14:31)
  - ct:420 unreachable (2026-12-30T08:12:54, 2026-12-30T08:14:31)
  - vm:310 unreachable (2026-12-30T08:12:54, 2026-12-30T08:14:31)
  - storage:backup@birk unreachable (by 2026-12-30T08:13:03, by 2026-12-30T08:14:39)
  - qdevice:birk unreachable (2026-12-30T08:13:04, after 2026-12-30T08:14:35)
  - quorum:birk down (2026-12-30T08:13:04, 2026-12-30T08:14:35)
  - storage:nas@birk unreachable (by 2026-12-30T08:13:14, by 2026-12-30T08:14:39)
  - replication:311-0 failing (2026-12-30T08:14:03, by 2026-12-30T08:16:00)
  cause: outage-of-uplink node:birk unknown
  status: recovered by 2026-12-30T08:14:39
  status_of_bundle: recovered
network.lan-renumbered:
  status: unknown
  status_of_bundle: unknown
network.lan-renumbered-repaired:
  lead: orderly-shutdown node:pve1 2026-12-29T10:08:43
  periods:
  - ct:201 down planned (2026-12-29T10:08:34, 2026-12-29T16:53:53)
  - ct:200 down planned (2026-12-29T10:08:34, 2026-12-29T16:53:48)
  - vm:101 down planned (2026-12-29T10:08:44, 2026-12-29T16:53:42)
  - vm:100 down planned (2026-12-29T10:08:48, 2026-12-29T16:53:38)
  - node:pve1 down planned (2026-12-29T10:09:15, 2026-12-29T16:53:24)
  cause: unknown
  status: no_failure
  status_of_bundle: no_failure
network.member-link-drops-briefly:
  lead: outage-of-uplink node:cedar 2027-01-03T06:56:38
  guests: ct:401 vm:402
  periods:
  - node:cedar unreachable (2027-01-03T06:56:38, 2027-01-03T06:57:01)
  - ct:401 unreachable (2027-01-03T06:56:38, 2027-01-03T06:57:01)
  - vm:402 unreachable (2027-01-03T06:56:38, 2027-01-03T06:57:01)
  - quorum:cedar down (2027-01-03T06:56:43, 2027-01-03T06:57:01)
  - storage:nas@cedar unreachable (by 2027-01-03T06:56:50, by 2027-01-03T06:57:12)
  - storage:backup@cedar unreachable (by 2027-01-03T06:57:00, by 2027-01-03T06:57:12)
  cause: outage-of-uplink node:cedar unknown
  status: recovered 2027-01-03T06:57:01
  status_of_bundle: recovered
network.network-edit-after:
  lead: self-fence node:pmx-a 2026-12-29T01:06:53
  guests: ct:300 ct:301 vm:110 vm:111 vm:112 vm:120 vm:121 vm:122
  periods:
  - node:pmx-b down (detected 2026-12-29T01:05:53, 2026-12-29T01:11:36)
  - ct:301 down (detected 2026-12-29T01:05:53, 2026-12-29T01:12:20)
  - vm:111 down (detected 2026-12-29T01:05:53, 2026-12-29T01:11:31)
  - vm:112 down (detected 2026-12-29T01:05:53, 2026-12-29T01:12:14)
  - node:pmx-c down (detected 2026-12-29T01:05:54, 2026-12-29T01:11:37)
  - vm:121 down (detected 2026-12-29T01:05:54, 2026-12-29T01:12:18)
  - vm:122 down (detected 2026-12-29T01:05:54, 2026-12-29T01:12:21)
  - quorum:pmx-a down (2026-12-29T01:05:59, 2026-12-29T01:08:40)
  - node:pmx-a down (after 2026-12-29T01:06:53, 2026-12-29T01:07:23)
  - ct:300 down (about 2026-12-29T01:06:53, 2026-12-29T01:08:57)
  - vm:110 down (about 2026-12-29T01:06:53, 2026-12-29T01:10:30)
  - vm:120 down (about 2026-12-29T01:06:53, 2026-12-29T01:08:51)
  cause: boot-without-shutdown node:pmx-b stated
  status: recovered 2026-12-29T01:12:21
  status_of_bundle: recovered
network.network-edit-during:
  lead: guests-without-network card:vmbr1@pmx-a 2026-12-29T01:44:53
  guests: ct:300 vm:110 vm:120
  periods:
  - ct:300 down (2026-12-29T01:44:57, ongoing)
  - vm:110 unreachable (unknown, ongoing)
  - vm:120 unreachable (unknown, ongoing)
  cause: guests-without-network card:vmbr1@pmx-a stated
  status: ongoing
  status_of_bundle: ongoing
network.networking-disabled:
  lead: booted-without-network node:banksia 2026-12-30T08:42:57
  guests: ct:251 ct:252 vm:141 vm:142 vm:143
  periods:
  - vm:142 down planned (2026-12-30T08:42:33, 2026-12-30T08:43:09)
  - vm:143 down planned (2026-12-30T08:42:33, 2026-12-30T08:43:09)
  - vm:141 down planned (2026-12-30T08:42:33, 2026-12-30T08:43:09)
  - ct:252 down planned (2026-12-30T08:42:34, 2026-12-30T08:43:09)
  - ct:251 down planned (2026-12-30T08:42:34, 2026-12-30T08:43:09)
  - node:banksia down planned (2026-12-30T08:42:42, 2026-12-30T08:42:57)
  - storage:nas@banksia unreachable (2026-12-30T08:42:57, after 2026-12-30T08:44:53)
  - storage:backup@banksia unreachable (2026-12-30T08:42:57, after 2026-12-30T08:44:53)
  - node:banksia unreachable (2026-12-30T08:42:57, 2026-12-30T08:44:53)
  - ct:251 down (2026-12-30T08:43:09, 2026-12-30T08:45:11)
  - ct:252 down (2026-12-30T08:43:09, 2026-12-30T08:45:11)
  - vm:141 down (2026-12-30T08:43:09, 2026-12-30T08:44:57)
  - vm:142 down (2026-12-30T08:43:09, 2026-12-30T08:45:02)
  - vm:143 down (2026-12-30T08:43:09, 2026-12-30T08:45:05)
  cause: booted-without-network node:banksia stated
  fix:
  - fix 2026-12-30T08:44:53
  status: recovered 2026-12-30T08:45:11
  status_of_bundle: recovered
network.networking-disabled-with-clients:
  lead: booted-without-network node:larch 2027-01-02T02:10:25
  guests: ct:250 ct:251 ct:259 vm:140 vm:141 vm:142
  periods:
  - ct:259 down planned (2027-01-02T02:07:41, 2027-01-02T02:11:05)
  - ct:251 down planned (2027-01-02T02:07:47, 2027-01-02T02:11:05)
  - ct:250 down planned (2027-01-02T02:08:01, 2027-01-02T02:11:05)
  - vm:142 down planned (2027-01-02T02:08:05, 2027-01-02T02:11:05)
  - vm:141 down planned (2027-01-02T02:08:09, 2027-01-02T02:11:05)
  - vm:140 down planned (2027-01-02T02:08:14, 2027-01-02T02:11:05)
  - node:larch down planned (2027-01-02T02:08:24, 2027-01-02T02:10:25)
  - storage:qnap-dump@larch unreachable (2027-01-02T02:10:25, after 2027-01-02T02:12:39)
  - storage:qnap@larch unreachable (2027-01-02T02:10:25, after 2027-01-02T02:12:39)
  - node:larch unreachable (2027-01-02T02:10:25, 2027-01-02T02:12:39)
  - ct:250 down (2027-01-02T02:11:05, 2027-01-02T02:13:00)
  - ct:251 down (2027-01-02T02:11:05, 2027-01-02T02:13:07)
  - ct:259 down (2027-01-02T02:11:05, 2027-01-02T02:15:00)
  - vm:140 down (2027-01-02T02:11:05, 2027-01-02T02:12:50)
  - vm:141 down (2027-01-02T02:11:05, 2027-01-02T02:12:55)
  - vm:142 down (2027-01-02T02:11:05, 2027-01-02T02:12:59)
  cause: booted-without-network node:larch stated
  fix:
  - fix 2027-01-02T02:12:39
  status: recovered 2027-01-02T02:15:00
  status_of_bundle: recovered
network.networking-restarted:
  lead: guest-ports-left-bridge card:vmbr0@hv1 2026-12-30T00:22:56
  guests: ct:200 ct:201 vm:100 vm:101 vm:102
  periods:
  - node:hv1 unreachable (2026-12-30T00:22:56, 2026-12-30T00:23:12)
  - ct:200 unreachable (2026-12-30T00:22:56, 2026-12-30T00:24:24)
  - ct:201 unreachable (2026-12-30T00:22:56, 2026-12-30T00:24:33)
  - vm:100 unreachable (2026-12-30T00:22:56, 2026-12-30T00:24:10)
  - vm:101 unreachable (2026-12-30T00:22:56, 2026-12-30T00:24:15)
  - vm:102 unreachable (2026-12-30T00:22:56, 2026-12-30T00:24:18)
  - storage:backup@hv1 unreachable (by 2026-12-30T00:23:02, by 2026-12-30T00:23:32)
  - storage:nas@hv1 unreachable (by 2026-12-30T00:23:02, by 2026-12-30T00:23:32)
  - vm:100 down (2026-12-30T00:24:10, 2026-12-30T00:24:11)
  - vm:101 down (2026-12-30T00:24:15, 2026-12-30T00:24:17)
  - vm:102 down (2026-12-30T00:24:18, 2026-12-30T00:24:20)
  - ct:200 down (2026-12-30T00:24:24, 2026-12-30T00:24:25)
  - ct:201 down (2026-12-30T00:24:33, 2026-12-30T00:24:34)
  cause: guest-ports-left-bridge card:vmbr0@hv1 stated
  trigger:
  - trigger 2026-12-30T00:22:55 root
  status: recovered 2026-12-30T00:24:34
  status_of_bundle: recovered
network.networking-restarted-silently:
  status: unknown
  status_of_bundle: unknown
network.new-router:
  lead: no-route-out node:pve1
  guests: ct:200 ct:201 ct:202
  periods:
  - ct:200 unreachable (unknown, ongoing)
  - ct:201 unreachable (unknown, ongoing)
  - ct:202 unreachable (unknown, ongoing)
  cause: no-route-out node:pve1 stated
  status: ongoing
  status_of_bundle: ongoing
network.nftables-without-web-port:
  lead: web-clients-blocked node:pve1
  periods:
  - web:pve1 failing (by 2026-12-28T13:23:07, ongoing)
  cause: web-clients-blocked node:pve1 stated
  status: ongoing
  status_of_bundle: ongoing
network.nic-disconnected:
  lead: guest-reconnected guest:vm:141 2027-01-02T01:57:33
  guests: vm:141
  periods:
  - vm:141 unreachable (2027-01-02T01:57:33, 2027-01-02T02:03:17)
  - vm:141 down (2027-01-02T02:03:17, 2027-01-02T02:03:55)
  cause: guest-reconnected guest:vm:141 stated
  trigger:
  - trigger 2027-01-02T01:57:33 root@pam
  fix:
  - fix 2027-01-02T02:03:32 root@pam
  status: recovered 2027-01-02T02:03:55
  status_of_bundle: ongoing
network.nic-renamed:
  lead: bridge-without-port card:vmbr0@pve 2026-12-22T20:58:01
  guests: ct:200 ct:201 vm:100 vm:101 vm:102
  periods:
  - ct:201 down planned (2026-12-22T20:56:51, 2026-12-22T20:59:28)
  - ct:200 down planned (2026-12-22T20:56:55, 2026-12-22T20:59:18)
  - vm:102 down planned (2026-12-22T20:57:00, 2026-12-22T20:58:49)
  - vm:101 down planned (2026-12-22T20:57:08, 2026-12-22T20:58:29)
  - vm:100 down planned (2026-12-22T20:57:26, 2026-12-22T20:58:10)
  - node:pve down planned (2026-12-22T20:57:34, 2026-12-22T20:57:58)
  - storage:nas@pve unreachable (2026-12-22T20:58:01, by 2026-12-22T22:20:48)
  - node:pve unreachable (2026-12-22T20:58:01, 2026-12-22T22:19:31)
  - vm:100 unreachable (2026-12-22T20:58:10, ongoing)
  - vm:101 unreachable (2026-12-22T20:58:29, ongoing)
  - vm:102 unreachable (2026-12-22T20:58:49, ongoing)
  - ct:200 unreachable (2026-12-22T20:59:18, ongoing)
  - ct:201 unreachable (2026-12-22T20:59:28, ongoing)
  cause: bridge-without-port card:vmbr0@pve stated
  status: ongoing
  status_of_bundle: ongoing
network.switch-drops-vlan:
  status: unknown
  status_of_bundle: unknown
network.switch-reboots:
  lead: outage-of-uplink node:hv1 2026-12-30T00:14:53
  guests: ct:200 ct:201 vm:100 vm:101
  periods:
  - node:hv1 unreachable (2026-12-30T00:14:53, 2026-12-30T00:16:18)
  - ct:200 unreachable (2026-12-30T00:14:53, 2026-12-30T00:16:18)
  - vm:100 unreachable (2026-12-30T00:14:53, 2026-12-30T00:16:18)
  - node:hv2 unreachable (2026-12-30T00:14:53, 2026-12-30T00:16:19)
  - ct:201 unreachable (2026-12-30T00:14:53, 2026-12-30T00:16:19)
  - vm:101 unreachable (2026-12-30T00:14:53, 2026-12-30T00:16:19)
  - storage:backup@hv2 unreachable (by 2026-12-30T00:14:54, by 2026-12-30T00:16:45)
  - storage:nas@hv2 unreachable (by 2026-12-30T00:14:56, by 2026-12-30T00:16:45)
  - qdevice:hv2 unreachable (2026-12-30T00:15:01, after 2026-12-30T00:16:23)
  - quorum:hv2 down (2026-12-30T00:15:01, 2026-12-30T00:16:21)
  - qdevice:hv1 unreachable (2026-12-30T00:15:08, after 2026-12-30T00:16:14)
  - quorum:hv1 down (2026-12-30T00:15:08, 2026-12-30T00:16:16)
  - storage:backup@hv1 unreachable (by 2026-12-30T00:15:11, by 2026-12-30T00:16:46)
  - storage:nas@hv1 unreachable (by 2026-12-30T00:15:13, by 2026-12-30T00:16:45)
  cause: outage-of-uplink node:hv1 unknown
  status: recovered by 2026-12-30T00:16:46
  status_of_bundle: recovered
network.switch-recovers-after-restart:
  lead: outage-of-uplink node:tern 2026-12-31T20:16:24
  guests: ct:601 ct:603 vm:501
  periods:
  - node:tern unreachable (2026-12-31T20:16:24, 2026-12-31T20:25:48)
  - ct:601 unreachable (2026-12-31T20:16:24, 2026-12-31T20:25:48)
  - ct:603 unreachable (2026-12-31T20:16:24, 2026-12-31T20:25:48)
  - vm:501 unreachable (2026-12-31T20:16:24, 2026-12-31T20:25:48)
  - quorum:tern down (2026-12-31T20:16:29, 2026-12-31T20:25:48)
  - quorum:puffin down (2026-12-31T20:16:29, 2026-12-31T20:25:48)
  - storage:offsite@tern unreachable (by 2026-12-31T20:16:42, by 2026-12-31T20:25:55)
  - storage:tank-nfs@tern unreachable (by 2026-12-31T20:16:52, by 2026-12-31T20:25:55)
  cause: outage-of-uplink node:tern unknown
  status: recovered 2026-12-31T20:25:48
  status_of_bundle: ongoing
network.tag-on-portless-bridge:
  lead: guest-start-failed guest:vm:305 2027-01-01T16:38:12
  guests: vm:305
  periods:
  - vm:305 down (2027-01-01T16:37:14, 2027-01-01T16:44:18)
  cause: guest-start-failed guest:vm:305 stated
  trigger:
  - trigger 2027-01-01T16:37:23 root@pam
  fix:
  - fix 2027-01-01T16:44:01 root@pam
  status: recovered 2027-01-01T16:44:18
  status_of_bundle: recovered
network.vpn-route:
  lead: no-route-out node:pve1
  cause: no-route-out node:pve1 unknown
  status: ongoing
  status_of_bundle: ongoing
network.vpn-route-covers-lan:
  lead: outage-of-uplink node:banksia 2026-12-30T09:24:15
  guests: vm:141
  periods:
  - node:banksia unreachable (by 2026-12-30T09:24:15, by 2026-12-30T09:26:07)
  - web:banksia unreachable (by 2026-12-30T09:24:15, by 2026-12-30T09:26:07)
  - storage:nas@banksia unreachable (by 2026-12-30T09:24:31, by 2026-12-30T09:26:13)
  - vm:141 hung (by 2026-12-30T09:24:31, by 2026-12-30T09:26:13)
  - storage:backup@banksia unreachable (by 2026-12-30T09:24:41, by 2026-12-30T09:26:13)
  cause: outage-of-uplink node:banksia unknown
  trigger:
  - trigger 2026-12-30T09:24:13 tegan
  status: recovered 2026-12-30T09:26:13
  status_of_bundle: recovered
network.wrong-bridge-port-corrected:
  lead: bridge-without-port card:vmbr0@pve1 2026-12-28T20:06:33
  guests: ct:200 ct:201 ct:202 vm:100 vm:101 vm:102
  periods:
  - ct:202 down planned (2026-12-28T20:06:03, 2026-12-28T20:07:02)
  - ct:201 down planned (2026-12-28T20:06:06, 2026-12-28T20:06:59)
  - ct:200 down planned (2026-12-28T20:06:08, 2026-12-28T20:06:56)
  - vm:102 down planned (2026-12-28T20:06:11, 2026-12-28T20:06:50)
  - vm:101 down planned (2026-12-28T20:06:14, 2026-12-28T20:06:46)
  - vm:100 down planned (2026-12-28T20:06:17, 2026-12-28T20:06:42)
  - node:pve1 unreachable (2026-12-28T20:06:33, by 2026-12-28T20:08:44)
  - vm:100 unreachable (2026-12-28T20:06:42, 2026-12-28T20:08:00)
  - vm:101 unreachable (2026-12-28T20:06:46, 2026-12-28T20:08:05)
  - vm:102 unreachable (2026-12-28T20:06:50, 2026-12-28T20:08:13)
  - ct:200 unreachable (2026-12-28T20:06:56, 2026-12-28T20:08:19)
  - ct:201 unreachable (2026-12-28T20:06:59, 2026-12-28T20:08:25)
  - ct:202 unreachable (2026-12-28T20:07:02, 2026-12-28T20:08:31)
  - vm:100 down (2026-12-28T20:08:00, 2026-12-28T20:08:03)
  - vm:101 down (2026-12-28T20:08:05, 2026-12-28T20:08:09)
  - vm:102 down (2026-12-28T20:08:13, 2026-12-28T20:08:16)
  - ct:200 down (2026-12-28T20:08:19, 2026-12-28T20:08:23)
  - ct:201 down (2026-12-28T20:08:25, 2026-12-28T20:08:29)
  - ct:202 down (2026-12-28T20:08:31, 2026-12-28T20:08:35)
  cause: bridge-without-port card:vmbr0@pve1 stated
  fix:
  - likely_fix 2026-12-28T20:07:44
  status: recovered by 2026-12-28T20:08:44
  status_of_bundle: recovered
network.wrong-bridge-port-reset:
  lead: bridge-without-port card:vmbr0@prox01 2026-12-30T23:24:39
  guests: ct:410 ct:430 vm:310
  periods:
  - node:prox01 unreachable (2026-12-30T23:24:39, after 2026-12-30T23:30:13)
  - ct:410 unreachable (2026-12-30T23:24:39, 2026-12-30T23:30:13)
  - vm:310 unreachable (2026-12-30T23:24:39, 2026-12-30T23:30:13)
  - storage:vmstore@prox01 unreachable (by 2026-12-30T23:24:54, by 2026-12-30T23:33:17)
  - replication:410-0 failing (2026-12-30T23:25:05, by 2026-12-30T23:35:00)
  - replication:430-0 failing (2026-12-30T23:27:16, by 2026-12-30T23:35:01)
  - node:prox01 down (after 2026-12-30T23:30:13, by 2026-12-30T23:31:08)
  - ct:410 down (about 2026-12-30T23:30:13, 2026-12-30T23:33:17)
  - vm:310 down (about 2026-12-30T23:30:13, 2026-12-30T23:33:17)
  - node:prox01 unreachable (by 2026-12-30T23:31:08, by 2026-12-30T23:33:17)
  cause: bridge-without-port card:vmbr0@prox01 stated
  trigger:
  - trigger 2026-12-30T23:24:30 marek
  fix:
  - likely_fix 2026-12-30T23:33:12 root
  status: recovered 2026-12-30T23:33:17
  status_of_bundle: ongoing
network.wrong-vlan-tag:
  lead: guest-silent-between-changes guest:ct:121 2027-01-01T16:14:00
  guests: ct:121
  periods:
  - ct:121 unreachable (2027-01-01T16:14:00, 2027-01-01T16:17:35)
  - ct:121 down (2027-01-01T16:17:35, 2027-01-01T16:17:41)
  - ct:121 unreachable (2027-01-01T16:17:41, 2027-01-01T16:20:20)
  cause: guest-silent-between-changes guest:ct:121 stated
  trigger:
  - trigger 2027-01-01T16:13:57 root@pam
  fix:
  - likely_fix 2027-01-01T16:20:16 root@pam
  status: recovered 2027-01-01T16:20:20
  status_of_bundle: ongoing
nodes.clock-lost-in-power-cut:
  lead: boot-without-shutdown node:quarry 2026-12-25T10:10:01
  guests: ct:240 ct:250 vm:110 vm:120 vm:130
  periods:
  - node:quarry down (after 2026-12-25T10:10:01, 2026-12-25T10:17:59)
  - ct:240 down (after 2026-12-25T10:10:01, 2026-12-25T10:18:59)
  - ct:250 down (after 2026-12-25T10:10:01, 2026-12-25T10:19:43)
  - vm:110 down (after 2026-12-25T10:10:01, 2026-12-25T10:18:05)
  - vm:120 down (after 2026-12-25T10:10:01, 2026-12-25T10:18:09)
  - vm:130 down (after 2026-12-25T10:10:01, 2026-12-25T10:18:13)
  cause: boot-without-shutdown node:quarry unknown
  status: recovered 2026-12-25T10:19:43
  status_of_bundle: recovered
nodes.crash-after-unlogged-migration:
  lead: boot-without-shutdown node:px2 2027-01-02T16:26:54
  guests: ct:602 ct:606 vm:601 vm:603 vm:607
  periods:
  - node:px2 down (after 2027-01-02T16:26:54, 2027-01-02T16:27:58)
  - ct:602 down (about 2027-01-02T16:26:54, 2027-01-02T16:28:42)
  - ct:606 down (about 2027-01-02T16:26:54, 2027-01-02T16:28:49)
  - vm:601 down (about 2027-01-02T16:26:54, 2027-01-02T16:28:35)
  - vm:603 down (about 2027-01-02T16:26:54, 2027-01-02T16:28:43)
  - vm:607 down (about 2027-01-02T16:26:54, 2027-01-02T16:28:50)
  - quorum:px1 down (2027-01-02T16:27:08, 2027-01-02T16:28:10)
  cause: boot-without-shutdown node:px2 unknown
  status: recovered by 2027-01-02T16:29:16
  status_of_bundle: recovered
nodes.emergency-mode:
  lead: emergency-mode node:kauri 2026-12-17T10:32:49
  guests: ct:120 ct:121 ct:122 vm:110 vm:111
  periods:
  - vm:110 down planned (2026-12-17T10:30:16, 2026-12-17T10:32:49)
  - vm:111 down planned (2026-12-17T10:30:16, 2026-12-17T10:32:49)
  - ct:122 down planned (2026-12-17T10:30:20, 2026-12-17T10:32:49)
  - ct:121 down planned (2026-12-17T10:30:23, 2026-12-17T10:32:49)
  - ct:120 down planned (2026-12-17T10:30:26, 2026-12-17T10:32:49)
  - node:kauri down planned (2026-12-17T10:30:41, 2026-12-17T10:31:10)
  - node:kauri down (2026-12-17T10:32:49, 2026-12-17T18:17:34)
  - ct:120 down (2026-12-17T10:32:49, 2026-12-17T18:17:56)
  - ct:121 down (2026-12-17T10:32:49, 2026-12-17T18:18:03)
  - ct:122 down (2026-12-17T10:32:49, 2026-12-17T19:11:34)
  - vm:110 down (2026-12-17T10:32:49, 2026-12-17T18:17:48)
  - vm:111 down (2026-12-17T10:32:49, 2026-12-17T18:17:51)
  cause: emergency-mode node:kauri stated
  status: recovered 2026-12-17T19:11:34
  status_of_bundle: ongoing
nodes.emergency-mode-during:
  lead: emergency-mode node:kauri 2026-12-17T10:32:49
  guests: ct:120 ct:121 ct:122 vm:110 vm:111
  periods:
  - vm:110 down planned (2026-12-17T10:30:16, 2026-12-17T10:32:49)
  - vm:111 down planned (2026-12-17T10:30:16, 2026-12-17T10:32:49)
  - ct:122 down planned (2026-12-17T10:30:20, 2026-12-17T10:32:49)
  - ct:121 down planned (2026-12-17T10:30:23, 2026-12-17T10:32:49)
  - ct:120 down planned (2026-12-17T10:30:26, 2026-12-17T10:32:49)
  - node:kauri down planned (2026-12-17T10:30:41, 2026-12-17T10:31:08)
  - node:kauri down (2026-12-17T10:32:49, ongoing)
  - web:kauri failing (by 2026-12-17T10:32:49, ongoing)
  - ct:120 down (2026-12-17T10:32:49, ongoing)
  - ct:121 down (2026-12-17T10:32:49, ongoing)
  - ct:122 down (2026-12-17T10:32:49, ongoing)
  - vm:110 down (2026-12-17T10:32:49, ongoing)
  - vm:111 down (2026-12-17T10:32:49, ongoing)
  cause: emergency-mode node:kauri stated
  trigger:
  - trigger 2026-12-17T08:48:45 root
  status: ongoing
  status_of_bundle: ongoing
nodes.member-loses-power:
  lead: boot-without-shutdown node:pve3 2027-01-03T06:43:13
  guests: ct:102 vm:101
  periods:
  - node:pve3 down (detected 2027-01-03T06:43:13, 2027-01-03T06:46:15)
  - ct:102 down (detected 2027-01-03T06:43:13, 2027-01-03T06:51:40)
  - vm:101 down (detected 2027-01-03T06:43:13, 2027-01-03T06:45:27)
  cause: boot-without-shutdown node:pve3 unknown
  status: recovered 2027-01-03T06:51:40
  status_of_bundle: recovered
nodes.member-panics:
  lead: boot-without-shutdown node:pve3 2027-01-03T06:42:20
  guests: ct:102 vm:101
  periods:
  - node:pve3 down (detected 2027-01-03T06:42:20, 2027-01-03T06:43:36)
  - ct:102 down (detected 2027-01-03T06:42:20, 2027-01-03T06:46:55)
  - vm:101 down (detected 2027-01-03T06:42:20, 2027-01-03T06:44:35)
  cause: boot-without-shutdown node:pve3 unknown
  status: recovered 2027-01-03T06:46:55
  status_of_bundle: recovered
nodes.nas-boots-after-node:
  lead: boot-without-shutdown node:kauri 2027-01-01T06:09:28
  guests: ct:241 ct:244 vm:132 vm:134 vm:137 vm:916
  periods:
  - node:kauri down (after 2027-01-01T06:09:28, 2027-01-01T06:13:08)
  - ct:241 down (after 2027-01-01T06:09:28, 2027-01-01T06:13:28)
  - ct:244 down (after 2027-01-01T06:09:28, 2027-01-01T06:13:31)
  - vm:132 down (after 2027-01-01T06:09:28, ongoing)
  - vm:134 down (after 2027-01-01T06:09:28, 2027-01-01T06:13:20)
  - vm:137 down (after 2027-01-01T06:09:28, 2027-01-01T06:13:25)
  - storage:asustor-vm@kauri unreachable (by 2027-01-01T06:13:18, by 2027-01-01T06:15:09)
  - storage:asustor-dump@kauri unreachable (by 2027-01-01T06:13:33, by 2027-01-01T06:15:15)
  cause: boot-without-shutdown node:kauri unknown
  status: ongoing
  status_of_bundle: ongoing
nodes.nas-boots-after-node-with-clients:
  lead: boot-without-shutdown node:vh-lab1 2027-01-02T02:12:16
  guests: ct:3101 ct:3102 vm:3001 vm:3002 vm:3003
  periods:
  - node:vh-lab1 down (after 2027-01-02T02:12:16, 2027-01-02T02:16:24)
  - ct:3101 down (after 2027-01-02T02:12:16, 2027-01-02T02:17:29)
  - ct:3102 down (after 2027-01-02T02:12:16, 2027-01-02T02:18:27)
  - vm:3001 down (after 2027-01-02T02:12:16, 2027-01-02T02:17:12)
  - vm:3002 down (after 2027-01-02T02:12:16, ongoing)
  - vm:3003 down (after 2027-01-02T02:12:16, 2027-01-02T02:17:27)
  - storage:truenas@vh-lab1 unreachable (by 2027-01-02T02:16:49, by 2027-01-02T02:19:37)
  - storage:dumps@vh-lab1 unreachable (by 2027-01-02T02:16:54, by 2027-01-02T02:19:32)
  cause: boot-without-shutdown node:vh-lab1 unknown
  status: ongoing
  status_of_bundle: ongoing
nodes.node-freezes:
  lead: boot-without-shutdown node:quarry 2026-12-26T06:17:40
  guests: ct:240 ct:250 vm:110 vm:120 vm:130 vm:900
  periods:
  - node:quarry down (after 2026-12-26T06:17:40, 2026-12-26T09:20:48)
  - ct:240 down (after 2026-12-26T06:17:40, 2026-12-26T09:21:47)
  - ct:250 down (after 2026-12-26T06:17:40, 2026-12-26T09:22:31)
  - vm:110 down (after 2026-12-26T06:17:40, 2026-12-26T09:20:52)
  - vm:120 down (after 2026-12-26T06:17:40, 2026-12-26T09:20:56)
  - vm:130 down (after 2026-12-26T06:17:40, 2026-12-26T09:21:00)
  - node:quarry down (after 2026-12-26T10:17:01, 2026-12-26T11:10:50)
  - ct:240 down (after 2026-12-26T10:17:01, 2026-12-26T11:11:49)
  - ct:250 down (after 2026-12-26T10:17:01, 2026-12-26T11:12:33)
  - vm:110 down (after 2026-12-26T10:17:01, 2026-12-26T11:10:54)
  - vm:120 down (after 2026-12-26T10:17:01, 2026-12-26T11:10:58)
  - vm:130 down (after 2026-12-26T10:17:01, 2026-12-26T11:11:02)
  cause: boot-without-shutdown node:quarry unknown
  status: recovered 2026-12-26T11:12:33
  status_of_bundle: ongoing
nodes.node-renamed:
  lead: guests-missed-after-rename node:banyan 2026-12-31T11:02:42
  guests: ct:1201 ct:1202 vm:1101 vm:1102 vm:1103
  periods:
  - ct:1202 down planned (2026-12-31T11:02:04, 2026-12-31T11:02:42)
  - ct:1201 down planned (2026-12-31T11:02:09, 2026-12-31T11:02:42)
  - vm:1103 down planned (2026-12-31T11:02:11, 2026-12-31T11:02:42)
  - vm:1102 down planned (2026-12-31T11:02:14, 2026-12-31T11:02:42)
  - vm:1101 down planned (2026-12-31T11:02:17, 2026-12-31T11:02:42)
  - node:banyan down planned (2026-12-31T11:02:25, 2026-12-31T11:02:42)
  - ct:1201 down (2026-12-31T11:02:42, 2026-12-31T11:12:48)
  - ct:1202 down (2026-12-31T11:02:42, 2026-12-31T11:12:53)
  - vm:1101 down (2026-12-31T11:02:42, 2026-12-31T11:12:37)
  - vm:1102 down (2026-12-31T11:02:42, 2026-12-31T11:12:41)
  - vm:1103 down (2026-12-31T11:02:42, 2026-12-31T11:12:45)
  - node:banyan down (2026-12-31T11:10:34, 2026-12-31T11:12:29)
  cause: guests-missed-after-rename node:banyan stated
  fix:
  - fix 2026-12-31T11:12:29
  status: recovered 2026-12-31T11:12:53
  status_of_bundle: ongoing
nodes.power-cut:
  lead: boot-without-shutdown node:pve1 2026-12-28T10:12:02
  guests: ct:200 ct:201 ct:202 vm:100 vm:101 vm:102
  periods:
  - node:pve1 down (after 2026-12-28T10:12:02, 2026-12-28T10:14:53)
  - ct:200 down (after 2026-12-28T10:12:02, 2026-12-28T10:15:22)
  - ct:201 down (after 2026-12-28T10:12:02, 2026-12-28T10:15:25)
  - ct:202 down (after 2026-12-28T10:12:02, 2026-12-28T10:15:28)
  - vm:100 down (after 2026-12-28T10:12:02, 2026-12-28T10:15:08)
  - vm:101 down (after 2026-12-28T10:12:02, 2026-12-28T10:15:13)
  - vm:102 down (after 2026-12-28T10:12:02, 2026-12-28T10:15:16)
  cause: boot-without-shutdown node:pve1 unknown
  status: recovered 2026-12-28T10:15:28
  status_of_bundle: recovered
nodes.power-cut-resets-clock:
  lead: boot-without-shutdown node:atlas 2026-12-22T02:43:16
  periods:
  - node:atlas down (after 2026-12-22T02:43:16, 2026-12-22T03:08:18)
  cause: boot-without-shutdown node:atlas unknown
  status: recovered 2026-12-22T03:08:18
  status_of_bundle: recovered
nodes.rack-loses-power:
  lead: boot-without-shutdown node:blr-n2 2027-01-01T06:17:28
  guests: ct:3030 ct:3050 vm:2010 vm:2020 vm:2040
  periods:
  - node:blr-n2 down (after 2027-01-01T06:17:28, 2027-01-01T06:18:52)
  - ct:3050 down (after 2027-01-01T06:17:28, 2027-01-01T06:19:11)
  - vm:2020 down (after 2027-01-01T06:17:28, 2027-01-01T06:21:03)
  - node:blr-n1 down (after 2027-01-01T06:17:28, 2027-01-01T06:18:51)
  - vm:2010 down (after 2027-01-01T06:17:28, 2027-01-01T06:24:42)
  - node:blr-n3 down (after 2027-01-01T06:17:39, 2027-01-01T06:18:52)
  - ct:3030 down (after 2027-01-01T06:17:39, 2027-01-01T06:21:04)
  - vm:2040 down (after 2027-01-01T06:17:39, 2027-01-01T06:19:09)
  - storage:ontap-bak@blr-n1 unreachable (by 2027-01-01T06:19:13, by 2027-01-01T06:23:27)
  - storage:ontap-bak@blr-n2 unreachable (by 2027-01-01T06:19:15, by 2027-01-01T06:23:27)
  - storage:ontap-img@blr-n3 unreachable (by 2027-01-01T06:19:15, by 2027-01-01T06:23:28)
  - storage:ontap-img@blr-n1 unreachable (by 2027-01-01T06:19:17, by 2027-01-01T06:23:23)
  - storage:ontap-img@blr-n2 unreachable (by 2027-01-01T06:19:18, by 2027-01-01T06:23:24)
  - storage:ontap-bak@blr-n3 unreachable (by 2027-01-01T06:19:18, by 2027-01-01T06:23:25)
  cause: boot-without-shutdown node:blr-n2 weighed
  status: recovered 2027-01-01T06:24:42
  status_of_bundle: recovered
nodes.reset-damages-root-disk:
  lead: boot-without-shutdown node:vh-lab1 2027-01-02T01:21:14
  guests: ct:3101 ct:3102 vm:3001 vm:3002 vm:3003
  periods:
  - node:vh-lab1 down (after 2027-01-02T01:21:14, 2027-01-02T01:21:41)
  - ct:3101 down (after 2027-01-02T01:21:14, 2027-01-02T01:27:15)
  - ct:3102 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:56)
  - vm:3001 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:19)
  - vm:3002 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:26)
  - vm:3003 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:37)
  cause: boot-without-shutdown node:vh-lab1 unknown
  status: recovered 2027-01-02T01:27:15
  status_of_bundle: recovered
nodes.ups-self-test-shuts-down:
  lead: shutdown-after-power-failure node:kauri 2027-01-01T06:25:15
  periods:
  - ct:248 down planned (2027-01-01T06:25:19, 2027-01-01T06:29:52)
  - ct:244 down planned (2027-01-01T06:25:23, 2027-01-01T06:28:20)
  - ct:241 down planned (2027-01-01T06:25:27, 2027-01-01T06:27:54)
  - vm:137 down planned (2027-01-01T06:25:30, 2027-01-01T06:27:52)
  - vm:134 down planned (2027-01-01T06:25:33, 2027-01-01T06:27:41)
  - vm:132 down planned (2027-01-01T06:25:36, 2027-01-01T06:27:33)
  - node:kauri down planned (2027-01-01T06:25:45, 2027-01-01T06:27:01)
  cause: shutdown-after-power-failure node:kauri unknown
  status: recovered 2027-01-01T06:29:52
  status_of_bundle: ongoing
replication.both-copies-run:
  lead: running-on-two-nodes guest:vm:704 2027-01-01T06:31:18
  guests: ct:752 ct:755 vm:704
  periods:
  - node:garza unreachable (2027-01-01T06:29:27, 2027-01-01T06:32:21)
  - ct:755 unreachable (2027-01-01T06:29:27, 2027-01-01T06:32:21)
  - vm:704 unreachable (2027-01-01T06:29:27, 2027-01-01T06:31:18)
  - qdevice:garza unreachable (2027-01-01T06:29:36, after 2027-01-01T06:32:26)
  - quorum:garza down (2027-01-01T06:29:36, 2027-01-01T06:32:27)
  - storage:cabina@garza unreachable (by 2027-01-01T06:29:46, by 2027-01-01T06:32:46)
  - storage:copias@garza unreachable (by 2027-01-01T06:29:56, by 2027-01-01T06:32:49)
  - replication:752-0 failing (2027-01-01T06:30:05, after 2027-01-01T06:30:05)
  - replication:704-0 failing (2027-01-01T06:32:04, after 2027-01-01T06:32:04)
  cause: running-on-two-nodes guest:vm:704 unknown
  status: recovered by 2027-01-01T06:39:52
  status_of_bundle: unknown
replication.both-copies-run-collected:
  lead: running-on-two-nodes guest:vm:704 2027-01-01T06:31:18
  guests: ct:752 ct:755 vm:704
  periods:
  - node:garza unreachable (2027-01-01T06:29:27, 2027-01-01T06:32:21)
  - ct:755 unreachable (2027-01-01T06:29:27, 2027-01-01T06:32:21)
  - vm:704 unreachable (2027-01-01T06:29:27, 2027-01-01T06:31:18)
  - qdevice:garza unreachable (2027-01-01T06:29:36, after 2027-01-01T06:32:26)
  - quorum:garza down (2027-01-01T06:29:36, 2027-01-01T06:32:27)
  - storage:cabina@garza unreachable (by 2027-01-01T06:29:46, by 2027-01-01T06:32:32)
  - storage:copias@garza unreachable (by 2027-01-01T06:29:56, by 2027-01-01T06:32:32)
  - replication:752-0 failing (2027-01-01T06:30:05, by 2027-01-01T06:38:31)
  - replication:704-0 failing (2027-01-01T06:32:04, by 2027-01-01T06:38:31)
  cause: running-on-two-nodes guest:vm:704 unknown
  status: recovered by 2027-01-01T06:39:52
  status_of_bundle: recovered
replication.both-copies-run-with-clients:
  lead: running-on-two-nodes guest:vm:410 2027-01-02T01:55:55
  guests: ct:420 vm:410
  periods:
  - node:mill1 unreachable (2027-01-02T01:51:27, 2027-01-02T01:57:45)
  - ct:420 unreachable (2027-01-02T01:51:27, 2027-01-02T01:57:45)
  - vm:410 unreachable (2027-01-02T01:51:27, 2027-01-02T01:55:55)
  - qdevice:mill1 unreachable (2027-01-02T01:51:34, after 2027-01-02T01:57:44)
  - quorum:mill1 down (2027-01-02T01:51:34, 2027-01-02T01:57:45)
  - storage:nfs-vm@mill1 unreachable (by 2027-01-02T01:51:39, by 2027-01-02T01:58:09)
  - storage:nfs-bak@mill1 unreachable (by 2027-01-02T01:51:44, by 2027-01-02T01:58:04)
  - replication:410-0 failing (2027-01-02T01:56:06, after 2027-01-02T01:56:06)
  cause: running-on-two-nodes guest:vm:410 unknown
  status: recovered by 2027-01-02T01:59:20
  status_of_bundle: unknown
replication.failover-with-disabled-job:
  lead: boot-without-shutdown node:kai2 2027-01-03T07:07:08
  guests: ct:2101 vm:2100 vm:2102
  periods:
  - node:kai2 down (after 2027-01-03T07:07:08, 2027-01-03T07:10:59)
  - ct:2101 down (about 2027-01-03T07:07:08, 2027-01-03T07:10:23)
  - vm:2102 down (about 2027-01-03T07:07:08, 2027-01-03T07:10:22)
  - replication:2100-0 failing (2027-01-03T07:07:12, by 2027-01-03T07:12:21)
  cause: boot-without-shutdown node:kai2 unknown
  status: recovered by 2027-01-03T07:11:14
  status_of_bundle: recovered
replication.guests-run-twice:
  lead: running-on-two-nodes guest:ct:160 2026-12-30T23:08:11
  guests: ct:160 vm:150
  periods:
  - node:nuc unreachable (2026-12-30T23:04:09, 2026-12-30T23:10:49)
  - ct:160 unreachable (2026-12-30T23:04:09, 2026-12-30T23:08:11)
  - vm:150 unreachable (2026-12-30T23:04:09, 2026-12-30T23:09:46)
  - quorum:torre down (2026-12-30T23:04:14, 2026-12-30T23:08:01)
  - quorum:nuc down (2026-12-30T23:04:14, 2026-12-30T23:10:49)
  - storage:truenas@nuc unreachable (by 2026-12-30T23:04:25, by 2026-12-30T23:11:08)
  - replication:160-0 failing (2026-12-30T23:09:01, by 2026-12-30T23:14:01)
  - replication:150-0 failing planned (2026-12-30T23:10:03, by 2026-12-30T23:14:11)
  - quorum:torre down (2026-12-30T23:11:58, 2026-12-30T23:12:56)
  - node:nuc down (2026-12-30T23:12:01, 2026-12-30T23:12:43)
  cause: running-on-two-nodes guest:ct:160 unknown
  status: recovered 2026-12-30T23:12:56
  status_of_bundle: ongoing
replication.replica-rebuilt:
  lead: no-common-snapshot job:202-0 2026-12-29T16:29:10
  guests: ct:202
  periods:
  - replication:202-0 failing (2026-12-29T16:29:10, by 2026-12-29T16:34:00)
  cause: no-common-snapshot job:202-0 stated
  fix:
  - fix 2026-12-29T16:34:00
  status: recovered by 2026-12-29T16:34:00
  status_of_bundle: recovered
replication.replica-snapshot-destroyed:
  lead: no-common-snapshot job:8002-0 2026-12-30T08:20:09
  guests: ct:8002
  periods:
  - replication:8002-0 failing (2026-12-30T08:20:09, by 2026-12-30T08:24:01)
  cause: no-common-snapshot job:8002-0 stated
  fix:
  - fix 2026-12-30T08:24:01
  status: recovered by 2026-12-30T08:24:01
  status_of_bundle: recovered
replication.replicated-before-failover:
  lead: self-fence node:node01 2027-01-03T06:58:37
  guests: ct:503 vm:500
  periods:
  - quorum:node01 down (2027-01-03T06:57:36, 2027-01-03T06:59:00)
  - node:node01 down (after 2027-01-03T06:58:37, 2027-01-03T06:58:54)
  - ct:503 down (about 2027-01-03T06:58:37, 2027-01-03T06:59:07)
  - vm:500 down (about 2027-01-03T06:58:37, 2027-01-03T07:01:25)
  cause: corosync-stopped service:corosync@node01 linked
  trigger:
  - trigger 2027-01-03T06:57:36 bsilva
  status: recovered 2027-01-03T07:01:25
  status_of_bundle: recovered
replication.restored-guest-replica-renamed:
  lead: no-common-snapshot job:201-0 2026-12-29T16:49:04
  guests: ct:201
  periods:
  - replication:201-0 failing (2026-12-29T16:49:04, by 2026-12-29T16:51:00)
  - ct:201 down (2026-12-29T16:49:09, 2026-12-29T16:49:29)
  cause: no-common-snapshot job:201-0 stated
  trigger:
  - trigger 2026-12-29T16:48:19 root@pam
  fix:
  - fix 2026-12-29T16:51:00
  status: recovered by 2026-12-29T16:51:00
  status_of_bundle: recovered
replication.root-login-disabled:
  lead: job-failed job:602-0 2026-12-31T10:36:00
  guests: ct:602
  periods:
  - replication:602-0 failing (2026-12-31T10:36:00, after 2026-12-31T10:39:01)
  cause: job-failed job:602-0 stated
  status: unknown by 2026-12-31T10:41:18
  status_of_bundle: ongoing
replication.second-address-in-migration-network:
  lead: job-failed job:704-0 2027-01-01T06:26:04
  guests: vm:704
  periods:
  - replication:704-0 failing (2027-01-01T06:26:04, after 2027-01-01T06:26:04)
  cause: job-failed job:704-0 unknown
  status: unknown
  status_of_bundle: ongoing
replication.shell-banner-breaks-replication:
  lead: job-failed job:752-0 2027-01-01T06:12:01
  guests: ct:752
  periods:
  - replication:752-0 failing (2027-01-01T06:12:01, after 2027-01-01T06:13:02)
  cause: job-failed job:752-0 stated
  status: unknown
  status_of_bundle: ongoing
replication.storage-restricted-to-source:
  lead: job-failed job:311-0 2026-12-30T08:44:01
  guests: ct:420 vm:311
  periods:
  - replication:311-0 failing (2026-12-30T08:44:01, by 2026-12-30T08:46:00)
  - replication:420-0 failing (2026-12-30T08:44:02, by 2026-12-30T08:45:00)
  cause: job-failed job:311-0 stated
  trigger:
  - trigger 2026-12-30T08:42:26 elin
  fix:
  - fix 2026-12-30T08:44:54 yusuf
  status: recovered by 2026-12-30T08:46:00
  status_of_bundle: recovered
services.access-log-owned-by-root-after:
  lead: proxy-without-access-log node:pve1 2026-12-29T00:00:32
  periods:
  - web:pve1 failing (2026-12-29T00:00:32, 2026-12-29T00:09:58)
  cause: proxy-without-access-log node:pve1 stated
  fix:
  - fix 2026-12-29T00:08:36 root
  status: recovered 2026-12-29T00:09:58
  status_of_bundle: recovered
services.access-log-owned-by-root-during:
  lead: services-blocked service:pveproxy@pve1 2026-12-29T00:00:32
  periods:
  - web:pve1 failing (2026-12-29T00:00:32, ongoing)
  cause: services-blocked service:pveproxy@pve1 stated
  status: ongoing
  status_of_bundle: ongoing
services.config-db-duplicate-after:
  lead: daemon-start-limit service:pve-cluster@pve1 2026-12-28T23:54:20
  guests: ct:200 ct:201 ct:202 vm:100 vm:101
  periods:
  - ct:202 down planned (2026-12-28T23:46:22, 2026-12-28T23:54:20)
  - ct:201 down planned (2026-12-28T23:46:33, 2026-12-28T23:54:20)
  - ct:200 down planned (2026-12-28T23:46:47, 2026-12-28T23:54:20)
  - vm:101 down planned (2026-12-28T23:46:53, 2026-12-28T23:54:20)
  - vm:100 down planned (2026-12-28T23:46:59, 2026-12-28T23:54:20)
  - node:pve1 down planned (2026-12-28T23:47:47, 2026-12-28T23:54:13)
  - service:pve-cluster@pve1 down (2026-12-28T23:54:20, 2026-12-29T00:02:07)
  - web:pve1 down (2026-12-28T23:54:20, 2026-12-29T00:02:52)
  - ct:200 down (2026-12-28T23:54:20, 2026-12-29T00:04:57)
  - ct:201 down (2026-12-28T23:54:20, 2026-12-29T00:05:29)
  - ct:202 down (2026-12-28T23:54:20, 2026-12-29T00:06:09)
  - vm:100 down (2026-12-28T23:54:20, 2026-12-29T00:04:05)
  - vm:101 down (2026-12-28T23:54:20, 2026-12-29T00:04:28)
  - service:pve-guests@pve1 down (2026-12-28T23:57:05, 2026-12-29T00:06:10)
  - service:pvescheduler@pve1 down (2026-12-28T23:57:37, 2026-12-29T00:06:31)
  - node:pve1 down (2026-12-29T00:01:55, 2026-12-29T00:02:04)
  cause: daemon-start-limit service:pve-cluster@pve1 stated
  status: recovered 2026-12-29T00:06:09
  status_of_bundle: recovered
services.config-db-duplicate-during:
  lead: daemon-start-limit service:pve-cluster@pve1 2026-12-28T23:54:20
  guests: ct:200 ct:201 ct:202 vm:100 vm:101
  periods:
  - ct:202 down planned (2026-12-28T23:46:22, 2026-12-28T23:54:20)
  - ct:201 down planned (2026-12-28T23:46:33, 2026-12-28T23:54:20)
  - ct:200 down planned (2026-12-28T23:46:47, 2026-12-28T23:54:20)
  - vm:101 down planned (2026-12-28T23:46:53, 2026-12-28T23:54:20)
  - vm:100 down planned (2026-12-28T23:46:59, 2026-12-28T23:54:20)
  - node:pve1 down planned (2026-12-28T23:47:47, 2026-12-28T23:54:13)
  - service:pve-cluster@pve1 down (2026-12-28T23:54:20, ongoing)
  - web:pve1 down (2026-12-28T23:54:20, ongoing)
  - ct:200 down (2026-12-28T23:54:20, ongoing)
  - ct:201 down (2026-12-28T23:54:20, ongoing)
  - ct:202 down (2026-12-28T23:54:20, ongoing)
  - vm:100 down (2026-12-28T23:54:20, ongoing)
  - vm:101 down (2026-12-28T23:54:20, ongoing)
  cause: daemon-start-limit service:pve-cluster@pve1 stated
  status: ongoing
  status_of_bundle: ongoing
services.hostname-on-loopback:
  lead: daemon-start-limit service:pve-cluster@larch 2027-01-02T02:09:06
  guests: ct:250 ct:251 vm:140 vm:141 vm:142
  periods:
  - ct:251 down planned (2027-01-02T02:06:19, 2027-01-02T02:09:06)
  - ct:250 down planned (2027-01-02T02:06:30, 2027-01-02T02:09:06)
  - vm:142 down planned (2027-01-02T02:06:34, 2027-01-02T02:09:06)
  - vm:141 down planned (2027-01-02T02:06:39, 2027-01-02T02:09:06)
  - vm:140 down planned (2027-01-02T02:06:44, 2027-01-02T02:09:06)
  - node:larch down planned (2027-01-02T02:07:01, 2027-01-02T02:09:02)
  - storage:qnap@larch down (2027-01-02T02:09:06, by 2027-01-02T02:14:25)
  - storage:qnap-dump@larch down (2027-01-02T02:09:06, by 2027-01-02T02:14:34)
  - service:pve-cluster@larch down (2027-01-02T02:09:06, 2027-01-02T02:13:56)
  - web:larch down (2027-01-02T02:09:06, by 2027-01-02T02:14:28)
  - ct:250 down (2027-01-02T02:09:06, 2027-01-02T02:14:36)
  - ct:251 down (2027-01-02T02:09:06, 2027-01-02T02:14:55)
  - vm:140 down (2027-01-02T02:09:06, 2027-01-02T02:14:25)
  - vm:141 down (2027-01-02T02:09:06, 2027-01-02T02:14:30)
  - vm:142 down (2027-01-02T02:09:06, 2027-01-02T02:14:34)
  - node:larch down (2027-01-02T02:10:29, 2027-01-02T02:13:51)
  cause: daemon-start-limit service:pve-cluster@larch stated
  status: recovered 2027-01-02T02:14:55
  status_of_bundle: recovered
services.hostname-overwritten:
  lead: daemon-crashed service:pve-cluster@larch 2027-01-02T02:27:53
  guests: ct:250 ct:251 vm:140 vm:141 vm:142
  periods:
  - ct:251 down planned (2027-01-02T02:25:41, 2027-01-02T02:27:53)
  - ct:250 down planned (2027-01-02T02:25:46, 2027-01-02T02:27:53)
  - vm:142 down planned (2027-01-02T02:25:50, 2027-01-02T02:27:53)
  - vm:141 down planned (2027-01-02T02:25:54, 2027-01-02T02:27:53)
  - vm:140 down planned (2027-01-02T02:25:57, 2027-01-02T02:27:53)
  - node:larch down planned (2027-01-02T02:26:00, 2027-01-02T02:27:52)
  - service:pve-cluster@larch down (2027-01-02T02:27:53, 2027-01-02T02:32:23)
  - web:larch down (2027-01-02T02:27:53, 2027-01-02T02:32:29)
  - ct:250 down (2027-01-02T02:27:53, 2027-01-02T02:32:45)
  - ct:251 down (2027-01-02T02:27:53, 2027-01-02T02:32:56)
  - vm:140 down (2027-01-02T02:27:53, 2027-01-02T02:32:36)
  - vm:141 down (2027-01-02T02:27:53, 2027-01-02T02:32:40)
  - vm:142 down (2027-01-02T02:27:53, 2027-01-02T02:32:44)
  - node:larch down (2027-01-02T02:30:29, 2027-01-02T02:32:20)
  cause: daemon-crashed service:pve-cluster@larch stated
  fix:
  - fix 2027-01-02T02:32:20
  status: recovered 2027-01-02T02:32:56
  status_of_bundle: recovered
services.hosts-entry-corrected-by-reboot:
  lead: daemon-start-limit service:pve-cluster@pve1 2026-12-29T17:11:19
  guests: ct:200 ct:201 vm:100 vm:101
  periods:
  - ct:201 down planned (2026-12-29T17:10:38, 2026-12-29T17:11:19)
  - ct:200 down planned (2026-12-29T17:10:44, 2026-12-29T17:11:19)
  - vm:101 down planned (2026-12-29T17:10:46, 2026-12-29T17:11:19)
  - vm:100 down planned (2026-12-29T17:10:49, 2026-12-29T17:11:19)
  - node:pve1 down planned (2026-12-29T17:11:08, 2026-12-29T17:11:16)
  - service:pve-cluster@pve1 down (2026-12-29T17:11:19, 2026-12-29T17:13:33)
  - web:pve1 down (2026-12-29T17:11:19, 2026-12-29T17:13:49)
  - ct:200 down (2026-12-29T17:11:19, 2026-12-29T17:14:17)
  - ct:201 down (2026-12-29T17:11:19, 2026-12-29T17:14:21)
  - vm:100 down (2026-12-29T17:11:19, 2026-12-29T17:14:03)
  - vm:101 down (2026-12-29T17:11:19, 2026-12-29T17:14:08)
  - node:pve1 down (2026-12-29T17:13:21, 2026-12-29T17:13:29)
  cause: daemon-start-limit service:pve-cluster@pve1 stated
  fix:
  - likely_fix 2026-12-29T17:13:13
  status: recovered 2026-12-29T17:14:21
  status_of_bundle: recovered
services.hosts-entry-restored:
  lead: daemon-start-limit service:pve-cluster@pve1 2026-12-29T16:08:49
  guests: ct:200 ct:201 vm:100 vm:101
  periods:
  - ct:201 down planned (2026-12-29T16:07:53, 2026-12-29T16:08:49)
  - ct:200 down planned (2026-12-29T16:08:01, 2026-12-29T16:08:49)
  - vm:101 down planned (2026-12-29T16:08:03, 2026-12-29T16:08:49)
  - vm:100 down planned (2026-12-29T16:08:08, 2026-12-29T16:08:49)
  - node:pve1 down planned (2026-12-29T16:08:38, 2026-12-29T16:08:46)
  - service:pve-cluster@pve1 down (2026-12-29T16:08:49, 2026-12-29T16:09:58)
  - web:pve1 down (2026-12-29T16:08:49, 2026-12-29T16:09:58)
  - ct:200 down (2026-12-29T16:08:49, 2026-12-29T16:10:32)
  - ct:201 down (2026-12-29T16:08:49, 2026-12-29T16:10:39)
  - vm:100 down (2026-12-29T16:08:49, 2026-12-29T16:10:19)
  - vm:101 down (2026-12-29T16:08:49, 2026-12-29T16:10:25)
  - service:pve-ha-crm@pve1 down (2026-12-29T16:09:01, ongoing)
  - service:pve-ha-lrm@pve1 down (2026-12-29T16:09:10, ongoing)
  cause: daemon-start-limit service:pve-cluster@pve1 stated
  fix:
  - likely_fix 2026-12-29T16:09:57
  status: recovered 2026-12-29T16:10:39
  status_of_bundle: ongoing
services.loopback-node-name:
  lead: daemon-start-limit service:pve-cluster@pve1 2026-12-28T20:15:55
  guests: ct:200 ct:201 ct:202 vm:100 vm:101 vm:102
  periods:
  - ct:202 down planned (2026-12-28T20:15:26, 2026-12-28T20:15:55)
  - ct:201 down planned (2026-12-28T20:15:28, 2026-12-28T20:15:55)
  - ct:200 down planned (2026-12-28T20:15:31, 2026-12-28T20:15:55)
  - vm:102 down planned (2026-12-28T20:15:33, 2026-12-28T20:15:55)
  - vm:101 down planned (2026-12-28T20:15:37, 2026-12-28T20:15:55)
  - vm:100 down planned (2026-12-28T20:15:39, 2026-12-28T20:15:55)
  - service:pve-cluster@pve1 down (2026-12-28T20:15:55, ongoing)
  - web:pve1 failing (2026-12-28T20:15:55, ongoing)
  - ct:200 down (2026-12-28T20:15:55, ongoing)
  - ct:201 down (2026-12-28T20:15:55, ongoing)
  - ct:202 down (2026-12-28T20:15:55, ongoing)
  - vm:100 down (2026-12-28T20:15:55, ongoing)
  - vm:101 down (2026-12-28T20:15:55, ongoing)
  - vm:102 down (2026-12-28T20:15:55, ongoing)
  cause: daemon-start-limit service:pve-cluster@pve1 stated
  trigger:
  - trigger 2026-12-28T20:15:20
  status: ongoing
  status_of_bundle: ongoing
services.ordering-cycle:
  lead: ordering-cycle service:pve-cluster@vega 2027-01-01T16:41:45
  guests: ct:2001 ct:2003
  periods:
  - ct:2003 down planned (2027-01-01T16:39:23, 2027-01-01T16:41:45)
  - ct:2001 down planned (2027-01-01T16:39:40, 2027-01-01T16:41:45)
  - node:vega down planned (2027-01-01T16:40:41, 2027-01-01T16:41:22)
  - service:pve-cluster@vega down (2027-01-01T16:41:45, 2027-01-01T16:46:26)
  - web:vega down (2027-01-01T16:41:45, 2027-01-01T16:46:26)
  - ct:2001 down (2027-01-01T16:41:45, 2027-01-01T16:46:52)
  - ct:2003 down (2027-01-01T16:41:45, 2027-01-01T16:47:00)
  cause: ordering-cycle service:pve-cluster@vega stated
  status: recovered 2027-01-01T16:47:00
  status_of_bundle: ongoing
services.perl-module-reinstalled:
  lead: perl-modules-broken node:pve1 2026-12-28T20:13:03
  periods:
  - service:pveproxy@pve1 down (2026-12-28T20:13:03, 2026-12-28T20:14:10)
  - web:pve1 down (2026-12-28T20:13:03, 2026-12-28T20:14:10)
  cause: perl-modules-broken node:pve1 stated
  fix:
  - likely_fix 2026-12-28T20:14:07
  status: recovered 2026-12-28T20:14:10
  status_of_bundle: recovered
services.pmxcfs-hosts-entry:
  lead: daemon-start-limit service:pve-cluster@kauri 2027-01-01T06:39:22
  guests: ct:241 ct:244 ct:248 vm:132 vm:134 vm:137
  periods:
  - ct:248 down planned (2027-01-01T06:38:03, 2027-01-01T06:39:22)
  - ct:244 down planned (2027-01-01T06:38:10, 2027-01-01T06:39:22)
  - ct:241 down planned (2027-01-01T06:38:16, 2027-01-01T06:39:22)
  - vm:137 down planned (2027-01-01T06:38:24, 2027-01-01T06:39:22)
  - vm:134 down planned (2027-01-01T06:38:32, 2027-01-01T06:39:22)
  - vm:132 down planned (2027-01-01T06:38:40, 2027-01-01T06:39:22)
  - node:kauri down planned (2027-01-01T06:38:51, 2027-01-01T06:39:14)
  - storage:asustor-vm@kauri down (2027-01-01T06:39:22, by 2027-01-01T06:41:48)
  - storage:asustor-dump@kauri down (2027-01-01T06:39:22, by 2027-01-01T06:42:13)
  - service:pve-cluster@kauri down (2027-01-01T06:39:22, 2027-01-01T06:41:42)
  - web:kauri down (2027-01-01T06:39:22, 2027-01-01T06:41:44)
  - ct:241 down (2027-01-01T06:39:22, 2027-01-01T06:41:58)
  - ct:244 down (2027-01-01T06:39:22, 2027-01-01T06:42:08)
  - ct:248 down (2027-01-01T06:39:22, 2027-01-01T06:43:40)
  - vm:132 down (2027-01-01T06:39:22, 2027-01-01T06:41:48)
  - vm:134 down (2027-01-01T06:39:22, 2027-01-01T06:41:51)
  - vm:137 down (2027-01-01T06:39:22, 2027-01-01T06:41:56)
  - node:kauri down (2027-01-01T06:41:14, 2027-01-01T06:41:35)
  cause: daemon-start-limit service:pve-cluster@kauri stated
  status: recovered 2027-01-01T06:43:40
  status_of_bundle: recovered
services.pmxcfs-hosts-entry-twice:
  lead: daemon-start-limit service:pve-cluster@banyan 2026-12-31T10:29:04
  guests: ct:1201 ct:1202 vm:1101 vm:1102 vm:1103
  periods:
  - ct:1202 down planned (2026-12-31T10:28:28, 2026-12-31T10:29:04)
  - ct:1201 down planned (2026-12-31T10:28:32, 2026-12-31T10:29:04)
  - vm:1103 down planned (2026-12-31T10:28:34, 2026-12-31T10:29:04)
  - vm:1102 down planned (2026-12-31T10:28:37, 2026-12-31T10:29:04)
  - vm:1101 down planned (2026-12-31T10:28:40, 2026-12-31T10:29:04)
  - node:banyan down planned (2026-12-31T10:28:48, 2026-12-31T10:29:03)
  - storage:filer@banyan down (2026-12-31T10:29:04, by 2026-12-31T10:38:35)
  - storage:dumps@banyan down (2026-12-31T10:29:04, by 2026-12-31T10:38:59)
  - service:pve-cluster@banyan down (2026-12-31T10:29:04, 2026-12-31T10:38:28)
  - web:banyan down (2026-12-31T10:29:04, 2026-12-31T10:38:30)
  - ct:1201 down (2026-12-31T10:29:04, 2026-12-31T10:38:44)
  - ct:1202 down (2026-12-31T10:29:04, 2026-12-31T10:38:50)
  - vm:1101 down (2026-12-31T10:29:04, 2026-12-31T10:38:35)
  - vm:1102 down (2026-12-31T10:29:04, 2026-12-31T10:38:37)
  - vm:1103 down (2026-12-31T10:29:04, 2026-12-31T10:38:41)
  - node:banyan down (2026-12-31T10:34:32, 2026-12-31T10:37:50)
  - node:banyan down (2026-12-31T10:38:10, 2026-12-31T10:38:26)
  - ct:1202 down planned (2026-12-31T10:41:26, 2026-12-31T10:42:12)
  - ct:1201 down planned (2026-12-31T10:41:32, 2026-12-31T10:42:12)
  - vm:1103 down planned (2026-12-31T10:41:34, 2026-12-31T10:42:12)
  - vm:1102 down planned (2026-12-31T10:41:38, 2026-12-31T10:42:12)
  - vm:1101 down planned (2026-12-31T10:41:40, 2026-12-31T10:42:12)
  - node:banyan down planned (2026-12-31T10:41:48, 2026-12-31T10:42:08)
  - storage:filer@banyan down (2026-12-31T10:42:12, by 2026-12-31T10:47:07)
  - storage:dumps@banyan down (2026-12-31T10:42:12, by 2026-12-31T10:47:35)
  - service:pve-cluster@banyan down (2026-12-31T10:42:12, 2026-12-31T10:47:04)
  - web:banyan down (2026-12-31T10:42:12, by 2026-12-31T10:47:18)
  - ct:1201 down (2026-12-31T10:42:12, 2026-12-31T10:47:18)
  - ct:1202 down (2026-12-31T10:42:12, 2026-12-31T10:47:41)
  - vm:1101 down (2026-12-31T10:42:12, 2026-12-31T10:47:07)
  - vm:1102 down (2026-12-31T10:42:12, 2026-12-31T10:47:11)
  - vm:1103 down (2026-12-31T10:42:12, 2026-12-31T10:47:15)
  - node:banyan down (2026-12-31T10:43:47, 2026-12-31T10:47:03)
  cause: daemon-start-limit service:pve-cluster@banyan stated
  trigger:
  - trigger 2026-12-31T10:27:54 meera
  status: recovered 2026-12-31T10:47:41
  status_of_bundle: ongoing
services.pmxcfs-not-started-at-boot:
  lead: daemon-crashed service:pve-cluster@pve3 2026-12-29T13:52:11
  guests: ct:202 vm:101
  periods:
  - ct:202 down planned (2026-12-29T13:51:45, 2026-12-29T13:52:11)
  - vm:101 down planned (2026-12-29T13:51:48, 2026-12-29T13:52:11)
  - node:pve3 down planned (2026-12-29T13:52:04, 2026-12-29T13:52:10)
  - service:pve-cluster@pve3 down (2026-12-29T13:52:11, 2026-12-29T13:53:44)
  - web:pve3 down (2026-12-29T13:52:11, 2026-12-29T13:53:44)
  - ct:202 down (2026-12-29T13:52:11, 2026-12-29T13:53:55)
  - vm:101 down (2026-12-29T13:52:11, 2026-12-29T13:53:52)
  - service:ceph-mon@pve3@pve3 down (2026-12-29T13:52:12, after 2026-12-29T13:52:12)
  cause: daemon-crashed service:pve-cluster@pve3 stated
  status: recovered 2026-12-29T13:53:55
  status_of_bundle: recovered
services.pmxcfs-stopped-with-sudo:
  lead: pmxcfs-stopped service:pve-cluster@hv01 2027-01-03T07:13:57
  periods:
  - service:pve-cluster@hv01 down (2027-01-03T07:13:57, 2027-01-03T07:15:32)
  - web:hv01 failing (2027-01-03T07:13:57, 2027-01-03T07:15:32)
  cause: pmxcfs-stopped service:pve-cluster@hv01 weighed
  trigger:
  - trigger 2027-01-03T07:13:57 dkeller
  status: recovered 2027-01-03T07:15:32
  status_of_bundle: recovered
services.proxy-listens-on-foreign-address:
  lead: guest-process-ended guest:vm:137 2027-01-01T06:40:44
  guests: vm:137
  periods:
  - vm:137 down (2027-01-01T06:40:44, 2027-01-01T06:41:47)
  cause: guest-process-ended guest:vm:137 stated
  status: recovered 2027-01-01T06:41:47
  status_of_bundle: recovered
services.proxy-log-directory-missing:
  lead: proxy-without-access-log node:larch 2027-01-02T01:31:05
  periods:
  - web:larch failing (2027-01-02T01:31:05, 2027-01-02T01:35:05)
  cause: proxy-without-access-log node:larch stated
  status: recovered 2027-01-02T01:35:05
  status_of_bundle: ongoing
services.proxy-log-owned-by-root:
  lead: proxy-without-access-log node:vh-lab1 2027-01-02T02:06:58
  guests: ct:3101 ct:3102 vm:3001 vm:3002 vm:3003
  periods:
  - ct:3102 down planned (2027-01-02T02:06:25, 2027-01-02T02:10:40)
  - ct:3101 down planned (2027-01-02T02:06:35, 2027-01-02T02:10:18)
  - vm:3003 down planned (2027-01-02T02:06:39, 2027-01-02T02:10:17)
  - vm:3002 down planned (2027-01-02T02:06:44, 2027-01-02T02:10:12)
  - vm:3001 down planned (2027-01-02T02:06:50, 2027-01-02T02:10:06)
  - node:vh-lab1 down planned (2027-01-02T02:07:03, 2027-01-02T02:09:06)
  - web:vh-lab1 down (2027-01-02T02:09:51, by 2027-01-02T02:15:15)
  - ct:3102 down (2027-01-02T02:11:18, 2027-01-02T02:14:50)
  - ct:3101 down (2027-01-02T02:11:24, 2027-01-02T02:14:30)
  - vm:3003 down (2027-01-02T02:11:26, 2027-01-02T02:14:29)
  - vm:3002 down (2027-01-02T02:11:29, 2027-01-02T02:14:23)
  - vm:3001 down (2027-01-02T02:11:32, 2027-01-02T02:14:19)
  - node:vh-lab1 down (2027-01-02T02:11:38, 2027-01-02T02:13:39)
  cause: proxy-without-access-log node:vh-lab1 stated
  status: recovered by 2027-01-02T02:15:15
  status_of_bundle: recovered
services.pvedaemon-hangs:
  lead: daemon-hung service:pvedaemon@cedar 2026-12-31T20:20:59
  periods:
  - service:pvedaemon@cedar hung (by 2026-12-31T20:20:59, 2026-12-31T20:28:59)
  - web:cedar hung (by 2026-12-31T20:20:59, 2026-12-31T20:28:59)
  cause: daemon-hung service:pvedaemon@cedar unknown
  status: recovered 2026-12-31T20:28:59
  status_of_bundle: ongoing
services.pveproxy-hangs:
  lead: outage-of-web-access node:banksia 2026-12-30T08:49:13
  periods:
  - web:banksia unreachable (by 2026-12-30T08:49:13, by 2026-12-30T08:51:08)
  cause: outage-of-web-access node:banksia stated
  status: recovered by 2026-12-30T08:51:08
  status_of_bundle: recovered
services.pveproxy-ignores-stop:
  lead: daemon-hung service:pveproxy@hv01 2027-01-02T16:31:29
  periods:
  - service:pveproxy@hv01 hung (by 2027-01-02T16:31:29, 2027-01-02T16:32:13)
  - web:hv01 hung (by 2027-01-02T16:31:29, 2027-01-02T16:32:13)
  cause: daemon-hung service:pveproxy@hv01 unknown
  status: recovered 2027-01-02T16:32:13
  status_of_bundle: recovered
services.pveproxy-stopped:
  lead: inactive-daemon service:pveproxy@kauri 2027-01-02T16:18:05
  periods:
  - service:pveproxy@kauri down (2027-01-02T16:18:05, 2027-01-02T16:19:03)
  - web:kauri down (2027-01-02T16:18:05, 2027-01-02T16:19:03)
  cause: inactive-daemon service:pveproxy@kauri unknown
  status: recovered 2027-01-02T16:19:03
  status_of_bundle: recovered
services.pvestatd-hangs:
  lead: daemon-hung service:pvestatd@hv1 2026-12-29T23:55:58
  periods:
  - service:pvestatd@hv1 hung (after 2026-12-29T23:55:58, 2026-12-30T00:02:34)
  cause: daemon-hung service:pvestatd@hv1 unknown
  status: recovered 2026-12-30T00:02:34
  status_of_bundle: recovered
services.qmeventd-not-running:
  lead: reboot-without-qmeventd guest:vm:141 2027-01-02T02:10:18
  guests: vm:141
  periods:
  - service:qmeventd@larch down planned (2027-01-02T02:08:53, 2027-01-02T02:13:45)
  - vm:141 hung (by 2027-01-02T02:10:18, 2027-01-02T02:13:48)
  - vm:141 down (2027-01-02T02:13:48, 2027-01-02T02:14:06)
  cause: reboot-without-qmeventd guest:vm:141 stated
  fix:
  - likely_fix 2027-01-02T02:13:45 root
  status: recovered 2027-01-02T02:14:06
  status_of_bundle: recovered
services.scheduler-stopped:
  lead: services-blocked service:pvescheduler@pve2 2026-12-29T10:47:00
  periods:
  - service:pvescheduler@pve2 down (2026-12-29T10:47:00, ongoing)
  cause: services-blocked service:pvescheduler@pve2 stated
  status: ongoing
  status_of_bundle: ongoing
services.sensor-addon-blank-ui:
  status: unknown
  status_of_bundle: ongoing
services.upgrade-interrupted:
  lead: perl-modules-broken node:quarry 2026-12-26T03:05:49
  periods:
  - service:pveproxy@quarry down (2026-12-26T03:10:02, 2026-12-26T06:49:49)
  - web:quarry down (2026-12-26T03:10:02, 2026-12-26T06:49:49)
  cause: perl-modules-broken node:quarry stated
  status: recovered 2026-12-26T06:49:49
  status_of_bundle: ongoing
several-outages.chown-and-ifreload-after:
  lead: proxy-without-access-log node:pve1 2026-12-29T03:44:57
  periods:
  - web:pve1 failing (2026-12-29T03:44:57, 2026-12-29T03:45:15)
  cause: proxy-without-access-log node:pve1 stated
  fix:
  - fix 2026-12-29T03:45:07 root
  status: recovered 2026-12-29T03:45:15
  status_of_bundle: recovered
several-outages.cluster-faults-repaired:
  lead: storage-offline storage:nas@pve3 2026-12-28T11:13:22
  guests: vm:104
  periods:
  - vm:104 down (2026-12-28T11:13:17, 2026-12-28T11:16:32)
  - storage:nas@pve3 unreachable (by 2026-12-28T11:13:22, by 2026-12-28T11:16:22)
  cause: storage-offline storage:nas@pve3 stated
  status: recovered 2026-12-28T11:16:32
  status_of_bundle: recovered
several-outages.hosts-entry-half-repaired:
  lead: boot-without-shutdown node:hv01 2026-12-27T08:52:27
  guests: ct:200 vm:100 vm:102
  periods:
  - node:hv01 down (after 2026-12-27T08:52:27, by 2026-12-27T08:56:21)
  - web:hv01 down (after 2026-12-27T08:52:27, 2026-12-27T08:57:28)
  - ct:200 down (about 2026-12-27T08:52:27, ongoing)
  - vm:100 down (about 2026-12-27T08:52:27, 2026-12-27T08:54:52)
  - vm:102 down (about 2026-12-27T08:52:27, 2026-12-27T08:55:41)
  - service:pve-cluster@hv01 down (2026-12-27T08:56:17, 2026-12-27T08:57:28)
  - service:pvestatd@hv01 down (2026-12-27T08:56:25, ongoing)
  - service:pve-firewall@hv01 down (2026-12-27T08:56:27, ongoing)
  - service:pve-ha-crm@hv01 down (2026-12-27T08:56:37, ongoing)
  - service:pve-ha-lrm@hv01 down (2026-12-27T08:56:55, ongoing)
  - service:pve-guests@hv01 down (2026-12-27T08:57:02, ongoing)
  - service:pvescheduler@hv01 down (2026-12-27T08:57:06, ongoing)
  cause: boot-without-shutdown node:hv01 unknown
  status: ongoing
  status_of_bundle: ongoing
several-outages.power-loss-and-missing-bridge:
  lead: fenced-by-peers-word node:hv01 2026-12-27T08:52:34
  guests: ct:200 vm:100 vm:102
  periods:
  - ct:200 down (about 2026-12-27T08:52:27, ongoing)
  - vm:100 down (detected 2026-12-27T08:52:27, 2026-12-27T08:54:52)
  - vm:102 down (detected 2026-12-27T08:52:27, 2026-12-27T08:55:41)
  - node:hv01 unreachable (2026-12-27T08:52:34, ongoing)
  cause: fenced-by-peers-word node:hv01 unknown
  status: ongoing
  status_of_bundle: ongoing
several-outages.qemu-process-killed:
  lead: guest-process-ended guest:vm:103 2026-12-27T09:07:09
  guests: vm:103
  periods:
  - vm:103 down (2026-12-27T09:07:09, ongoing)
  cause: guest-process-ended guest:vm:103 stated
  status: ongoing
  status_of_bundle: ongoing
several-outages.seven-outages:
  lead: boot-without-shutdown node:pve2 2026-12-28T04:52:44
  guests: ct:202 vm:101 vm:102 vm:106
  periods:
  - node:pve2 down (detected 2026-12-28T04:52:44, by 2026-12-28T04:58:58)
  - ct:202 down (detected 2026-12-28T04:52:44, 2026-12-28T04:59:14)
  - vm:101 down (detected 2026-12-28T04:52:44, 2026-12-28T04:55:45)
  - vm:102 down (detected 2026-12-28T04:52:44, 2026-12-28T04:59:37)
  - vm:106 down (detected 2026-12-28T04:52:44, 2026-12-28T04:55:44)
  - replication:102-0 failing (2026-12-28T04:56:01, by 2026-12-28T05:00:00)
  - replication:102-0 failing (2026-12-28T05:02:03, ongoing)
  - node:pve2 down (after 2026-12-28T05:02:53, by 2026-12-28T05:05:28)
  - ct:202 down (about 2026-12-28T05:02:53, 2026-12-28T05:05:55)
  - vm:102 down (about 2026-12-28T05:02:53, 2026-12-28T05:05:24)
  cause: boot-without-shutdown node:pve2 unknown
  status: ongoing 2026-12-28T05:05:55
  status_of_bundle: ongoing
storage.ceph-full-after-outage:
  lead: ceph-unhealthy ceph:health 2026-12-27T08:54:17
  guests: vm:101 vm:102 vm:103
  periods:
  - storage:vmpool@px1 hung (by 2026-12-27T08:54:17, ongoing)
  - storage:vmpool@px2 hung (by 2026-12-27T08:54:17, ongoing)
  - storage:vmpool@px3 hung (by 2026-12-27T08:54:17, ongoing)
  cause: ceph-unhealthy ceph:health stated
  status: ongoing
  status_of_bundle: ongoing
storage.ceph-host-lost:
  lead: vanished node:px3 2026-12-27T08:57:11
  guests: vm:103
  periods:
  - node:px3 unreachable (2026-12-27T08:57:11, ongoing)
  cause: vanished node:px3 unknown
  status: ongoing
  status_of_bundle: ongoing
storage.damaged-inode:
  lead: filesystem-damaged filesystem:sdb@kauri 2026-12-16T08:40:01
  guests: ct:120 ct:121 ct:122 vm:110 vm:111
  periods:
  - storage:bulk@kauri failing (2026-12-16T08:40:01, 2026-12-16T10:00:36)
  - vm:111 hung (by 2026-12-16T08:40:01, 2026-12-16T09:59:40)
  - ct:122 down (2026-12-16T09:59:24, ongoing)
  - ct:121 down (2026-12-16T09:59:30, 2026-12-16T10:01:31)
  - ct:120 down (2026-12-16T09:59:36, 2026-12-16T10:01:19)
  - vm:111 down (2026-12-16T09:59:40, 2026-12-16T10:01:13)
  - vm:110 down (2026-12-16T09:59:43, 2026-12-16T10:01:08)
  - node:kauri down (2026-12-16T09:59:54, 2026-12-16T10:00:27)
  - storage:bulk@kauri failing (2026-12-16T11:40:05, 2026-12-16T12:00:31)
  - vm:111 hung (by 2026-12-16T11:40:05, 2026-12-16T11:59:12)
  - vm:111 down (2026-12-16T11:59:12, 2026-12-16T12:01:23)
  cause: filesystem-damaged filesystem:sdb@kauri stated
  status: ongoing
  status_of_bundle: ongoing
storage.damaged-superblock:
  lead: boot-without-shutdown node:pve1 2026-12-28T10:35:54
  guests: ct:200 ct:201 ct:202 vm:100 vm:101 vm:102
  periods:
  - node:pve1 down (after 2026-12-28T10:35:54, 2026-12-28T10:36:00)
  - ct:200 down (after 2026-12-28T10:35:54, 2026-12-28T10:38:28)
  - ct:201 down (after 2026-12-28T10:35:54, 2026-12-28T10:38:48)
  - ct:202 down (after 2026-12-28T10:35:54, 2026-12-28T10:39:11)
  - vm:100 down (after 2026-12-28T10:35:54, ongoing)
  - vm:101 down (after 2026-12-28T10:35:54, ongoing)
  - vm:102 down (after 2026-12-28T10:35:54, ongoing)
  - storage:ssd@pve1 unreachable (by 2026-12-28T10:36:39, ongoing)
  cause: boot-without-shutdown node:pve1 unknown
  status: ongoing
  status_of_bundle: ongoing
storage.data-disk-not-mounted:
  lead: storage-offline storage:ssd@kauri 2026-12-30T11:45:16
  guests: vm:503
  periods:
  - vm:501 down planned (2026-12-30T11:44:36, 2026-12-30T11:45:11)
  - vm:503 down planned (2026-12-30T11:44:36, 2026-12-30T11:45:19)
  - vm:502 down planned (2026-12-30T11:44:36, 2026-12-30T11:45:13)
  - ct:602 down planned (2026-12-30T11:44:38, 2026-12-30T11:45:21)
  - ct:601 down planned (2026-12-30T11:44:38, 2026-12-30T11:45:21)
  - node:kauri down planned (2026-12-30T11:44:45, 2026-12-30T11:45:01)
  - storage:ssd@kauri unreachable (by 2026-12-30T11:45:16, after 2026-12-30T11:47:40)
  - vm:503 down (2026-12-30T11:45:19, 2026-12-30T11:47:46)
  cause: storage-offline storage:ssd@kauri stated
  trigger:
  - trigger 2026-12-30T11:44:02 wiremu
  fix:
  - fix 2026-12-30T11:47:35 mei
  - fix 2026-12-30T11:47:41 mei
  status: recovered 2026-12-30T11:47:46
  status_of_bundle: recovered
storage.disk-errors:
  lead: filesystem-damaged filesystem:sda@pve 2026-12-21T18:09:28
  guests: vm:103
  periods:
  - vm:103 hung (by 2026-12-21T18:09:27, ongoing)
  - storage:data@pve failing (2026-12-21T18:09:28, ongoing)
  cause: disk-errors disk:sda@pve linked
  status: ongoing
  status_of_bundle: ongoing
storage.disk-io-errors:
  lead: filesystem-damaged filesystem:sdb1@pve 2026-12-22T21:15:39
  guests: ct:200 ct:201 vm:100 vm:101 vm:102
  periods:
  - storage:hdd@pve failing (2026-12-22T21:15:39, 2026-12-22T22:48:16)
  - vm:102 hung (by 2026-12-22T21:15:39, 2026-12-22T22:26:42)
  - vm:102 down (2026-12-22T22:26:42, 2026-12-22T22:48:27)
  - ct:201 down (2026-12-22T22:35:30, 2026-12-22T22:48:35)
  - ct:200 down (2026-12-22T22:35:34, 2026-12-22T22:48:33)
  - vm:101 down (2026-12-22T22:35:43, 2026-12-22T22:48:23)
  - vm:100 down (2026-12-22T22:36:01, 2026-12-22T22:48:19)
  - node:pve down (2026-12-22T22:36:08, 2026-12-22T22:48:12)
  cause: disk-errors disk:sdb@pve linked
  status: recovered 2026-12-22T22:48:35
  status_of_bundle: ongoing
storage.disk-stall-hung-tasks:
  lead: slow-storage storage:local-lvm@pve 2026-12-22T21:02:29
  guests: ct:200 ct:201 vm:100 vm:101 vm:102
  periods:
  - lock:ct:201 failing (by 2026-12-22T21:00:39, by 2026-12-22T22:23:30)
  - backup:ct:201 hung (2026-12-22T21:00:39, 2026-12-22T22:18:39)
  - storage:local-lvm@pve hung (by 2026-12-22T21:02:29, by 2026-12-22T22:21:53)
  - ct:200 hung (by 2026-12-22T21:02:29, 2026-12-22T22:18:52)
  - ct:201 hung (by 2026-12-22T21:02:29, 2026-12-22T22:18:52)
  - vm:100 hung (by 2026-12-22T21:02:29, 2026-12-22T22:18:52)
  - vm:101 hung (by 2026-12-22T21:02:29, 2026-12-22T22:18:52)
  - backup:ct:201 failing (2026-12-22T22:18:39, by 2026-12-22T22:31:12)
  - node:pve down (after 2026-12-22T22:18:52, 2026-12-22T22:21:42)
  - ct:200 down (after 2026-12-22T22:18:52, 2026-12-22T22:22:46)
  - ct:201 down (after 2026-12-22T22:18:52, 2026-12-22T22:23:30)
  - vm:100 down (after 2026-12-22T22:18:52, 2026-12-22T22:21:50)
  - vm:101 down (after 2026-12-22T22:18:52, 2026-12-22T22:21:54)
  - vm:102 down (after 2026-12-22T22:18:52, 2026-12-22T22:21:58)
  cause: slow-storage storage:local-lvm@pve unknown
  status: recovered 2026-12-22T22:23:30
  status_of_bundle: ongoing
storage.disk-stalls:
  lead: slow-storage storage:bulk@kauri 2026-12-16T07:28:57
  guests: vm:111
  periods:
  - storage:bulk@kauri hung (by 2026-12-16T07:28:57, by 2026-12-16T07:48:12)
  - vm:111 hung (by 2026-12-16T07:28:57, after 2026-12-16T07:46:07)
  - storage:bulk@kauri hung (by 2026-12-16T08:15:57, after 2026-12-16T08:20:17)
  - vm:111 hung (by 2026-12-16T08:15:57, after 2026-12-16T08:20:17)
  cause: slow-storage storage:bulk@kauri unknown
  status: unknown
  status_of_bundle: unknown
storage.export-removed-before-reboot:
  lead: storage-offline storage:nas@vmhost 2027-01-03T07:14:50
  guests: vm:601
  periods:
  - storage:nas@vmhost unreachable (by 2027-01-03T07:14:50, ongoing)
  - vm:601 down (2027-01-03T07:15:07, ongoing)
  cause: storage-offline storage:nas@vmhost stated
  status: ongoing
  status_of_bundle: ongoing
storage.flaky-nas-dies:
  lead: storage-offline storage:synology@cedar 2026-12-31T20:00:23
  guests: vm:105 vm:107
  periods:
  - storage:synology@cedar unreachable (by 2026-12-31T20:00:23, by 2026-12-31T20:09:51)
  - vm:105 hung (by 2026-12-31T20:00:23, 2026-12-31T20:05:31)
  - vm:107 hung (by 2026-12-31T20:00:23, by 2026-12-31T20:09:51)
  - vm:105 down (2026-12-31T20:05:31, 2026-12-31T20:10:28)
  cause: storage-offline storage:synology@cedar unknown
  status: recovered 2026-12-31T20:10:28
  status_of_bundle: recovered
storage.iscsi-and-cifs-lost:
  lead: iscsi-lost storage:san@pve 2026-12-21T18:09:46
  periods:
  - storage:san@pve unreachable (by 2026-12-21T18:09:46, ongoing)
  cause: iscsi-lost storage:san@pve weighed
  status: ongoing
  status_of_bundle: ongoing
storage.nas-cut-from-one-node:
  lead: storage-offline storage:nas@node02 2027-01-03T07:11:44
  guests: vm:502
  periods:
  - storage:backup@node02 unreachable (by 2027-01-03T07:11:34, by 2027-01-03T07:13:21)
  - storage:nas@node02 unreachable (by 2027-01-03T07:11:44, by 2027-01-03T07:13:31)
  - vm:502 hung (by 2027-01-03T07:11:44, by 2027-01-03T07:13:31)
  cause: storage-offline storage:nas@node02 unknown
  status: recovered 2027-01-03T07:13:31
  status_of_bundle: recovered
storage.nas-dies:
  lead: storage-offline storage:nas@douro 2026-12-30T09:34:08
  guests: vm:810
  periods:
  - storage:backup@douro unreachable (by 2026-12-30T09:33:58, by 2026-12-30T09:36:14)
  - storage:backup@tejo unreachable (by 2026-12-30T09:34:06, by 2026-12-30T09:36:15)
  - storage:nas@douro unreachable (by 2026-12-30T09:34:08, by 2026-12-30T09:36:14)
  - vm:810 hung (by 2026-12-30T09:34:08, by 2026-12-30T09:36:14)
  - storage:nas@tejo unreachable (by 2026-12-30T09:34:18, by 2026-12-30T09:36:15)
  cause: storage-offline storage:nas@douro unknown
  status: recovered 2026-12-30T09:36:15
  status_of_bundle: recovered
storage.nas-dies-and-start-fails:
  lead: storage-offline storage:nas-discos@fresa 2026-12-31T06:38:40
  guests: ct:601 vm:501
  periods:
  - storage:respaldos@fresa unreachable (by 2026-12-31T06:38:29, by 2026-12-31T06:46:42)
  - storage:respaldos@torno unreachable (by 2026-12-31T06:38:37, by 2026-12-31T06:46:36)
  - storage:nas-discos@fresa unreachable (by 2026-12-31T06:38:40, by 2026-12-31T06:46:31)
  - storage:nas-discos@torno unreachable (by 2026-12-31T06:38:47, by 2026-12-31T06:46:46)
  - vm:501 hung (by 2026-12-31T06:38:47, 2026-12-31T06:45:10)
  - ct:601 down (2026-12-31T06:44:47, 2026-12-31T06:46:06)
  - vm:501 down (2026-12-31T06:45:10, 2026-12-31T06:47:44)
  - node:torno down (2026-12-31T06:45:19, 2026-12-31T06:45:42)
  cause: storage-offline storage:nas-discos@fresa unknown
  status: recovered 2026-12-31T06:47:44
  status_of_bundle: ongoing
storage.nas-drops-three-times:
  lead: storage-offline storage:vmstore@prox03 2026-12-30T23:47:55
  guests: vm:310 vm:330
  periods:
  - storage:vmstore@prox03 hung (2026-12-30T23:47:55, 2026-12-30T23:49:11)
  - vm:330 hung (by 2026-12-30T23:47:55, 2026-12-30T23:49:11)
  - storage:vmstore@prox01 hung (2026-12-30T23:47:55, 2026-12-30T23:49:10)
  - vm:310 hung (by 2026-12-30T23:47:55, 2026-12-30T23:49:10)
  - storage:vmstore@prox02 hung (2026-12-30T23:47:56, 2026-12-30T23:49:10)
  - storage:vmstore@prox01 hung (2026-12-30T23:51:20, 2026-12-30T23:53:11)
  - vm:310 hung (by 2026-12-30T23:51:20, 2026-12-30T23:53:11)
  - storage:vmstore@prox02 hung (2026-12-30T23:51:21, 2026-12-30T23:53:11)
  - storage:vmstore@prox03 hung (2026-12-30T23:51:22, 2026-12-30T23:53:11)
  - vm:330 hung (by 2026-12-30T23:51:22, 2026-12-30T23:53:11)
  - storage:vmstore@prox03 hung (2026-12-30T23:54:33, 2026-12-30T23:56:21)
  - vm:330 hung (by 2026-12-30T23:54:33, 2026-12-30T23:55:37)
  - storage:vmstore@prox01 hung (2026-12-30T23:54:33, 2026-12-30T23:56:20)
  - vm:310 hung (by 2026-12-30T23:54:33, 2026-12-30T23:56:20)
  - storage:vmstore@prox02 hung (2026-12-30T23:54:34, 2026-12-30T23:56:20)
  - vm:330 down (2026-12-30T23:55:37, 2026-12-30T23:57:30)
  cause: recorded-server-silent storage:vmstore linked
  status: recovered 2026-12-30T23:57:30
  status_of_bundle: ongoing
storage.nas-export-denied:
  lead: storage-refuses-login storage:asustor-vm@kauri 2027-01-01T06:24:39
  guests: vm:132
  periods:
  - ct:244 down planned (2027-01-01T06:23:35, 2027-01-01T06:25:04)
  - ct:241 down planned (2027-01-01T06:23:40, 2027-01-01T06:24:51)
  - vm:137 down planned (2027-01-01T06:23:43, 2027-01-01T06:24:48)
  - vm:134 down planned (2027-01-01T06:23:48, 2027-01-01T06:24:44)
  - vm:132 down planned (2027-01-01T06:23:53, 2027-01-01T06:24:42)
  - node:kauri down planned (2027-01-01T06:24:05, 2027-01-01T06:24:28)
  - storage:asustor-vm@kauri unreachable (by 2027-01-01T06:24:39, ongoing)
  - vm:132 down (2027-01-01T06:24:42, ongoing)
  cause: storage-refuses-login storage:asustor-vm@kauri stated
  status: ongoing
  status_of_bundle: ongoing
storage.nas-export-denied-repaired:
  lead: storage-refuses-login storage:filer@banyan 2026-12-31T11:03:40
  guests: vm:1101
  periods:
  - ct:1202 down planned (2026-12-31T11:02:57, 2026-12-31T11:03:58)
  - ct:1201 down planned (2026-12-31T11:03:01, 2026-12-31T11:03:53)
  - vm:1103 down planned (2026-12-31T11:03:03, 2026-12-31T11:03:49)
  - vm:1102 down planned (2026-12-31T11:03:06, 2026-12-31T11:03:45)
  - vm:1101 down planned (2026-12-31T11:03:09, 2026-12-31T11:03:43)
  - node:banyan down planned (2026-12-31T11:03:18, 2026-12-31T11:03:33)
  - storage:filer@banyan unreachable (by 2026-12-31T11:03:40, by 2026-12-31T11:09:39)
  - vm:1101 down (2026-12-31T11:03:43, 2026-12-31T11:09:53)
  cause: storage-refuses-login storage:filer@banyan stated
  status: recovered 2026-12-31T11:09:53
  status_of_bundle: ongoing
storage.nas-frozen-wrong-node-rebooted:
  lead: storage-offline storage:truenas@nuc 2026-12-30T22:42:42
  guests: ct:160 vm:150 vm:151
  periods:
  - storage:truenas@nuc unreachable (by 2026-12-30T22:42:42, by 2026-12-30T23:15:56)
  - storage:truenas@torre unreachable (by 2026-12-30T22:42:46, by 2026-12-30T23:15:45)
  - vm:151 hung (by 2026-12-30T22:42:46, 2026-12-30T23:15:38)
  - ct:160 down (2026-12-30T23:10:53, 2026-12-30T23:14:08)
  - vm:150 down (2026-12-30T23:10:58, 2026-12-30T23:13:54)
  - quorum:torre down (2026-12-30T23:11:07, 2026-12-30T23:13:45)
  - node:nuc down (2026-12-30T23:11:09, 2026-12-30T23:13:31)
  - vm:151 down (2026-12-30T23:15:38, 2026-12-30T23:16:49)
  cause: storage-offline storage:truenas@nuc unknown
  status: recovered 2026-12-30T23:16:49
  status_of_bundle: ongoing
storage.nas-full:
  lead: guest-was-paused node:cedar 2026-12-31T19:54:12
  guests: vm:105 vm:107
  periods:
  - vm:105 paused (after 2026-12-31T19:54:12, 2026-12-31T20:13:15)
  - vm:107 paused (after 2026-12-31T19:54:12, 2026-12-31T20:13:49)
  - storage:synology@cedar failing (by 2026-12-31T19:54:23, by 2026-12-31T20:12:25)
  cause: guest-was-paused node:cedar weighed
  status: recovered 2026-12-31T20:13:49
  status_of_bundle: ongoing
storage.nfs-hang-in-backup:
  lead: nas-not-responding storage:nas@pve 2026-12-23T01:30:52
  guests: ct:200 ct:201 vm:100 vm:101 vm:102
  periods:
  - lock:ct:201 failing (by 2026-12-23T01:30:01, by 2026-12-23T04:05:38)
  - backup:ct:201 hung (2026-12-23T01:30:01, 2026-12-23T03:53:17)
  - storage:nas@pve unreachable (by 2026-12-23T01:30:52, by 2026-12-23T04:06:22)
  - backup:ct:201 failing (2026-12-23T03:53:17, by 2026-12-23T04:16:12)
  - ct:201 down (2026-12-23T04:00:38, 2026-12-23T04:05:38)
  - ct:200 down (2026-12-23T04:00:42, 2026-12-23T04:05:36)
  - vm:102 down (2026-12-23T04:00:45, 2026-12-23T04:05:30)
  - vm:101 down (2026-12-23T04:00:55, 2026-12-23T04:05:26)
  - vm:100 down (2026-12-23T04:01:13, 2026-12-23T04:05:22)
  - node:pve down (2026-12-23T04:01:31, 2026-12-23T04:05:15)
  cause: nas-not-responding storage:nas@pve unknown
  status: recovered 2026-12-23T04:06:22
  status_of_bundle: ongoing
storage.paused-on-full-directory:
  lead: guest-paused-on-io-error guest:vm:102 2026-12-29T17:02:51
  guests: vm:102
  periods:
  - vm:102 paused (unknown, ongoing)
  cause: share-full storage:ssd@pve1 linked
  status: ongoing
  status_of_bundle: ongoing
storage.pool-missing-after-reboot:
  lead: pool-missing storage:local-zfs@pve 2027-01-03T06:40:25
  guests: ct:102 ct:103 vm:100
  periods:
  - ct:103 down planned (2027-01-03T06:39:30, 2027-01-03T06:40:29)
  - ct:102 down planned (2027-01-03T06:39:37, 2027-01-03T06:40:29)
  - vm:101 down planned (2027-01-03T06:39:40, 2027-01-03T06:40:33)
  - vm:100 down planned (2027-01-03T06:39:45, 2027-01-03T06:40:29)
  - node:pve down planned (2027-01-03T06:39:59, 2027-01-03T06:40:11)
  - storage:local-zfs@pve unreachable (by 2027-01-03T06:40:25, after 2027-01-03T06:42:40)
  - ct:102 down (2027-01-03T06:40:29, 2027-01-03T06:43:00)
  - ct:103 down (2027-01-03T06:40:29, 2027-01-03T06:43:08)
  - vm:100 down (2027-01-03T06:40:29, 2027-01-03T06:42:56)
  cause: pool-missing storage:local-zfs@pve unknown
  status: recovered 2027-01-03T06:43:08
  status_of_bundle: recovered
storage.pool-not-ready-at-boot:
  lead: guest-start-failed node:vh-lab1 2027-01-02T02:15:59
  guests: ct:3102 vm:3001
  periods:
  - ct:3102 down (2027-01-02T02:15:59, 2027-01-02T02:18:52)
  - vm:3001 down (2027-01-02T02:15:59, 2027-01-02T02:18:41)
  cause: guest-start-failed node:vh-lab1 stated
  status: recovered 2027-01-02T02:18:52
  status_of_bundle: ongoing
storage.root-full-of-backups:
  lead: backups-on-system-disk storage:usb@pve 2026-12-22T21:30:59
  guests: ct:201
  periods:
  - storage:local@pve failing (by 2026-12-22T21:30:59, by 2026-12-22T22:56:29)
  - storage:usb@pve failing (by 2026-12-22T21:30:59, by 2026-12-22T22:56:29)
  - service:pve-cluster@pve failing (2026-12-22T21:40:04, 2026-12-22T22:57:07)
  - backup:ct:201 failing (2026-12-22T22:00:00, by 2026-12-22T22:58:25)
  cause: backups-on-system-disk storage:usb@pve stated
  status: recovered 2026-12-22T22:57:07
  status_of_bundle: ongoing
storage.share-hangs-in-backup:
  lead: storage-offline storage:synology@pve1 2026-12-29T13:21:45
  periods:
  - storage:synology@pve1 unreachable (by 2026-12-29T13:21:45, ongoing)
  cause: storage-offline storage:synology@pve1 unknown
  status: ongoing
  status_of_bundle: ongoing
storage.share-hangs-until-reset:
  lead: boot-without-shutdown node:pve1 2026-12-29T13:23:16
  guests: ct:200 ct:201 vm:100 vm:101
  periods:
  - storage:synology@pve1 unreachable (by 2026-12-29T13:21:45, 2026-12-29T13:23:27)
  - backup:ct:200 failing (after 2026-12-29T13:23:16, by 2026-12-29T13:23:52)
  - node:pve1 down (after 2026-12-29T13:23:16, 2026-12-29T13:23:23)
  - ct:200 down (after 2026-12-29T13:23:16, 2026-12-29T13:23:42)
  - ct:201 down (after 2026-12-29T13:23:16, 2026-12-29T13:23:46)
  - vm:100 down (after 2026-12-29T13:23:16, 2026-12-29T13:23:32)
  - vm:101 down (after 2026-12-29T13:23:16, 2026-12-29T13:23:37)
  cause: boot-without-shutdown node:pve1 unknown
  status: recovered 2026-12-29T13:23:46
  status_of_bundle: recovered
storage.storage-full:
  lead: recorded-guest-pause guest:vm:7003 2026-12-30T11:50:40
  guests: vm:7003
  periods:
  - vm:7003 paused (2026-12-30T11:50:40, 2026-12-30T11:52:20)
  - storage:ssd@pve-west failing (by 2026-12-30T11:50:44, by 2026-12-30T11:52:14)
  cause: recorded-guest-pause guest:vm:7003 weighed
  fix:
  - likely_fix 2026-12-30T11:52:13 femi
  status: recovered 2026-12-30T11:52:20
  status_of_bundle: recovered
storage.storage-only-disabled:
  lead: storage-offline storage:synology@cedar 2026-12-31T20:08:00
  guests: vm:105 vm:107
  periods:
  - storage:synology@cedar unreachable (by 2026-12-31T20:08:00, after 2026-12-31T20:14:15)
  - vm:105 hung (by 2026-12-31T20:08:00, 2026-12-31T20:12:07)
  - vm:107 hung (by 2026-12-31T20:08:00, 2026-12-31T20:13:23)
  - vm:105 down (2026-12-31T20:12:07, ongoing)
  - vm:107 down (2026-12-31T20:13:23, ongoing)
  cause: storage-offline storage:synology@cedar unknown
  status: ongoing
  status_of_bundle: ongoing
storage.thin-pool-full:
  lead: thin-pool-full storage:local-lvm@pve 2026-12-22T21:35:28
  guests: ct:200 ct:201 vm:101
  periods:
  - storage:local-lvm@pve failing (by 2026-12-22T21:35:28, 2026-12-22T23:54:30)
  - ct:200 hung (by 2026-12-22T21:35:28, 2026-12-22T23:56:07)
  - ct:201 hung (by 2026-12-22T21:35:28, 2026-12-22T23:56:33)
  - vm:101 paused (after 2026-12-22T21:35:28, 2026-12-22T23:55:51)
  - ct:200 down (2026-12-22T23:56:07, 2026-12-22T23:56:21)
  - ct:201 down (2026-12-22T23:56:33, 2026-12-22T23:56:50)
  cause: thin-pool-full storage:local-lvm@pve stated
  fix:
  - fix 2026-12-22T23:54:30 root
  status: recovered 2026-12-22T23:56:50
  status_of_bundle: ongoing
storage.thin-pool-not-activated:
  lead: boot-without-shutdown node:pve 2026-12-22T21:14:00
  guests: ct:200 ct:201 vm:100 vm:101 vm:102
  periods:
  - node:pve down (after 2026-12-22T21:14:00, 2026-12-22T21:20:59)
  - ct:200 down (after 2026-12-22T21:14:00, 2026-12-22T23:51:46)
  - ct:201 down (after 2026-12-22T21:14:00, 2026-12-22T23:52:30)
  - vm:100 down (after 2026-12-22T21:14:00, 2026-12-22T23:50:53)
  - vm:101 down (after 2026-12-22T21:14:00, 2026-12-22T23:50:57)
  - vm:102 down (after 2026-12-22T21:14:00, 2026-12-22T21:21:48)
  - storage:local-lvm@pve down (by 2026-12-22T21:21:04, 2026-12-22T23:50:33)
  cause: boot-without-shutdown node:pve unknown
  status: recovered 2026-12-22T23:52:30
  status_of_bundle: ongoing
storage.thin-pool-still-full:
  lead: thin-pool-full storage:local-lvm@pve 2026-12-21T18:09:14
  guests: vm:100
  periods:
  - storage:local-lvm@pve failing (by 2026-12-21T18:09:14, ongoing)
  - vm:100 hung (by 2026-12-21T18:09:14, ongoing)
  cause: thin-pool-full storage:local-lvm@pve unknown
  status: ongoing
  status_of_bundle: ongoing
storage.zfs-pool-fills:
  lead: guest-paused-on-io-error guest:vm:1000 2027-01-03T06:55:08
  guests: ct:1001 ct:1003 vm:1000
  periods:
  - replication:1000-0 failing (2027-01-03T06:53:07, after 2027-01-03T06:53:07)
  - replication:1000-1 failing (2027-01-03T06:53:11, after 2027-01-03T06:53:11)
  - replication:1001-1 failing (2027-01-03T06:53:26, after 2027-01-03T06:53:26)
  - ct:1003 failing (by 2027-01-03T06:55:41, ongoing)
  - vm:1000 paused (unknown, ongoing)
  cause: share-full storage:local-zfs@px-c linked
  status: ongoing
  status_of_bundle: ongoing
storage.zvol-link-missing:
  lead: guest-start-stalled guest:vm:102 2026-12-30T09:24:21
  guests: vm:102
  periods:
  - vm:102 down (2026-12-30T09:24:10, 2026-12-30T09:25:58)
  cause: guest-start-stalled guest:vm:102 weighed
  fix:
  - likely_fix 2026-12-30T09:25:57 farah
  status: recovered 2026-12-30T09:25:58
  status_of_bundle: recovered
ticket.backup-killed-with-clients:
  lead: lock-held-by-task guest:ct:251 2027-01-02T01:56:55
  guests: ct:251
  periods:
  - backup:ct:251 failing (by 2027-01-02T01:56:05, by 2027-01-02T02:01:24)
  - ct:251 down (2027-01-02T01:56:47, 2027-01-02T02:01:03)
  - lock:ct:251 failing (by 2027-01-02T01:56:55, by 2027-01-02T02:00:37)
  cause: backup-task-aborted guest:ct:251 linked
  fix:
  - fix 2027-01-02T02:00:37
  status: recovered 2027-01-02T02:01:03
  status_of_bundle: ongoing
ticket.both-copies-run-with-clients:
  lead: running-on-two-nodes guest:vm:410 2027-01-02T01:55:55
  guests: ct:420 vm:410
  periods:
  - node:mill1 unreachable (2027-01-02T01:51:27, 2027-01-02T01:57:45)
  - ct:420 unreachable (2027-01-02T01:51:27, 2027-01-02T01:57:45)
  - vm:410 unreachable (2027-01-02T01:51:27, 2027-01-02T01:55:55)
  - qdevice:mill1 unreachable (2027-01-02T01:51:34, after 2027-01-02T01:57:44)
  - quorum:mill1 down (2027-01-02T01:51:34, 2027-01-02T01:57:45)
  - storage:nfs-vm@mill1 unreachable (by 2027-01-02T01:51:39, by 2027-01-02T01:58:09)
  - storage:nfs-bak@mill1 unreachable (by 2027-01-02T01:51:44, by 2027-01-02T01:58:04)
  - replication:410-0 failing (2027-01-02T01:56:06, after 2027-01-02T01:56:06)
  cause: running-on-two-nodes guest:vm:410 unknown
  status: recovered by 2027-01-02T01:59:20
  status_of_bundle: unknown
ticket.branch-office-offline:
  lead: reported-outage guest:vm:3001 2027-01-02T02:01:06
  periods:
  - vm:3001 failing (about 2027-01-02T02:01:06, about 2027-01-02T02:06:36)
  cause: reported-outage guest:vm:3001 unknown
  status: unknown reported 2027-01-02T02:08:00
  status_of_bundle: ongoing
ticket.container-disk-full:
  lead: guest-start-failed guest:ct:3101 2027-01-02T01:29:20
  guests: ct:3101
  periods:
  - ct:3101 down (2027-01-02T01:28:46, 2027-01-02T01:36:25)
  cause: guest-start-failed guest:ct:3101 weighed
  fix:
  - likely_fix 2027-01-02T01:34:20 root@pam
  status: recovered 2027-01-02T01:36:25
  status_of_bundle: ongoing
ticket.corosync-config-unparsable-with-clients:
  lead: start-without-quorum node:mill2 2027-01-02T01:54:18
  periods:
  - quorum:mill2 down (2027-01-02T01:54:18, 2027-01-02T01:58:25)
  - service:corosync-qdevice@mill2 down (2027-01-02T01:54:19, 2027-01-02T01:58:24)
  cause: corosync-crashed service:corosync@mill2 linked
  status: recovered 2027-01-02T01:58:25
  status_of_bundle: recovered
ticket.deployment-loses-page:
  lead: reported-outage guest:ct:250 2027-01-02T01:57:34
  periods:
  - ct:250 failing (about 2027-01-02T01:57:34, 2027-01-02T02:02:41)
  - ct:250 failing (2027-01-02T02:03:19, about 2027-01-02T02:03:59)
  cause: reported-outage guest:ct:250 unknown
  status: unknown reported 2027-01-02T02:06:00
  status_of_bundle: ongoing
ticket.fenced-after-corosync-stop-with-clients:
  lead: self-fence node:px-a 2027-01-02T01:25:00
  guests: ct:709 vm:601
  periods:
  - quorum:px-a down (2027-01-02T01:23:54, 2027-01-02T01:25:46)
  - node:px-a down (after 2027-01-02T01:25:00, 2027-01-02T01:25:29)
  - vm:601 down (after 2027-01-02T01:25:00, 2027-01-02T01:28:12)
  cause: corosync-stopped service:corosync@px-a linked
  status: recovered 2027-01-02T01:28:12
  status_of_bundle: recovered
ticket.guest-firewall-lacks-port:
  lead: reported-outage-with-defect guest:ct:3101 2027-01-02T02:16:56
  periods:
  - ct:3101 failing (about 2027-01-02T02:16:56, ongoing)
  cause: reported-outage-with-defect guest:ct:3101 stated
  status: unknown
  status_of_bundle: unknown
ticket.ha-rule-names-wrong-node:
  lead: boot-without-shutdown node:px-a 2027-01-02T01:19:51
  guests: vm:601
  periods:
  - node:px-a down (detected 2027-01-02T01:19:51, 2027-01-02T01:25:14)
  - vm:601 down (detected 2027-01-02T01:19:51, 2027-01-02T01:27:24)
  - replication:601-0 failing (2027-01-02T01:23:02, after 2027-01-02T01:23:02)
  cause: boot-without-shutdown node:px-a unknown
  status: recovered 2027-01-02T01:27:24
  status_of_bundle: recovered
ticket.hostname-on-loopback:
  lead: daemon-start-limit service:pve-cluster@larch 2027-01-02T02:09:06
  guests: ct:250 ct:251 vm:140 vm:141 vm:142
  periods:
  - ct:251 down planned (2027-01-02T02:06:19, 2027-01-02T02:09:06)
  - ct:250 down planned (2027-01-02T02:06:30, 2027-01-02T02:09:06)
  - vm:142 down planned (2027-01-02T02:06:34, 2027-01-02T02:09:06)
  - vm:141 down planned (2027-01-02T02:06:39, 2027-01-02T02:09:06)
  - vm:140 down planned (2027-01-02T02:06:44, 2027-01-02T02:09:06)
  - node:larch down planned (2027-01-02T02:07:01, 2027-01-02T02:09:02)
  - storage:qnap@larch down (2027-01-02T02:09:06, by 2027-01-02T02:14:25)
  - storage:qnap-dump@larch down (2027-01-02T02:09:06, by 2027-01-02T02:14:34)
  - service:pve-cluster@larch down (2027-01-02T02:09:06, 2027-01-02T02:13:56)
  - web:larch down (2027-01-02T02:09:06, by 2027-01-02T02:14:28)
  - ct:250 down (2027-01-02T02:09:06, 2027-01-02T02:14:36)
  - ct:251 down (2027-01-02T02:09:06, 2027-01-02T02:14:55)
  - vm:140 down (2027-01-02T02:09:06, 2027-01-02T02:14:25)
  - vm:141 down (2027-01-02T02:09:06, 2027-01-02T02:14:30)
  - vm:142 down (2027-01-02T02:09:06, 2027-01-02T02:14:34)
  - node:larch down (2027-01-02T02:10:29, 2027-01-02T02:13:51)
  cause: daemon-start-limit service:pve-cluster@larch stated
  status: recovered 2027-01-02T02:14:55
  status_of_bundle: recovered
ticket.hostname-overwritten:
  lead: daemon-crashed service:pve-cluster@larch 2027-01-02T02:27:53
  guests: ct:250 ct:251 vm:140 vm:141 vm:142
  periods:
  - ct:251 down planned (2027-01-02T02:25:41, 2027-01-02T02:27:53)
  - ct:250 down planned (2027-01-02T02:25:46, 2027-01-02T02:27:53)
  - vm:142 down planned (2027-01-02T02:25:50, 2027-01-02T02:27:53)
  - vm:141 down planned (2027-01-02T02:25:54, 2027-01-02T02:27:53)
  - vm:140 down planned (2027-01-02T02:25:57, 2027-01-02T02:27:53)
  - node:larch down planned (2027-01-02T02:26:00, 2027-01-02T02:27:52)
  - service:pve-cluster@larch down (2027-01-02T02:27:53, 2027-01-02T02:32:23)
  - web:larch down (2027-01-02T02:27:53, 2027-01-02T02:32:29)
  - ct:250 down (2027-01-02T02:27:53, 2027-01-02T02:32:45)
  - ct:251 down (2027-01-02T02:27:53, 2027-01-02T02:32:56)
  - vm:140 down (2027-01-02T02:27:53, 2027-01-02T02:32:36)
  - vm:141 down (2027-01-02T02:27:53, 2027-01-02T02:32:40)
  - vm:142 down (2027-01-02T02:27:53, 2027-01-02T02:32:44)
  - node:larch down (2027-01-02T02:30:29, 2027-01-02T02:32:20)
  cause: daemon-crashed service:pve-cluster@larch stated
  fix:
  - fix 2027-01-02T02:32:20
  status: recovered 2027-01-02T02:32:56
  status_of_bundle: recovered
ticket.iso-without-media:
  lead: guest-start-failed guest:vm:141 2027-01-02T01:31:37
  guests: vm:141
  periods:
  - vm:141 down (2027-01-02T01:30:38, 2027-01-02T01:36:28)
  cause: guest-start-failed guest:vm:141 stated
  status: recovered 2027-01-02T01:36:28
  status_of_bundle: ongoing
ticket.nas-boots-after-node-with-clients:
  lead: boot-without-shutdown node:vh-lab1 2027-01-02T02:12:16
  guests: ct:3101 ct:3102 vm:3001 vm:3002 vm:3003
  periods:
  - node:vh-lab1 down (after 2027-01-02T02:12:16, 2027-01-02T02:16:24)
  - ct:3101 down (after 2027-01-02T02:12:16, 2027-01-02T02:17:29)
  - ct:3102 down (after 2027-01-02T02:12:16, 2027-01-02T02:18:27)
  - vm:3001 down (after 2027-01-02T02:12:16, 2027-01-02T02:17:12)
  - vm:3002 down (after 2027-01-02T02:12:16, ongoing)
  - vm:3003 down (after 2027-01-02T02:12:16, 2027-01-02T02:17:27)
  - storage:truenas@vh-lab1 unreachable (by 2027-01-02T02:16:49, by 2027-01-02T02:19:37)
  - storage:dumps@vh-lab1 unreachable (by 2027-01-02T02:16:54, by 2027-01-02T02:19:32)
  cause: boot-without-shutdown node:vh-lab1 unknown
  status: ongoing
  status_of_bundle: ongoing
ticket.networking-disabled-with-clients:
  lead: booted-without-network node:larch 2027-01-02T02:10:25
  guests: ct:250 ct:251 ct:259 vm:140 vm:141 vm:142
  periods:
  - ct:259 down planned (2027-01-02T02:07:41, 2027-01-02T02:11:05)
  - ct:251 down planned (2027-01-02T02:07:47, 2027-01-02T02:11:05)
  - ct:250 down planned (2027-01-02T02:08:01, 2027-01-02T02:11:05)
  - vm:142 down planned (2027-01-02T02:08:05, 2027-01-02T02:11:05)
  - vm:141 down planned (2027-01-02T02:08:09, 2027-01-02T02:11:05)
  - vm:140 down planned (2027-01-02T02:08:14, 2027-01-02T02:11:05)
  - node:larch down planned (2027-01-02T02:08:24, 2027-01-02T02:10:25)
  - storage:qnap-dump@larch unreachable (2027-01-02T02:10:25, after 2027-01-02T02:12:39)
  - storage:qnap@larch unreachable (2027-01-02T02:10:25, after 2027-01-02T02:12:39)
  - node:larch unreachable (2027-01-02T02:10:25, 2027-01-02T02:12:39)
  - ct:250 down (2027-01-02T02:11:05, 2027-01-02T02:13:00)
  - ct:251 down (2027-01-02T02:11:05, 2027-01-02T02:13:07)
  - ct:259 down (2027-01-02T02:11:05, 2027-01-02T02:15:00)
  - vm:140 down (2027-01-02T02:11:05, 2027-01-02T02:12:50)
  - vm:141 down (2027-01-02T02:11:05, 2027-01-02T02:12:55)
  - vm:142 down (2027-01-02T02:11:05, 2027-01-02T02:12:59)
  cause: booted-without-network node:larch stated
  fix:
  - fix 2027-01-02T02:12:39
  status: recovered 2027-01-02T02:15:00
  status_of_bundle: recovered
ticket.nic-disconnected:
  lead: guest-reconnected guest:vm:141 2027-01-02T01:57:33
  guests: vm:141
  periods:
  - vm:141 unreachable (2027-01-02T01:57:33, 2027-01-02T02:03:17)
  - vm:141 down (2027-01-02T02:03:17, 2027-01-02T02:03:55)
  cause: guest-reconnected guest:vm:141 stated
  trigger:
  - trigger 2027-01-02T01:57:33 root@pam
  fix:
  - fix 2027-01-02T02:03:32 root@pam
  status: recovered 2027-01-02T02:03:55
  status_of_bundle: ongoing
ticket.pool-not-ready-at-boot:
  lead: guest-start-failed node:vh-lab1 2027-01-02T02:15:59
  guests: ct:3102 vm:3001
  periods:
  - ct:3102 down (2027-01-02T02:15:59, 2027-01-02T02:18:52)
  - vm:3001 down (2027-01-02T02:15:59, 2027-01-02T02:18:41)
  cause: guest-start-failed node:vh-lab1 stated
  status: recovered 2027-01-02T02:18:52
  status_of_bundle: ongoing
ticket.proxy-log-directory-missing:
  lead: proxy-without-access-log node:larch 2027-01-02T01:31:05
  periods:
  - web:larch failing (2027-01-02T01:31:05, 2027-01-02T01:35:05)
  cause: proxy-without-access-log node:larch stated
  status: recovered 2027-01-02T01:35:05
  status_of_bundle: ongoing
ticket.proxy-log-owned-by-root:
  lead: proxy-without-access-log node:vh-lab1 2027-01-02T02:06:58
  guests: ct:3101 ct:3102 vm:3001 vm:3002 vm:3003
  periods:
  - ct:3102 down planned (2027-01-02T02:06:25, 2027-01-02T02:10:40)
  - ct:3101 down planned (2027-01-02T02:06:35, 2027-01-02T02:10:18)
  - vm:3003 down planned (2027-01-02T02:06:39, 2027-01-02T02:10:17)
  - vm:3002 down planned (2027-01-02T02:06:44, 2027-01-02T02:10:12)
  - vm:3001 down planned (2027-01-02T02:06:50, 2027-01-02T02:10:06)
  - node:vh-lab1 down planned (2027-01-02T02:07:03, 2027-01-02T02:09:06)
  - web:vh-lab1 down (2027-01-02T02:09:51, by 2027-01-02T02:15:15)
  - ct:3102 down (2027-01-02T02:11:18, 2027-01-02T02:14:50)
  - ct:3101 down (2027-01-02T02:11:24, 2027-01-02T02:14:30)
  - vm:3003 down (2027-01-02T02:11:26, 2027-01-02T02:14:29)
  - vm:3002 down (2027-01-02T02:11:29, 2027-01-02T02:14:23)
  - vm:3001 down (2027-01-02T02:11:32, 2027-01-02T02:14:19)
  - node:vh-lab1 down (2027-01-02T02:11:38, 2027-01-02T02:13:39)
  cause: proxy-without-access-log node:vh-lab1 stated
  status: recovered by 2027-01-02T02:15:15
  status_of_bundle: recovered
ticket.qmeventd-not-running:
  lead: reboot-without-qmeventd guest:vm:141 2027-01-02T02:10:18
  guests: vm:141
  periods:
  - service:qmeventd@larch down planned (2027-01-02T02:08:53, 2027-01-02T02:13:45)
  - vm:141 hung (by 2027-01-02T02:10:18, 2027-01-02T02:13:48)
  - vm:141 down (2027-01-02T02:13:48, 2027-01-02T02:14:06)
  cause: reboot-without-qmeventd guest:vm:141 stated
  fix:
  - likely_fix 2027-01-02T02:13:45 root
  status: recovered 2027-01-02T02:14:06
  status_of_bundle: recovered
ticket.reset-damages-root-disk:
  lead: boot-without-shutdown node:vh-lab1 2027-01-02T01:21:14
  guests: ct:3101 ct:3102 vm:3001 vm:3002 vm:3003
  periods:
  - node:vh-lab1 down (after 2027-01-02T01:21:14, 2027-01-02T01:21:41)
  - ct:3101 down (after 2027-01-02T01:21:14, 2027-01-02T01:27:15)
  - ct:3102 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:56)
  - vm:3001 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:19)
  - vm:3002 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:26)
  - vm:3003 down (after 2027-01-02T01:21:14, 2027-01-02T01:23:37)
  cause: boot-without-shutdown node:vh-lab1 unknown
  status: recovered 2027-01-02T01:27:15
  status_of_bundle: recovered
ticket.start-hook-fails-with-clients:
  lead: guest-start-failed guest:ct:3102 2027-01-02T02:01:02
  guests: ct:3102
  periods:
  - ct:3102 down (2027-01-02T02:00:20, ongoing)
  cause: guest-start-failed guest:ct:3102 unknown
  status: ongoing
  status_of_bundle: ongoing
ticket.wrong-guest-destroyed-with-clients:
  lead: guest-deleted-and-restored guest:ct:250 2027-01-02T01:45:12
  guests: ct:250
  periods:
  - ct:250 down (2027-01-02T01:45:12, 2027-01-02T01:51:04)
  cause: guest-deleted-and-restored guest:ct:250 stated
  fix:
  - fix 2027-01-02T01:50:22 root@pam
  status: recovered 2027-01-02T01:51:04
  status_of_bundle: recovered
