id: guest-left-stopped
stage: guests
goal: Start {label}[[ on {node}]] if it should be running.
goal_many: Start {subjects} if they should be running.
tested: {extent: none, limits: "Only arming HA is risky. The lab has armed HA again, but not while a guest was down."}
steps:
  - role: check
    text: Ask {actor} whether {guest} is meant to stay stopped.
    when: actor
    expect: The guest should be running.
    otherwise: Leave it stopped, and skip to {next_step}.
    skip_past: start
  - role: check
    text: Confirm that the work that stopped {every_guest} is complete.
    unless: actor
    expect: The guest should be running.
    otherwise: Leave it stopped, and skip to {next_step}.
    skip_past: start
  - role: check
    text: Check the schedule of the cron job that stopped {every_guest}, because its next run can undo the start.
    when: [was_stopped_by_cron, node]
    on: "{node}"
    command: grep -rv '^#' /etc/crontab /etc/cron.d /var/spool/cron/crontabs
    expect: The job is not due while the guest should be running.
    otherwise: Comment out or correct its line, and then continue.
  - include: start-guest-if-safe
    name: start
examples:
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
    expect: {commands: [qm start 103], says: [Ask helpdesk@pve]}
  - name: the VM is started again
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:12:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000C15C0:69B4C3F0:qmstart:103:root@pam:
        Mar 14 02:12:04 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000C15C0:69B4C3F0:qmstart:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {repair: false}
