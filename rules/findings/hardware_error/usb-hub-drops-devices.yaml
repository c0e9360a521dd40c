id: usb-hub-drops-devices
class: hardware_error
title: "USB devices on one hub of {node} disconnected repeatedly"
summary: "{hub.fields.number} USB devices on {node} ({hub.fields.ports}) repeatedly disconnected and reconnected[[ from {hub.start} to {hub.end}]]. All are attached to hub {hub.fields.hub}. Suspect that hub, its cable or its power supply rather than the devices."
headline:
  subject: "USB hub {hub.fields.hub}[[ on {node}]]"
  says: "had repeated disconnects of {hub.fields.number} devices"
  since: "has had repeated device disconnects"
  now: "has repeated device disconnects"
  reason: "devices on USB hub {hub.fields.hub}[[ on {elsewhere}]] disconnected repeatedly"
  weight: 5
course: fault
intermittent: true
criticality: medium
severity_reason: "each disconnect interrupts the disks or other devices on the hub"
confidence: 0.85
check: "USB disconnects on a shared hub"
per: node
find:
  - {as: hub, state: hub.suspect, on: same}
diagnose:
  - text: "List the devices on the hub"
    on: "{node}"
    command: "grep . /sys/bus/usb/devices/{hub.fields.hub}*/product"
avoid:
  - text: "Do not replace any USB disk until you have checked the hub"
fix:
  - text: "Connect the devices directly to the node, or use a powered hub. Then check whether the disconnects continue"
    aim: prevent
why: |
  A disk that disconnects during a write can lose data. Independent devices rarely fail together.
not_to_confuse:
  - "A single device that disconnects, which suggests a fault in that device, its cable or its port."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_usb_passthrough
examples:
  - name: a disk and a dongle on one hub
    lines:
      alpha: |
        Mar 12 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 12 12:13:07 alpha kernel: usb 1-4.1: USB disconnect, device number 5
        Mar 12 12:13:09 alpha kernel: usb 1-4.1: new high-speed USB device number 9 using xhci_hcd
        Mar 12 18:13:07 alpha kernel: usb 1-4.3: USB disconnect, device number 6
        Mar 12 18:13:09 alpha kernel: usb 1-4.3: new high-speed USB device number 10 using xhci_hcd
        Mar 13 12:13:07 alpha kernel: usb 1-4.1: USB disconnect, device number 7
        Mar 13 12:13:09 alpha kernel: usb 1-4.1: new high-speed USB device number 11 using xhci_hcd
        Mar 14 12:13:07 alpha kernel: usb 1-4.3: USB disconnect, device number 8
        Mar 14 12:13:09 alpha kernel: usb 1-4.3: new high-speed USB device number 12 using xhci_hcd
        Mar 14 22:17:01 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: somebody changes two backup disks each week
    lines:
      alpha: |
        Mar 01 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 02 08:13:07 alpha kernel: usb 1-4.1: USB disconnect, device number 5
        Mar 02 08:13:19 alpha kernel: usb 1-4.1: new SuperSpeed USB device number 6 using xhci_hcd
        Mar 02 08:14:07 alpha kernel: usb 1-4.3: USB disconnect, device number 7
        Mar 02 08:14:18 alpha kernel: usb 1-4.3: new SuperSpeed USB device number 8 using xhci_hcd
        Mar 09 08:13:07 alpha kernel: usb 1-4.1: USB disconnect, device number 6
        Mar 09 08:13:22 alpha kernel: usb 1-4.1: new SuperSpeed USB device number 9 using xhci_hcd
        Mar 09 08:14:07 alpha kernel: usb 1-4.3: USB disconnect, device number 8
        Mar 09 08:14:17 alpha kernel: usb 1-4.3: new SuperSpeed USB device number 10 using xhci_hcd
        Mar 14 22:17:01 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: somebody switches keyboard and mouse to another machine
    lines:
      alpha: |
        Mar 12 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 12 12:13:07 alpha kernel: usb 1-4.1: USB disconnect, device number 5
        Mar 12 12:13:07 alpha kernel: usb 1-4.3: USB disconnect, device number 6
        Mar 13 12:13:07 alpha kernel: usb 1-4.1: USB disconnect, device number 7
        Mar 13 12:13:08 alpha kernel: usb 1-4.3: USB disconnect, device number 8
        Mar 14 22:17:01 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
