id: unrecognized-storage-error
class: storage_failure
title: "{error.fields.program}[[ on {node}]] logged {error.fields.repeated} about {error.fields.about}"
summary: "{error.fields.program}[[ on {node}]] logged {error.fields.lines} about {error.fields.about}[[, first at {error.start}]]: “{error.fields.reason}”.[[ One was logged every {error.fields.every}.]][[ The error arose in {error.fields.module}.]]"
check:
  name: "Other storage errors"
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
  error.fields.about: {"": "a storage"}
error: {text: "{error.fields.reason}"}
intermittent: {repeated: "yes"}
criticality: medium
severity_reason: "guests and tasks can fail on a storage that reports errors"
confidence: 0.7
find:
  - {as: error, state: error.unrecognized, where: {class: storage_failure}}
storages: "{error.fields.storage}"
diagnose:
  - text: "Check that storage {error.fields.storage} is active"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --storage {error.fields.storage}"
    expect: "the status is `active`."
    where: {storage: {not: ""}}
  - text: "Check that all storages are active[[ on {node}]]"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "every enabled storage is `active`."
    where: {storage: "", program: {not: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]}}
  - text: "Check the state of the ZFS pools and LVM volumes[[ on {node}]]"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -x; timeout -k 5 20 lvs -a"
    where: {pool: {not: ""}}
  - text: "Check the health of Ceph[[ on {node}]]"
    on: "{node}"
    command: "timeout -k 5 20 ceph -s"
    where: {backend: Ceph}
  - text: "Check the iSCSI sessions[[ on {node}]]"
    on: "{node}"
    command: "iscsiadm -m session -P 1"
    where: {backend: iSCSI}
  - text: "Check which disks and mount points belong to the device[[ on {node}]]"
    on: "{node}"
    command: "lsblk -o NAME,KNAME,TYPE,SIZE,RO,MOUNTPOINT"
    where: {storage: "", pool: "", address: "", backend: "", about: {not: ""}}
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
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
always_tells: It reports only the errors that were logged, and is never listed as passed or not run.
examples:
  - name: an error in new words
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: unable to query the array of storage 'san' - token rejected
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a similar line that shows no failure of the node
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: Use of uninitialized value $free in addition (+) at /usr/share/perl5/PVE/Storage/Custom/San.pm line 12.
    expect: {fires: false}
