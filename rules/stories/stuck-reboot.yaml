id: stuck-reboot
title: A VM did not return from a reboot without qmeventd
rules: [reboot-without-qmeventd]
hedges: true
sentences:
  - role: trigger
    text:
      - {when: daemon.fields.how=stopped, text: "{daemon.at}, qmeventd was stopped on {nodes}."}
      - "qmeventd had not been running on {nodes} {daemon.since}."
  - text: "{halt.at}, the reboot of {guests} had timed out."
    covers: [task-failed]
  - text: "Without qmeventd, a VM that has powered off for a reboot is not started again."
    topic: explanation
examples:
  - name: qmeventd was stopped
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:08:00 alpha systemd[1]: Stopping qmeventd.service - PVE Qemu Event Daemon...
        Mar 14 02:08:00 alpha systemd[1]: Stopped qmeventd.service - PVE Qemu Event Daemon.
        Mar 14 02:10:00 alpha qm[2392]: <root@pam> starting task UPID:alpha:000009AB:00011AF5:69B4C378:qmreboot:141:root@pam:
        Mar 14 02:11:00 alpha qm[2392]: <root@pam> end task UPID:alpha:000009AB:00011AF5:69B4C378:qmreboot:141:root@pam: VM quit/powerdown failed - got timeout
        Mar 14 02:15:00 alpha qm[3443]: <root@pam> starting task UPID:alpha:00000E06:00011AF5:69B4C4A4:qmstop:141:root@pam:
        Mar 14 02:15:01 alpha qm[3443]: <root@pam> end task UPID:alpha:00000E06:00011AF5:69B4C4A4:qmstop:141:root@pam: OK
    expect:
      says: ["qmeventd was stopped", "had timed out"]
