id: unrecognized-network-error
class: network_failure
title: "{error.fields.program}[[ on {node}]] logged {error.fields.repeated} about {error.fields.about}"
summary: "{error.fields.program}[[ on {node}]] logged {error.fields.lines} about {error.fields.about}[[, first at {error.start}]]: “{error.fields.reason}”.[[ One was logged every {error.fields.every}.]][[ The error arose in {error.fields.module}.]]"
check:
  name: "Other network errors"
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
  error.fields.about: {"": "the network"}
intermittent: {repeated: "yes"}
criticality: medium
severity_reason: "the cluster and the guests depend on the network of the node"
confidence: 0.7
find:
  - {as: error, state: error.unrecognized, where: {class: network_failure}}
diagnose:
  - text: "Check the state and the error counters of {error.fields.nic}"
    on: "{node}"
    command: "ip -s -s link show {error.fields.nic}"
    expect: "the state is `UP`, and the error counters do not rise."
    where: {nic: {not: ""}}
  - text: "Check the state and the error counters of the NICs[[ on {node}]]"
    on: "{node}"
    command: "ip -s -s link"
    where: {nic: ""}
  - text: "Check the corosync links[[ on {node}]]"
    on: "{node}"
    command: "corosync-cfgtool -n"
    expect: "every link shows `connected`."
    where: {program: corosync}
  - text: "Read the messages of {error.fields.program} from the first error on"
    on: "{node}"
    command: "journalctl -t {error.fields.program}[[ --since {error.start}]] --no-pager | head -n 100"
    where: {program: {not: ["", kernel]}}
  - text: "Read the kernel messages[[ of {node}]] from the first error on"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel[[ --since {error.start}]] --no-pager | head -n 100"
    where: {program: kernel}
why: |
  The class and the subject of this error follow from the program that logged it and from the names in the message.
  Only the quoted text indicates its cause.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reports only the errors that were logged, and is never listed as passed or not run.
examples:
  - name: an error in new words
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: acme 0000:41:00.0 enp65s0: ring 3 could not be refilled
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a similar line that shows no failure of the node
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: tap310i0: ring 3 could not be refilled
    expect: {fires: false}
