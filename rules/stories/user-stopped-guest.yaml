id: user-stopped-guest
title: A user stopped a guest that normally runs
rules: guest-stopped-on-request
facts: guest_stop
when: [stopped, stop.fields.actor]
sentences:
  - role: trigger
    text:
      - {text: "{stopped.at}, {stop.fields.actor} shut down {guests} on {nodes}.", when: request=shutdown}
      - {text: "{stopped.at}, {stop.fields.actor} rolled {guests} back to a snapshot, which stopped the guest.", when: request=rollback}
      - {text: "{stopped.at}, {stop.fields.actor} hibernated {guests} on {nodes}.", when: request=hibernation}
      - "{stopped.at}, {stop.fields.actor} stopped {guests} on {nodes}."
    link: [shut down, stopped, hibernated]
  - text: "The request to stop {guests} came while {hook_owner} was starting or stopping, so it was likely made by the hook script of that guest."
    topic: explanation
    basis: likely
  - text: "Unlike Shutdown, the Stop action ends a guest at once, as a power cut would."
    when: request=stop
    topic: explanation
  - role: effect
    text:
      - {text: "HA does not restart a guest that was stopped on request.", when: stop.fields.managed=yes}
      - "The guest is set to start at boot, but nothing restarts it while {nodes} keeps running."
    when: stays_down
    topic: explanation
examples:
  - name: a hard stop
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        name: files
        onboot: 1
    expect:
      says:
        - "helpdesk@pve stopped VM 103 (files) on alpha."
        - "ends a guest at once"
        - "is set to start at boot"
  - name: a shutdown
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:helpdesk@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        name: files
        onboot: 1
    expect:
      says:
        - "helpdesk@pve shut down VM 103 (files)"
      never: [power cut]
  - name: a rollback
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started 103.scope.
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmrollback:103:helpdesk@pve:
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[4800]: Starting cleanup for 103
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmrollback:103:helpdesk@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        name: files
        onboot: 1
    expect:
      says:
        - "helpdesk@pve rolled VM 103 (files) back"
      never: [power cut]
