id: notification-not-delivered
class: task_failure
title: "A notification[[ from {node}]] was not delivered"
summary: "A notification[[ from {node}]] could not be delivered[[ to {lost.fields.target}]]: “{lost.quote}”."
headline:
  subject: "A notification[[ from {node}]]"
  says: "could not be delivered"
check: "Undelivered notifications"
course: event
criticality: low
severity_reason: "failures can go unnoticed when notifications are not delivered"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: lost, event: [notification.failed, ha_notification_failed], on: same}
diagnose:
  - text: "List the notification targets and check which are enabled"
    on: "any node"
    command: "pvesh get /cluster/notifications/targets"
avoid: []
fix:
  - text: "Fix the settings of the notification target, then send a test notification (Datacenter > Notifications)"
    aim: restore
why: |
  A delivery failure does not mean that the task itself failed. However, later failures can go unnoticed while
  notifications are not delivered.
not_to_confuse:
  - "A failed backup, which its own task log reports."
references:
  - https://pve.proxmox.com/pve-docs/chapter-notifications.html
examples:
  - name: the mail server refuses
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha vzdump[1501]: ERROR: could not notify via target `ops-mail`: could not notify via endpoint(s): ops-mail
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it is delivered
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha vzdump[1501]: INFO: notified via target `ops-mail`
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
