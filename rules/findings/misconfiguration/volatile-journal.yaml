id: volatile-journal
class: misconfiguration
title: "The journal of {node} is not stored on disk"
summary: "The journal of {node} is not persistent[[ (journald.conf sets Storage={risk.fields.setting})]], so its messages are lost at every reboot or reset."
check: "Persistence of the journal"
course: fault
headline:  # A common design choice has no verb forms, so it does not lead the report of a healthy cluster.
  consequence: "A reset erases the journal that would explain it."
criticality: medium
severity_reason: "the messages that would explain a reset are lost with it"
confidence: 0.9
per: node
find:
  - {as: risk, state: config.journal, on: same}
diagnose:
  - text: "Save the journal of {node} before the next reboot, because it is stored only in memory"
    on: "{node}"
    command: "journalctl -o short-iso-precise | gzip > $(mktemp /root/journal-XXXXXX.txt.gz)"
avoid:
  - text: "Do not reboot {node} before its journal is saved"
fix: []
prevent:
  - text: "Set `Storage=persistent` in /etc/systemd/journald.conf, then restart systemd-journald"
why: |
  A journal in memory is lost when the node is fenced, crashes or loses power. The cause can then be determined only
  from other logs, such as those of its peers.
not_to_confuse:
  - "A node that also writes text logs with rsyslog, which survive a reboot."
references:
  - https://www.freedesktop.org/software/systemd/man/latest/journald.conf.html
examples:
  - name: set so
    files:
      alpha/etc/systemd/journald.conf: |
        [Journal]
        Storage=volatile
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the default
    files:
      alpha/etc/systemd/journald.conf: |
        [Journal]
        #Storage=auto
    expect: {fires: false}
  - name: a text log is kept beside it
    files:
      alpha/etc/systemd/journald.conf: |
        [Journal]
        Storage=volatile
      alpha/var/log/syslog: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {fires: false}
  - name: no journald.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
