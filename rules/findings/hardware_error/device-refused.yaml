id: device-refused
class: hardware_error
title: "The driver[[ {part.fields.driver}]] failed to initialize a device[[ ({part.fields.device})]] on {node}"
summary: 'The driver[[ {part.fields.driver}]] failed to initialize a device[[ ({part.fields.device})]] on {node}[[ at {part.start}]][[: "{part.quote}"]]. Disks or networks attached to an uninitialized device are unavailable.'
headline:
  subject: "Device[[ {part.fields.device}]][[ on {node}]]"
  says: "was rejected by its driver[[ ({part.fields.driver})]]"
  since: "has had a driver initialization failure[[ ({part.fields.driver})]]"
  now: "is rejected by its driver[[ ({part.fields.driver})]]"
  reason: "a driver[[ on {elsewhere}]] failed to initialize a device"
course: fault
intermittent: true
criticality: medium
severity_reason: "a device without a working driver cannot be used"
confidence: 0.85
check: "Devices rejected by their driver"
per: node
merge: 1h
find:
  - {as: part, state: device.failing, where: {kind: refused}, on: same}
diagnose:
  - text: "Identify the device and its driver"
    on: "{node}"
    command: "lspci -nnk"
    allow: {program: "pciutils is installed with Proxmox VE"}
avoid: []
fix:
  - text: "If the fault began with an update, select the previous kernel in the boot menu. Otherwise, update the firmware of the device"
    aim: prevent
    follows_check: true
why: |
  The kernel cannot use a device whose driver fails to initialize it. The usual causes are the device firmware, the
  driver or a BIOS setting.
not_to_confuse:
  - "Passthrough devices that intentionally have no host driver."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a controller
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: mpt3sas: probe of 0000:04:00.0 failed with error -12
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: pcieport 0000:00:1d.0: AER: enabled with IRQ 122
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
