id: recovered-without-fence
class: ha_failure
title: "HA started {guests} on {node} although {twice.fields.other} had not been reset"
summary: "HA considered {twice.fields.other} fenced and started {guests} on {node} at {twice.start}. The log of {twice.fields.other} continues in the same boot, and no earlier stop of the guest was detected there.[[ Watchdog updates on {expiry.node} had stopped at {expiry.at}.]][[ Both instances may have run for up to {twice.duration}.]] Disks on shared storage may be corrupted."
headline:
  subject: "{guests}"
  says: "likely ran on {twice.fields.other} and {node} at once"
  since: "has likely been running on {twice.fields.other} and {node} at once"
  since_many: "have likely been running on {twice.fields.other} and {node} at once"
  now: "is likely running on {twice.fields.other} and {node} at once"
  now_many: "are likely running on {twice.fields.other} and {node} at once"
  because: "the watchdog did not reset {twice.fields.other}"
  consequence: "Disks on shared storage may be corrupted."
  weight: 40
check: "HA recovery without fencing"
component: ha
course: outage
impact: {effect: unknown, text: "Likely ran on two nodes at once", harm: runs_twice}
criticality: catastrophic
severity_reason: "two instances of one guest can corrupt its disks"
confidence: 0.85
per: node
merge: {within: 10m, on: same}
find:
  - {as: twice, state: guest.doubled, where: {by: recovery}, on: same}
  - {as: expiry, event: [watchdog_expired, watchdog_client_died], on: other, between: [twice.start - 5m, twice.start], pick: last, optional: true}
guests: "{twice.fields.guest}"
diagnose:
  - text: "Check which watchdog {twice.fields.other} uses and whether it is configured to reset the node"
    on: "{twice.fields.other}"
    command: "cat /etc/default/pve-ha-manager; grep -r . /etc/modprobe.d/ | grep -i -e watchdog -e wdt"
avoid:
  - text: "Do not rely on the disks of {guests} or delete its older backups until its file systems and databases have been checked"
    urgency: doubtful
fix:
  - text: "Check the file systems and databases of {guests}. If they are damaged, restore the last backup from before {twice.start} to a new VMID"
    aim: protect_data
    urgency: doubtful
prevent:
  - text: "Configure the watchdog of {twice.fields.other} to reset the node (`action=power_cycle` or `action=reset` for an IPMI watchdog), and test it"
why: |
  HA waits for the lock of a lost node to expire and assumes that the watchdog has reset the node by then. A watchdog
  that expires without an action leaves the node and its guests running.
not_to_confuse:
  - "A node that was reset. Its log shows a new boot, and its instance of the guest has ended."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the log of the fenced node runs on
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:01 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:14:01 alpha pvestatd[1501]: status update time (6.2 seconds)
        Mar 14 02:15:01 alpha CRON[2202]: (root) CMD (true)
        Mar 14 02:20:01 alpha CRON[2203]: (root) CMD (true)
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:10:01 beta CRON[2301]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[1880]: recover service 'vm:140' from fenced node 'alpha' to node 'beta'
        Mar 14 02:14:25 beta pve-ha-lrm[1900]: service status vm:140 started
        Mar 14 02:20:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [beta], criticality: catastrophic}}
  - name: the fenced node was reset
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:15:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:20:01 alpha CRON[1203]: (root) CMD (true)
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:10:01 beta CRON[2301]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[1880]: recover service 'vm:140' from fenced node 'alpha' to node 'beta'
        Mar 14 02:14:25 beta pve-ha-lrm[1900]: service status vm:140 started
        Mar 14 02:20:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the fenced node was up again before HA took its guests
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha watchdog-mux[902]: client watchdog expired - disable watchdog updates
        Mar 14 02:13:40 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:20:01 alpha CRON[1203]: (root) CMD (true)
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:10:01 beta CRON[2301]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[1880]: recover service 'vm:140' from fenced node 'alpha' to node 'beta'
        Mar 14 02:14:25 beta pve-ha-lrm[1900]: service status vm:140 started
        Mar 14 02:20:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
