id: qemu-process-ended
title: The QEMU process of a VM ended without a request
rules: guest-process-ended
facts: guest_stop
when: [stopped, guest_type=vm]
sentences:
  - role: trigger
    text: "{stopped.at}, the QEMU process of {guests} on {nodes} ended."
    link: QEMU process
    topic: failure
  - text: "QEMU logged that it had received signal {exit.fields.signal} from the process `{exit.fields.sender}`."
    when: exit.fields.sender
    cite: exit
  - role: effect
    text: "HA does not manage the VM, so nothing restarted it."
    when: [stays_down, is_unmanaged]
  - role: unknown
    text: "Whether the guest powered itself off, QEMU crashed or another process killed it. The system log inside the VM would show a power-off."
    when: is_first
    unless: exit.fields.sender
    replaces: [unknown]
  - role: unknown
    text: "Who sent the signal, and why."
    when: [is_first, exit.fields.sender]
    replaces: [unknown]
examples:
  - name: the cleanup is late, and HA manages only another guest
    base: ha-guest-on-nas
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam:
        Mar 14 02:10:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam: OK
        Mar 14 02:20:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:20:11 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        name: files
        onboot: 1
    expect:
      says:
        - "At 02:20:00, the QEMU process of VM 103 (files) on alpha ended."
        - "HA does not manage the VM"
        - "Whether the guest powered itself off"
      never: [is still down]
  - name: the HA configuration is not in the bundle
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam:
        Mar 14 02:10:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam: OK
        Mar 14 02:20:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:20:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        name: files
        onboot: 1
    expect:
      says:
        - "the QEMU process of VM 103"
      never: [HA does not manage]
