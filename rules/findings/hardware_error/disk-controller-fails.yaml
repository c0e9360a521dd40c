id: disk-controller-fails
class: hardware_error
title: "Disk controller[[ {part.fields.device}]] on {node} had errors or resets"
summary: 'A disk controller[[ ({part.fields.device})]] on {node} reported errors, was reset or stopped responding[[, starting at {part.start}]][[: "{part.quote}"]].'
headline:
  subject: "Disk controller[[ {part.fields.device}]][[ on {node}]]"
  says: "had errors or resets"
  since: "has had errors or resets"
  now: "has errors or resets"
  reason: "a disk controller[[ on {elsewhere}]] had errors or resets"
course: fault
intermittent: true
criticality: high
severity_reason: "a controller fault can affect every disk attached to it"
confidence: 0.9
check: "Disk controller failures"
per: node
merge: 1h
find:
  - {as: part, state: device.failing, where: {kind: controller, phase: "", how: {not: few}}, on: same}
diagnose:
  - text: "Check that all disks on the controller are present"
    on: "{node}"
    command: "lsblk -o NAME,HCTL,TRAN,MODEL,SERIAL; journalctl _TRANSPORT=kernel --since {part.start} --no-pager | head -n 100"
avoid:
  - text: "Do not replace any disk until you have checked the controller"
fix:
  - text: "Check the cooling of the controller, reseat it and its cables, and update its firmware. Replace it if the errors continue"
    aim: prevent
why: |
  A controller failure can stall all attached disks at once. Pools may be suspended, guests may hang, and a node with
  active HA may be reset.
not_to_confuse:
  - "A single controller reset during boot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: the firmware crashes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: mpt3sas_cm0: fault_state(0x2622)!
        Mar 14 02:13:11 alpha kernel: mpt3sas_cm0: sending diag reset !!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a single note of the controller
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: mpt3sas_cm0: log_info(0x31080000): originator(PL), code(0x08), sub_code(0x0000)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
