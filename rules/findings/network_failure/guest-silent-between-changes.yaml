id: guest-silent-between-changes
class: network_failure
check: {name: "Traffic of guests between changes of their settings", fallback: true}
title: "{guests} was likely unreachable between two changes"
summary: "The {cut.fields.direction} traffic of {guests}[[ on {node}]] fell from {cut.fields.usual} to {cut.fields.remaining} when {cut.fields.changed} was changed, and returned with a second change."
headline:
  subject: "{guests}"
  says: "was unreachable"
  many: "were unreachable"
  since: "has been unreachable"
  since_many: "have been unreachable"
  now: "is unreachable"
  now_many: "are unreachable"
  recovered: "was reachable again"
  because: "{cut.fields.changed} was changed"
  inferred: true
  consequence: "Its {cut.fields.direction} traffic fell from {cut.fields.usual} to {cut.fields.remaining}, although it kept running."
phrases:
  cut.fields.changed: {"": its configuration, firewall: its firewall, "*": "its network device"}
  cut.fields.remaining: {"": almost nothing}
criticality: high
severity_reason: "a guest that was in use had almost no traffic"
confidence: 0.9
course: outage
per: node
guests: "{cut.fields.guest}"
impact: {effect: unreachable, text: "Unreachable"}
find:
  - {as: cut, state: guest.silenced, where: {how: edits}, on: same}
prevent:
  - text: "Test the services of {guests} from a client after each change of its network settings"
why: |
  A change of a network device or a firewall applies at once. Proxmox VE still shows the guest as running, and logs no error.
  Traffic also ends when the users leave, but it then neither ends nor returns with a change.
not_to_confuse:
  - "Maintenance inside the guest that began and ended with a change of its settings."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_network_device
examples:
  - name: a VLAN tag is changed and set back
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:06:58 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:01:03,bridge=vmbr0,tag=30
        Mar 14 02:12:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:01:03,bridge=vmbr0,tag=20
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: only the start coincides with a change
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:06:58 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:01:03,bridge=vmbr0,tag=30
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the changes concern the memory
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:06:58 alpha pvedaemon[731]: <ops@pve> update VM 103: -memory 1024
        Mar 14 02:12:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -memory 512
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: no metrics
    base: three-nodes
    expect: {could_not_check: true}
