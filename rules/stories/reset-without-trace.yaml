id: reset-without-trace
title: A node went down and logged no reason
rules: boot-without-shutdown
facts: node_reset
when: [log_end, is_first]
unless: [cause, reason, has_hint]
sentences:
  - role: trigger
    text: "The log of {nodes} ends without a shutdown or a reason for stopping."
    at: log_end
    unless: has_long_silence
    link: without a shutdown
examples:
  - name: the log stops in ordinary traffic
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 01:00:30 alpha pvestatd[1820]: starting server
        Mar 14 02:12:00 alpha CRON[2203]: (root) CMD (true)
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:31 alpha kernel: [    1.100000] EXT4-fs (dm-1): recovery complete
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect:
      says: ["At 02:12:00, alpha went down unexpectedly", "The log of alpha ends without a shutdown"]
      never: [rejoined]
  - name: login records cannot show that no reason was logged
    files:
      alpha/last.txt: |
        reboot   system boot  6.8.12-4-pve     Sat Mar 14 04:40   still running
        reboot   system boot  6.8.12-4-pve     Fri Mar 13 21:10 - 04:38  (07:28)
        reboot   system boot  6.8.12-4-pve     Thu Mar 12 08:00 - 04:38 (1+20:38)

        wtmp begins Thu Mar 12 08:00:09 2026
    expect: {says: alpha went down unexpectedly, never: reason for stopping}
