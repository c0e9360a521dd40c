id: hung-vm-ended-by-force
title: A VM did not respond until it was killed or reset
rules: guest-not-answering
when: silent.fields.ended_by
sentences:
  - text: "{silent.at}, the QEMU process of {guests} had stopped responding to QMP commands."
    link: stopped responding
  - text:
      - {text: "{silent.end.at}, {guests} was reset.", when: silent.fields.ended_by=reset}
      - "{silent.end.at}, the hung QEMU process of {guests} was killed."
examples:
  - name: a stop has to kill the process
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: VM 102 qmp command failed - VM 102 qmp command 'query-status' failed - got timeout
        Mar 14 02:14:07 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C46F:qmstop:102:root@pam:
        Mar 14 02:14:12 alpha pvedaemon[3440]: VM 102 qmp command failed - VM 102 qmp command 'quit' failed - got timeout
        Mar 14 02:14:22 alpha pvedaemon[3440]: VM still running - terminating now with SIGKILL
        Mar 14 02:14:23 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C46F:qmstop:102:root@pam: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: ["had stopped responding to QMP commands", "02:14:23, the hung QEMU process of VM 102 was killed"]}
