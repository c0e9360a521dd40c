id: guest-down
stage: guests
goal: Start {label}[[ on {node}]].
goal_many: Start {subjects}.
goal_when:
  - {text: "Remove what keeps {every_guest} from starting, and start {every_guest:it|them} only afterward. {obstacle}.", when: obstacle}
  - {text: "Arm HA again, and start {every_guest}. Disarmed HA starts no guest.", when: is_disarmed}
tested: {extent: none, limits: "Only arming HA is risky. The lab has armed HA again, but not while a guest was down."}
cautions:
  - text: Leave {every_guest} stopped if someone powered it off on purpose from inside.
    when: ended_as=ended
    unless: [stays_down=start_at_boot_failed|start_failed, follows_repair]
steps:
  - include: start-guest-if-safe
examples:
  - name: the process ends without a task
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {commands: [qm start 103, qm status 103]}
  - name: a user stops a VM that starts at boot
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {repair: false}
