id: orderly-shutdown
class: planned_shutdown
title: "{node} was {end.fields.outcome}[[ {end.fields.completed}]]"
summary: "{node} was {end.fields.outcome}[[ {end.fields.completed}]].[[ The shutdown {asked.fields.stage}.]][[ It was requested by {end.fields.who}.]][[ The last record of that boot is from {end.start}.]][[ The node booted again at about {end.end}.]][[ HA had put it into {maintained.fields.to} mode at {maintained.at}.]]"
headline:
  says: "was {end.fields.outcome} {end.fields.trigger}[[ with the message “{request.fields.reason}”]]"
  many: "were {end.fields.outcome} {end.fields.trigger}"
  reason: "the node[[ {elsewhere}]] was {end.fields.outcome} {end.fields.trigger}"
phrases:
  end.fields.outcome:
    reboot: "rebooted"
    kexec: "rebooted"
    reboot_begun: "shut down for a reboot"
    kexec_begun: "shut down for a reboot"
    poweroff_begun: "being shut down"
    unknown_begun: "being shut down"
    poweroff: "powered off"
    unknown: "shut down"
    reboot_requested: "asked to reboot"
    kexec_requested: "asked to reboot"
    poweroff_requested: "asked to shut down"
    unknown_requested: "asked to shut down"
    services_stopped: "stopping services"
  asked.fields.stage: {begun: "was under way at {asked.start}", requested: "itself is not in the log"}
  end.fields.completed: {"yes": "cleanly"}
  end.fields.who: {logind: "a user or program through logind", "power button": "a power button event, which a BMC or hypervisor can also send", "a job of cron": "a cron job", "the kernel, for heat": "the kernel, because of overheating"}
  end.fields.trigger:
    "": "on request"
    services: "after a clean stop of its services"
    undecided: "for a shutdown or a service restart"
    button: "after a power button event"
    heat: "by the kernel's overheating protection"
    updates: "by automatic updates (unattended-upgrades)"
    schedule: "by a scheduled shutdown"
    cron: "by a cron job"
course: event
criticality: info
severity_reason: "an orderly shutdown or reboot is not a failure in itself"
confidence: 0.97
check: "Planned shutdown or reboot"
per: node
find:
  - {as: end, state: node.ended, where: {manner: clean, trigger: {not: ups}}, on: same}
  - {as: asked, state: node.stopping, on: same, between: [end.start, end.start], optional: true}
  - {as: maintained, event: crm_node_state_changed, where: {node: "{node}", to: maintenance}, on: any, between: [end.start - 12h, end.start], pick: last, optional: true}
  - {as: request, event: [clean_reboot_requested, clean_poweroff_requested], where: {reason: {not: ""}}, on: same, between: [asked.start - 1s, end.start], optional: true}
  - {as: finished, absence: {state: node.hung, on: same, between: [end.start, end.start]}, coverage: best_effort}
start: asked.start
end: end.end
diagnose:
  - text: "Check whether {node} was shut down or only its services were restarted"
    on: "{node}"
    command: "journalctl --since {end.start} --no-pager | head -n 100"
    where: {outcome: services_stopped}
  - text: "Check who requested the shutdown of {node}"
    where: {outcome: {not: services_stopped}, who: "", markers: {lacks: journal_stopped}}
    on: "{node}"
    command: "journalctl --until {end.start} -r -n 300 | tac | grep -iE 'logind|shutdown|reboot|power'"
avoid: []
fix: []
prevent:
  - text: "Prevent simultaneous reboots by setting `Unattended-Upgrade::Automatic-Reboot` to false, or by using a different reboot time on each node"
    on: "{node}"
    command: "grep -rn Automatic-Reboot /etc/apt/apt.conf.d"
    where: {trigger: updates}
why: |
  In a cluster, a planned shutdown causes link, membership and HA messages about that node. These messages alone do
  not indicate a fault.
not_to_confuse:
  - "A watchdog reset. The HA manager can also log `fence` and `acknowledged` after a planned power-off."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_shutdown_policy
examples:
  - name: reboot asked of logind
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: automatic updates had scheduled it the day before
    lines:
      alpha: |
        Mar 13 06:32:07 alpha unattended-upgrade[1991]: Shutdown msg: b"Reboot scheduled for Sat 2026-03-14 02:12:00 UTC, use 'shutdown -c' to cancel."
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: a boot after a power cut
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:12:00 alpha sshd[702]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:24:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect: {fires: false}
  - name: only the new boot is in the log
    lines:
      alpha: |
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {could_not_check: true}
  - name: plain last shows a boot that ended before the next began
    files:
      alpha/last.txt: |
        reboot   system boot  6.8.12-4-pve     Sat Mar 14 04:40   still running
        root     pts/0        192.0.2.8        Fri Mar 13 20:01 - 20:30  (00:29)
        reboot   system boot  6.8.12-4-pve     Thu Mar 12 08:00 - 04:38 (1+20:38)

        wtmp begins Thu Mar 12 08:00:09 2026
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: only the stops of its daemons are left of the shutdown
    lines:
      alpha: |
        Mar 14 02:12:00 alpha pvestatd[1820]: received signal TERM
        Mar 14 02:12:00 alpha pvestatd[1820]: server stopped
        Mar 14 02:12:01 alpha pvedaemon[1790]: server closing
        Mar 14 02:12:03 alpha rsyslogd: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="702" x-info="https://www.rsyslog.com"] exiting on signal 15.
        Mar 14 05:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 05:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: somebody typed reboot, and no other line of the shutdown is left
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha sudo[1991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: the log begins with the last second of the daemons of Ceph, ZFS and the firewall
    lines:
      alpha: |
        Mar 14 02:12:00 alpha ceph-osd[2027]: 2026-03-14T02:12:00.000+0100 7f0c5e2a1700 -1 received  signal: Terminated from /sbin/init  (PID: 1) UID: 0
        Mar 14 02:12:00 alpha pvefw-logger[1011]: stopping pvefw logger
        Mar 14 02:12:00 alpha zed[1020]: Exiting
        Mar 14 05:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 05:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: an upgrade restarts daemons, and the power fails
    lines:
      alpha: |
        Mar 14 02:12:00 alpha chronyd[1102]: chronyd exiting
        Mar 14 02:12:00 alpha chronyd[2402]: chronyd version 4.3 starting (+CMDMON +NTP)
        Mar 14 02:12:01 alpha zed[1020]: Exiting
        Mar 14 02:12:01 alpha zed[2410]: ZFS Event Daemon 2.2.4-pve1 (PID 2410)
        Mar 14 02:12:02 alpha sshd[1100]: Received signal 15; terminating.
        Mar 14 02:12:02 alpha sshd[2420]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:12:20 alpha CRON[2430]: (root) CMD (true)
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
