id: email-not-delivered
class: misconfiguration
check: "Mail delivery"
title: "Mail[[ from {node}]] could not be delivered"
summary: "Postfix[[ on {node}]] could not deliver mail: “{mail.fields.reason}”. Alerts about failed backups and disks may not have reached anyone."
headline:
  subject: "Mail[[ from {node}]]"
  says: "could not be delivered"
  detail: "{mail.fields.reason}"
course: event
criticality: low
severity_reason: "failures can go unnoticed when mail is not delivered"
criticality_when:
  - {to: medium, because: "the alert about a failed backup may not have reached anyone", when: {event: backup.guest_failed, on: same, between: [mail.start - 12h, mail.start]}}
confidence: 0.95
per: node
merge: 7d
find:
  - {as: mail, event: mail.undelivered, where: {reason: {lacks: "said: 4"}}, on: same}
diagnose:
  - text: "Check whether mail is waiting in the queue"
    on: "{node}"
    command: "postqueue -p"
    expect: "the queue is empty."
avoid: []
fix: []
prevent:
  - text: "Rebuild the alias database, without which local mail is not delivered"
    on: "{node}"
    command: "newaliases"
    where: {reason: {contains: alias}}
  - text: "Configure a mail relay or an SMTP target, because mail was not delivered, then send a test notification (Datacenter > Notifications)"
    where: {reason: {lacks: alias}}
why: |
  By default, Proxmox VE hands its notifications to Postfix and reports them as sent, even if Postfix cannot deliver them.
not_to_confuse:
  - "A receiving server that asks for a later attempt (greylisting)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-notifications.html
examples:
  - name: the alias database is missing
    lines:
      alpha: |
        Mar 14 02:13:07 alpha postfix/local[6702]: 7D2A41C0E: to=<root@alpha.example.net>, relay=local, delay=0.02, dsn=4.3.0, status=deferred (alias database unavailable)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: greylisting
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha postfix/smtp[6100]: 7D2A41C0E: to=<ops@example.net>, relay=mx.example.net[192.0.2.25]:25, delay=1, dsn=4.2.0, status=deferred (host mx.example.net[192.0.2.25] said: 450 4.2.0 Greylisted)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
