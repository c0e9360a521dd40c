id: guest-started-again
title: Somebody started a guest that had been left stopped
rules: guest-started-again
facts: guest_stop
when: [stopped, restart]
sentences:
  - role: trigger
    text:
      - {text: "{stopped.at}, {guests} went down with {nodes}.", when: stop.fields.why=no_onboot}
      - {text: "{stopped.at}, {stop.fields.actor} rolled {guests} back to a snapshot, which stopped the guest.", when: request=rollback}
      - {text: "{stopped.at}, {stop.fields.actor} hibernated {guests} on {nodes}.", when: request=hibernation}
      - "{stopped.at}, {stop.fields.actor} stopped {guests} on {nodes}."
    link: [went down, stopped, hibernated]
    topic: failure
  - text: "The next boot did not start {guests}, because “Start at boot” was not enabled."
    when: stop.fields.why=no_onboot
    cite: stopped
    topic: explanation
  - text: "The request to stop {guests} came while {hook_owner} was starting or stopping, so it was likely made by the hook script of that guest."
    topic: explanation
    basis: likely
  - text: "HA does not restart a guest that was stopped on request."
    when: stop.fields.managed=yes
    topic: explanation
examples:
  - name: another user starts the VM
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:12:00 alpha sshd[3000]: Accepted publickey for root from 192.0.2.9 port 40022 ssh2
        Mar 14 02:12:02 alpha systemd[1]: Started systemd-timedated.service - Time & Date Service.
        Mar 14 02:12:30 alpha sshd[3000]: pam_unix(sshd:session): session closed for user root
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {says: [helpdesk@pve stopped VM 103 on alpha.]}
