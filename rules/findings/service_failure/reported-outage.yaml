id: reported-outage
class: service_failure
title: "{ticket.fields.label} {ticket.fields.confirmed}"
summary: "{ticket.fields.label} {ticket.fields.confirmed}[[ from {ticket.start}]][[ until {ticket.end}]]."
phrases:
  ticket.fields.confirmed: {"no": "was reported unavailable", "yes": "was unavailable"}
  ticket.fields.is_template: {"yes": "It is now a template, which cannot be started."}
  ticket.fields.request:
    stop: "{ticket.fields.actor} stopped it"
    reboot: "{ticket.fields.actor} rebooted it"
    hibernation: "{ticket.fields.actor} hibernated it"
    rollback: "{ticket.fields.actor} rolled it back to a snapshot"
    hook: "a hook script likely stopped it"
    backup: "a backup stopped it"
    migration: "it was stopped for a migration"
    pause: "{ticket.fields.actor} paused it"
    anonymous_pause: "it was paused on request"
    backup_pause: "a backup in suspend mode paused it"
    removal: "{ticket.fields.actor} stopped and removed it"
    anonymous_reboot: "it was rebooted"
    anonymous: "it was stopped on request"
check: {name: "Outages given with --outage", fallback: true}
course: outage
headline:
  subject: "{ticket.fields.label}"
  says: "{ticket.fields.confirmed}"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "was available again"
  because: "[[{ticket.fields.request}]]"
  consequence: "[[{ticket.fields.is_template}]]"
criticality: low
severity_reason: "no line shows a failure"
confidence: 0.95
find:
  - {as: ticket, state: ticket.stated, where: {how: ""}}
guests: "{ticket.fields.guests}"
diagnose:
  - text: "Check the time of the ticket and its time zone, or collect the logs of that time"
    where: {open: logs}
  - text: "To determine the cause, add the journal of {guests} to the analysis"
    where: {kind: ct, open: cause, has_log: ""}
    on: "the node of {guests}"
    command: "(umask 077; set -C; pct exec {vmid} -- journalctl -o short-iso-precise[[ --since {ticket.fields.day_before}]] --no-pager > ct{vmid}.log)"
    expect: "a file for `analyze --guest-log {vmid}=ct{vmid}.log`."
  - text: "To determine the cause, add the journal of {guests} to the analysis"
    where: {kind: vm, open: cause, has_log: ""}
    on: "the node of {guests}"
    command: "(umask 077; set -C; qm guest exec {vmid} -- journalctl -o short-iso-precise[[ --since {ticket.fields.day_before}]] --no-pager > vm{vmid}.log)"
    expect: "a file for `analyze --guest-log {vmid}=vm{vmid}.log`. Without the guest agent, save the journal inside the VM."
  - text: "To determine the cause, read the logs of the applications inside {guests}"
    where: {open: cause, has_log: "yes"}
  - text: "If the web interface was blank, check which of its files on {node} differ from their packages"
    where: {kind: web, open: cause}
    on: "{node}"
    command: "dpkg --verify pve-manager proxmox-widget-toolkit libjs-extjs"
    expect: "no output. An error in a modified script leaves the page blank, and shows only in the console of the browser."
  - text: "To determine the cause, check the log of the storage server or the state of its disks"
    where: {kind: [storage, filesystem], open: cause}
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
  - text: "To determine the cause, check the results of the tasks of that time"
    where: {kind: [backup, replication, lock], open: cause}
    on: "{node}"
    command: "pvenode task list --limit 50"
  - text: "Check the logs of the switch, the router and the firewall on the path from the clients"
    where: {kind: [ct, vm, node, quorum, qdevice, web], open: cause}
  - text: "Read the journal of {node} for that time"
    where: {open: cause}
    on: "{node}"
    command: "journalctl --since {ticket.fields.since} --until {ticket.fields.until} --no-pager"
fix:
  - text: "If {guests} is still needed and no clone has replaced it, create a full clone of this template and start the clone. It gets new MAC addresses"
    aim: restore
    where: {is_template: "yes"}
why: |
  An administrator stated this outage with --outage, and no other finding accounts for it. A fault inside a guest, in a
  browser or in the network beyond the node leaves no line in the logs of Proxmox VE.
not_to_confuse:
  - "The ticket can name another guest, or give its times in another time zone."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
always_tells: It words a ticket, and is never listed as passed or not run.
examples:
  - name: the logs show nothing about the node
    outage: alpha
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: nobody reports an outage
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
