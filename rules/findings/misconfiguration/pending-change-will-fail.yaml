id: pending-change-will-fail
class: misconfiguration
title: "A change of {change.fields.changed} will fail at the next {change.fields.moment}"
summary: "A change of {change.fields.changed}[[ on {node}]] is not in effect yet. After the next {change.fields.moment}, {change.fields.lacks} will be missing."
check: "Changes that wait for the next start or reboot"
course: fault
kind: state
headline:
  subject: "the pending change of {change.fields.changed}[[ on {node}]]"
  says: "will fail at the next {change.fields.moment}"
  since: "will fail at the next {change.fields.moment}"
  now: "will fail at the next {change.fields.moment}"
  because: "{change.fields.lacks} will be missing"
criticality: medium
severity_reason: "the failure will come with a start or reboot, possibly long after the change"
confidence: 0.9
per: node
guests: "{change.fields.guest}"
find:
  - {as: change, state: change.will_fail, on: same}
fix:
  - text: "Correct or revert the change of {change.fields.changed} before the next {change.fields.moment}"
    aim: prevent
why: |
  A guest applies its pending options when it starts. A node applies /etc/network/interfaces and interfaces.new when it boots, even if nobody has tried them.
not_to_confuse:
  - "A change that prepares for hardware which will be installed at the next reboot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the next port does not exist
    base: pending-port
    expect: {fires: {nodes: [alpha]}}
  - name: the next gateway is in the subnet
    base: node-network
    files:
      alpha/etc/network/interfaces.new: |
        iface vmbr0 inet static
            address 10.0.0.11/24
            gateway 10.0.0.2
            bridge-ports nic0
    expect: {fires: false}
  - name: no network configuration
    base: three-nodes
    expect: {could_not_check: true}
