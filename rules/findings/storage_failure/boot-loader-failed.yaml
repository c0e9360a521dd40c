id: boot-loader-failed
class: storage_failure
title: "The boot loader of {node} failed"
summary: "The boot loader of {node} could not start the system[[: “{halt.fields.reason}”]]."
course: event
headline:
  says: "failed to boot"
  because: "the boot loader could not start the system"
  detail: "[[{halt.fields.reason}]]"
  reason: "the boot loader[[ on {elsewhere}]] could not start the system"
check: "Boot loader errors"
criticality: high
severity_reason: "a node that does not boot runs no guests and must be repaired at its console"
confidence: 0.93
per: node
merge: 10m
find:
  - {as: halt, event: boot.loader_failed, on: same}
diagnose:
  - text: "Check in the firmware setup that the system disk is detected and is first in the boot order"
avoid:
  - text: "Do not reinstall the node, because its data is usually intact"
fix:
  - text: "Boot the Proxmox VE installer in rescue mode (Advanced Options > Rescue Boot), then reinstall the boot loader with `proxmox-boot-tool refresh`, or with `update-grub` and `grub-install`"
    aim: restore
why: |
  If the boot loader fails, the node has no network, does not join the cluster and starts no guests. The repair requires
  console access.
not_to_confuse:
  - "A boot that stops at the root file system. In that case, the kernel is already running."
references:
  - https://pve.proxmox.com/wiki/Recover_From_Grub_Failure
examples:
  - name: a screen of GRUB
    files:
      alpha/console.txt: |
        error: disk `lvmid/a1b2/c3d4' not found.
        Entering rescue mode...
        grub rescue>
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a node that starts
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:07:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
