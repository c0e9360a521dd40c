# Time: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [clock_stepped, clock_wrong]
  verdict: depends
  when: >-
    A correction of about one second or less, or one right after boot, is normal. A larger one on a running node can
    disturb HA, Ceph and replication.
  diagnose: [time, time-sources]
  rules: [clock-stepped]
- kinds: [time.jump_detected, time.stepped]
  verdict: trouble
  diagnose: [time, time-sources]
  rules: [clock-stepped]
- kinds: [time.lost_at_boot]
  verdict: trouble
  diagnose: [time]
  rules: [clock-lost-at-boot]
- kinds: [time.unsynchronised]
  verdict: depends
  when: It is harmless at boot or if a time source is selected soon afterward. Otherwise, the clock of the node drifts.
  diagnose: [time, time-sources]
- kinds: [time.source]
  where: {"false": {not: ""}}
  means: The chrony service ignores a time source because its time differs from that of the other sources.
  verdict: depends
  when: It is harmless if the remaining time sources agree with each other.
  diagnose: [time-sources]
- kinds: [time.source]
  where: {state: offline}
  means: The chrony service marked a time source as offline.
  verdict: depends
  when: It is expected while the network is down or restarting. The node needs at least one reachable time source.
  diagnose: [time-sources]
- kinds: [time.changed, clock_jump, clock_jump_symptom]
  verdict: depends
  when: >-
    It is harmless after a small correction, at boot or after a planned change. If it recurs, the clocks are not
    synchronized.
  diagnose: [time]
  rules: [clock-stepped]
- kinds: [clock_synchronized, time.source, time.rtc_read]
  verdict: harmless
