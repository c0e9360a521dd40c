# Tools that replicate ZFS datasets outside of `pvesr`: syncoid, znapzend, pve-zsync and `zfs send | zfs recv` itself.
# Scripts and cron jobs log this output under any name, so most signatures name no program.
# A signature ID begins with the name of its tool. The errors of ZFS itself are listed with those of `pvesr`.
- id: syncoid.sending
  kind: zfs_send.started
  says: The syncoid tool started to send the snapshots of a dataset.
  match: '(?:Sending incremental |Sending oldest full snapshot |sending newest full snapshot |Updating new target filesystem with incremental |Resuming interrupted zfs send/receive from )(?P<source>(?:[^\s/:]+:)?[^\s@#]+)(?:[@#]\S+(?: \.\.\. \S+)?)?(?: to (?:new target filesystem )?(?P<target>[^\s(]*[^\s(:])| \(|:$)'
  source: 'jimsalterjrs/sanoid:syncoid'
  severity: info
  samples:
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: Sending incremental rpool/data/vm-120-disk-0@hourly_1 ... hourly_2 (~ 4 KB):'
      fields: {source: 'rpool/data/vm-120-disk-0'}
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: INFO: Sending incremental root@beta:rpool/data/vm-120-disk-0@hourly_1 ... hourly_2 to vault/vm-120-disk-0 (~ 4 KB):'
      fields: {source: 'root@beta:rpool/data/vm-120-disk-0', target: 'vault/vm-120-disk-0'}
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: INFO: Sending oldest full snapshot rpool/data@hourly_1 to new target filesystem root@vault:cold/data (~ 9 GB):'
      fields: {source: 'rpool/data', target: 'root@vault:cold/data'}
  not:
    - 'Mar 14 02:00:01 alpha syncoid[4101]: sending incremental file list'
- id: syncoid.no-common-snapshot
  kind: zfs_send.diverged
  says: The syncoid tool refused to replicate a dataset because its target exists and has no snapshot in common with it.
  match: 'Target (?:(?P<target>\S+) )?exists but has no (?:snapshots matching with (?P<source>[^\s!]+)|snapshots match|matching snapshots)|Cowardly refusing to destroy your existing target'
  source: 'jimsalterjrs/sanoid:syncoid'
  severity: err
  samples:
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: CRITICAL ERROR: Target cold/vm-120-disk-0 exists but has no snapshots matching with rpool/data/vm-120-disk-0!'
      fields: {target: 'cold/vm-120-disk-0', source: 'rpool/data/vm-120-disk-0'}
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: target. Cowardly refusing to destroy your existing target.'
      fields: {}
  not:
    - 'Mar 14 02:00:01 alpha syncoid[4101]: NEWEST SNAPSHOT: hourly_2'
- id: syncoid.failed
  kind: zfs_send.failed
  says: A command that syncoid ran failed, so a dataset was not replicated.
  match: 'CRITICAL ERROR: +(?P<command>.*?\bzfs (?:send|snapshot|receive) .*)|CRITICAL ERROR: (?P<reason>ssh connection echo test failed for (?P<host>\S+).*|(?:snapshots|bookmarks) couldn''t be listed for (?P<source>\S+).*|no datasets found|--no-sync-snap is set.*)'
  quoting: true
  source: 'jimsalterjrs/sanoid:syncoid'
  severity: err
  samples:
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: CRITICAL ERROR:  zfs send -I ''tank/a''@''1'' ''tank/a''@''2'' | zfs receive -s -F ''cold/a'' 2>&1 failed: 256'
      fields: {command: 'zfs send -I ''tank/a''@''1'' ''tank/a''@''2'' | zfs receive -s -F ''cold/a'' 2>&1 failed: 256'}
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: CRITICAL ERROR: ssh connection echo test failed for root@vault with exit code 255'
      fields: {reason: 'ssh connection echo test failed for root@vault with exit code 255', host: 'root@vault'}
  not:
    - 'Mar 14 02:00:01 alpha syncoid[4101]: WARN: mbuffer not available on target - sync will continue without target buffering.'
- id: syncoid.target-busy
  kind: zfs_send.failed
  says: The syncoid tool skipped a dataset because an earlier transfer to it was still running.
  match: 'Cannot sync now: (?P<reason>(?P<target>\S+) is already target of a zfs receive process)'
  source: 'jimsalterjrs/sanoid:syncoid'
  severity: warning
  samples:
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: WARNING: Cannot sync now: cold/a is already target of a zfs receive process.'
      fields: {reason: 'cold/a is already target of a zfs receive process', target: 'cold/a'}
  not:
    - 'Mar 14 02:00:01 alpha syncoid[4101]: NEWEST SNAPSHOT: hourly_2'
- id: syncoid.no-source-snapshot
  kind: zfs_send.failed
  says: The syncoid tool skipped a dataset because it has no snapshot, and syncoid was not allowed to create one.
  match: 'CRITICAL: (?P<reason>no snapshots exist on source(?: (?P<source>[^\s,]+))?), and you asked for'
  source: 'jimsalterjrs/sanoid:syncoid'
  severity: warning
  samples:
    - line: 'Mar 14 02:00:01 alpha syncoid[4101]: WARNING: CRITICAL: no snapshots exist on source tank/a, and you asked for --no-sync-snap.'
      fields: {reason: 'no snapshots exist on source tank/a', source: 'tank/a'}
  not:
    - 'Mar 14 02:00:01 alpha syncoid[4101]: INFO: no snapshots on source newer than hourly_2 on target. Nothing to do, not syncing.'
- id: znapzend.sending
  kind: zfs_send.started
  says: The znapzend daemon started to send the snapshots of a dataset.
  match: '\bsending snapshots from (?P<source>\S+) to (?P<target>\S+)'
  source: 'oetiker/znapzend:lib/ZnapZend.pm, lib/ZnapZend/ZFS.pm'
  severity: info
  samples:
    - line: 'Mar 14 02:00:01 alpha znapzend[4101]: sending snapshots from rpool/data/vm-120-disk-0 to root@vault:cold/vm-120-disk-0'
      fields: {source: 'rpool/data/vm-120-disk-0', target: 'root@vault:cold/vm-120-disk-0'}
  not:
    - 'Mar 14 02:00:01 alpha znapzend[4101]: starting work on backupSet rpool/data'
- id: znapzend.no-common-snapshot
  kind: zfs_send.diverged
  says: The znapzend daemon did not replicate a dataset because its target has snapshots, but none in common with the source.
  match: 'ERROR: snapshot\(s\) exist on destination, but no common(?: found on source and destination:? clean up destination (?P<target>[^\s(]+))?'
  source: 'oetiker/znapzend:lib/ZnapZend.pm, lib/ZnapZend/ZFS.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:00:01 alpha znapzend[4101]: ERROR: snapshot(s) exist on destination, but no common found on source and destination: clean up destination cold/vm-120-disk-0 (i.e. destroy existing snapshots)'
      fields: {target: 'cold/vm-120-disk-0'}
  not:
    - 'Mar 14 02:00:01 alpha znapzend[4101]: cleaning up snapshots on cold/vm-120-disk-0'
- id: znapzend.send-failed
  kind: zfs_send.failed
  says: The znapzend daemon could not send the snapshots of a dataset to its target.
  match: 'ERROR: (?P<reason>cannot send snapshots to (?P<target>\S+)(?: on (?P<host>\S+))?)'
  source: 'oetiker/znapzend:lib/ZnapZend.pm, lib/ZnapZend/ZFS.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:00:01 alpha znapzend[4101]: ERROR: cannot send snapshots to cold/vm-120-disk-0 on root@vault'
      fields: {reason: 'cannot send snapshots to cold/vm-120-disk-0 on root@vault', target: 'cold/vm-120-disk-0', host: 'root@vault'}
  not:
    - 'Mar 14 02:00:01 alpha znapzend[4101]: sending snapshots from tank/a to cold/a'
- id: znapzend.target-offline
  kind: zfs_send.failed
  says: The znapzend daemon skipped a target that does not exist or is unreachable.
  match: '(?P<reason>destination ''(?P<target>[^'']+)'' does not exist or is offline)'
  source: 'oetiker/znapzend:lib/ZnapZend.pm, lib/ZnapZend/ZFS.pm'
  severity: warning
  samples:
    - line: 'Mar 14 02:00:01 alpha znapzend[4101]: destination ''root@vault:cold/data'' does not exist or is offline; ignoring it for this round...'
      fields: {reason: 'destination ''root@vault:cold/data'' does not exist or is offline', target: 'root@vault:cold/data'}
  not:
    - 'Mar 14 02:00:01 alpha znapzend[4101]: sending snapshots from tank/a to cold/a'
- id: znapzend.cleanup-suspended
  kind: zfs_send.run_failed
  says: The znapzend daemon keeps the old snapshots of a source because it could not send to a target.
  match: 'ERROR: suspending (?:recursive )?cleanup (?:of )?source (?:dataset )?(?:(?P<dataset>\S+) )?because '
  source: 'oetiker/znapzend:lib/ZnapZend.pm, lib/ZnapZend/ZFS.pm'
  severity: err
  samples:
    - line: 'Mar 14 02:00:01 alpha znapzend[4101]: ERROR: suspending cleanup source dataset rpool/data because 2 send task(s) failed:'
      fields: {dataset: 'rpool/data'}
  not:
    - 'Mar 14 02:00:01 alpha znapzend[4101]: cleaning up snapshots on rpool/data'
- id: znapzend.done
  kind: zfs_send.finished
  says: The znapzend daemon finished a run for a set of datasets, with or without errors.
  match: 'done with backupset (?P<dataset>\S+) in '
  source: 'oetiker/znapzend:lib/ZnapZend.pm, lib/ZnapZend/ZFS.pm'
  severity: info
  samples:
    - line: 'Mar 14 02:00:01 alpha znapzend[4101]: done with backupset rpool/data in 31 seconds'
      fields: {dataset: 'rpool/data'}
  not:
    - 'Mar 14 02:00:01 alpha znapzend[4101]: starting work on backupSet rpool/data'
- id: zfs.typed-transfer
  kind: zfs_send.command
  says: A user or cron started a ZFS transfer outside of the built-in replication.
  match: '(?:[#$] |Cron <\S+> |^\s*)(?P<command>(?:sudo )?(?:\S*/)?(?:syncoid (?:-\S+ )*\S+/|pve-zsync sync |(?:ssh .*)?zfs send .*\|.*\bzfs (?:recv|receive) ).*)'
  general: true
  source: 'openzfs/zfs:cmd/zfs/zfs_main.c; jimsalterjrs/sanoid:syncoid'
  severity: info
  samples:
    - line: 'root@alpha:~# zfs send -i @1 tank/a@2 | ssh vault zfs recv cold/a'
      fields: {command: 'zfs send -i @1 tank/a@2 | ssh vault zfs recv cold/a'}
  not:
    - 'root@alpha:~# zfs list -t snapshot'
