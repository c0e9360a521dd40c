id: passed-device-stuck
class: hardware_error
title: "Passthrough device[[ {part.fields.device}]] on {node} did not respond to a reset or wake-up"
summary: 'A PCI passthrough device[[ ({part.fields.device})]] on {node} did not respond to a reset or wake-up[[ at {part.start}]][[: "{part.quote}"]]. Usually no guest can use it until the node is rebooted or power-cycled.'
headline:
  subject: "PCI passthrough device[[ {part.fields.device}]][[ on {node}]]"
  says: "did not respond to a reset or wake-up"
  since: "has failed to reset or wake up"
  now: "does not respond to a reset or wake-up"
  reason: "a passthrough device[[ on {elsewhere}]] stopped responding"
course: fault
intermittent: true
criticality: medium
severity_reason: "a guest cannot use a passthrough device that does not respond"
confidence: 0.95
check: "Unresponsive passthrough devices"
per: node
merge: 1h
find:
  - {as: part, state: device.failing, where: {kind: passed}, on: same}
diagnose:
  - text: "Identify the device and the guest that it is assigned to"
    on: "{node}"
    command: "lspci -nnk; grep -r hostpci /etc/pve/qemu-server"
    allow: {program: "pciutils is installed with Proxmox VE"}
avoid: []
fix:
  - text: "Shut down or migrate the guests of {node}, then power-cycle the node"
    aim: restore
    standalone: "Shut down the guests of {node}, then power-cycle the node"
why: |
  Many GPUs cannot be reset by software. Stopping or restarting the guest can leave such a device unresponsive.
not_to_confuse:
  - "A device that becomes ready after a few seconds."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_pci_passthrough
examples:
  - name: the kernel gives up
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: vfio-pci 0000:0a:00.0: not ready 65535ms after FLR; giving up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the device needs four seconds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: vfio-pci 0000:0a:00.0: not ready 4095ms after FLR; waiting
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
