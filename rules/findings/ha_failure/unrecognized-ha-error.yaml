id: unrecognized-ha-error
class: ha_failure
title: "{error.fields.program}[[ on {node}]] logged {error.fields.repeated} about {error.fields.about}"
summary: "{error.fields.program}[[ on {node}]] logged {error.fields.lines} about {error.fields.about}[[, first at {error.start}]]: “{error.fields.reason}”.[[ One was logged every {error.fields.every}.]][[ The error arose in {error.fields.module}.]]"
check:
  name: "Other HA errors"
  fallback: true
course: outage
headline:
  subject: "{error.fields.program}[[ on {node}]]"
  says: "logged {error.fields.repeated} about {error.fields.about}"
  since: "has logged {error.fields.repeated} about {error.fields.about}[[ every {error.fields.every}]]"
  now: "logs errors about {error.fields.about}"
  detail: "{error.fields.reason}"
  reason: "{error.fields.program}[[ on {elsewhere}]] logged {error.fields.repeated} about {error.fields.about}"
  logged: true
  weight: -10
phrases:
  error.fields.repeated: {"no": "an error", "yes": "errors"}
  error.fields.program: {"": "Proxmox VE", kernel: "The kernel"}
  error.fields.lines: {"1": "an error", "*": "{error.fields.lines} errors"}
  error.fields.about: {"": "HA"}
intermittent: {repeated: "yes"}
criticality: medium
severity_reason: "HA may be unable to start or recover guests"
confidence: 0.7
find:
  - {as: error, state: error.unrecognized, where: {class: ha_failure}}
guests: ["vm:{error.fields.vm}", "ct:{error.fields.ct}"]
diagnose:
  - text: "Check the state of the HA manager and its resources[[ on {node}]]"
    on: "{node}"
    command: "ha-manager status"
    expect: "the master and the LRMs have current timestamps, and no resource is in the state `error`."
  - text: "Read the messages of {error.fields.program} from the first error on"
    on: "{node}"
    command: "journalctl -t {error.fields.program}[[ --since {error.start}]] --no-pager | head -n 100"
    where: {program: {not: ["", kernel]}}
why: |
  The class and the subject of this error follow from the program that logged it and from the names in the message.
  Only the quoted text indicates its cause.
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
always_tells: It reports only the errors that were logged, and is never listed as passed or not run.
examples:
  - name: an error in new words
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1820]: unable to rank the nodes for 'vm:310'
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a similar line that shows no failure of the node
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1820]: ranked the nodes for 'vm:310'
    expect: {fires: false}
