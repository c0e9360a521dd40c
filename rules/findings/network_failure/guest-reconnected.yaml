id: guest-reconnected
class: network_failure
check: {name: "Network settings that were changed and then restored", fallback: true}
title: "A change of {cut.fields.option} cut {guests} off from the network"
summary: "{guests}[[ on {node}]] had no network from {cut.start} to {cut.end} because {cut.fields.how}."
headline:
  subject: "{guests}"
  says: "was cut off from the network"
  many: "were cut off from the network"
  since: "has been cut off from the network"
  since_many: "have been cut off from the network"
  now: "is cut off from the network"
  now_many: "are cut off from the network"
  recovered: "connected again"
  because: "{cut.fields.how}"
phrases:
  cut.fields.how:
    alone: "the network device {cut.fields.option} was attached to bridge {cut.fields.bridge}, which has no uplink and no other guest"
    firewall_in: its firewall dropped all incoming connections
    link_down: "the network device {cut.fields.option} was set to “Disconnect” (link_down=1)"
criticality: medium
severity_reason: "a guest that is set up to run all the time had no network"
confidence: 0.95
course: outage
per: node
guests: "{cut.fields.guest}"
impact: {effect: unreachable, text: "Cut off from the network"}
find:
  - {as: cut, state: guest.reconnected, on: same}
why: |
  A change of a network device or of a firewall applies at once. Proxmox VE still shows the guest as running, and logs no error.
not_to_confuse:
  - "A guest that was isolated intentionally. The logs show the change, but not its purpose."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_network_device
examples:
  - name: the only device is disconnected for an hour
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve:
        Mar 14 01:00:04 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve: OK
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0,link_down=1
        Mar 14 03:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "net0: virtio=BC:24:11:00:00:01,bridge=vmbr0\nonboot: 1\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a disconnection applies without hotplug
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve:
        Mar 14 01:00:04 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve: OK
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0,link_down=1
        Mar 14 03:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "hotplug: disk,usb\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0\nonboot: 1\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a new model stays pending without hotplug
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve:
        Mar 14 01:00:04 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve: OK
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 e1000=BC:24:11:00:00:01,bridge=vmbr0,link_down=1
        Mar 14 03:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "hotplug: disk,usb\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0\nonboot: 1\n"
    expect: {fires: false}
  - name: the device is replugged
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve:
        Mar 14 01:00:04 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4B310:qmstart:103:ops@pve: OK
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0,link_down=1
        Mar 14 02:00:09 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "net0: virtio=BC:24:11:00:00:01,bridge=vmbr0\nonboot: 1\n"
    expect: {fires: false}
  - name: the guest was stopped at the time
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4B310:qmstop:103:ops@pve:
        Mar 14 01:00:04 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4B310:qmstop:103:ops@pve: OK
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0,link_down=1
        Mar 14 03:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -net0 virtio=BC:24:11:00:00:01,bridge=vmbr0
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "net0: virtio=BC:24:11:00:00:01,bridge=vmbr0\nonboot: 1\n"
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
