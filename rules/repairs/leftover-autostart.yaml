id: leftover-autostart
stage: leftovers
goal: Enable "Start at boot" for {label} again. It was disabled at {at}.
goal_many: Enable "Start at boot" for {subjects} again.
table: {Guest: guest, Node: node}
steps:
  - role: change
    text: Enable the option, unless the start of the guest caused the failure and that is not yet fixed.
    on: "{node}"
    command: "{tool} set {vmid} --onboot 1"
  - role: verify
    text: Verify the option.
    on: "{node}"
    command: "{tool} config {vmid} | grep onboot"
    expect: "`onboot: 1`."
examples:
  - name: disabled during its outage
    base: repaired-start
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 512\nonboot: 0\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:01:00 alpha pvedaemon[900]: <root@pam> update VM 100: -onboot 1
        Mar 14 02:12:00 alpha pvedaemon[900]: <root@pam> update VM 100: -onboot 0
    expect: {commands: [qm set 100 --onboot 1]}
