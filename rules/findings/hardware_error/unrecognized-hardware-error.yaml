id: unrecognized-hardware-error
class: hardware_error
title: "{error.fields.program}[[ on {node}]] logged {error.fields.repeated} about {error.fields.about}"
summary: "{error.fields.program}[[ on {node}]] logged {error.fields.lines} about {error.fields.about}[[, first at {error.start}]]: “{error.fields.reason}”.[[ One was logged every {error.fields.every}.]][[ The error arose in {error.fields.module}.]]"
check:
  name: "Other hardware errors"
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
  error.fields.about: {"": "the hardware"}
intermittent: {repeated: "yes"}
criticality: medium
severity_reason: "a device that reports errors can fail completely"
confidence: 0.7
find:
  - {as: error, state: error.unrecognized, where: {class: hardware_error}}
diagnose:
  - text: "Check the health of the disk[[ on {node}]]"
    on: "{node}"
    command: "smartctl -x /dev/{error.fields.disk}"
    expect: "the overall health is `PASSED`, and the error log is empty."
    where: {disk: {contains: [sd, nvme]}}
  - text: "Check that all disks are present and running[[ on {node}]]"
    on: "{node}"
    command: "lsblk -o NAME,HCTL,MODEL,SERIAL,STATE"
    where: {about: {not: ""}}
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
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#disk_health_monitoring
always_tells: It reports only the errors that were logged, and is never listed as passed or not run.
examples:
  - name: an error in new words
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: sd 2:0:0:0: [sdc] zone report failed with status 5
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a similar line that shows no failure of the node
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: sd 2:0:0:0: [sdc] Write cache: enabled
    expect: {fires: false}
