id: unrecognized-replication-error
class: replication_failure
title: "{error.fields.program}[[ on {node}]] logged {error.fields.repeated} about {error.fields.about}"
summary: "{error.fields.program}[[ on {node}]] logged {error.fields.lines} about {error.fields.about}[[, first at {error.start}]]: “{error.fields.reason}”.[[ One was logged every {error.fields.every}.]][[ The error arose in {error.fields.module}.]]"
check:
  name: "Other replication errors"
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
  error.fields.about: {"": "replication"}
error: {text: "{error.fields.reason}"}
intermittent: {repeated: "yes"}
criticality: medium
severity_reason: "a replica becomes outdated while its job fails"
confidence: 0.7
find:
  - {as: error, state: error.unrecognized, where: {class: replication_failure}}
jobs: "{error.fields.job}"
guests: ["vm:{error.fields.vm}", "ct:{error.fields.ct}"]
diagnose:
  - text: "Check the state of the replication jobs[[ on {node}]]"
    on: "{node}"
    command: "pvesr status"
    expect: "every job has the state `OK` and a recent last sync."
  - text: "Read the messages of {error.fields.program} from the first error on"
    on: "{node}"
    command: "journalctl -t {error.fields.program}[[ --since {error.start}]] --no-pager | head -n 100"
    where: {program: {not: ["", kernel]}}
why: |
  The class and the subject of this error follow from the program that logged it and from the names in the message.
  Only the quoted text indicates its cause.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
always_tells: It reports only the errors that were logged, and is never listed as passed or not run.
examples:
  - name: an error in new words
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvescheduler[1820]: 310-0: unable to reserve a transfer slot
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a similar line that shows no failure of the node
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvescheduler[1820]: 310-0: reserved a transfer slot
    expect: {fires: false}
