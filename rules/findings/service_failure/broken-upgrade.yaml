id: broken-upgrade
class: service_failure
title: "A package upgrade[[ on {node}]] did not finish"
summary: "A package installation or upgrade[[ on {node}]][[ at {run.start}]] did not finish. {run.fields.how}.[[ {run.fields.died}.]][[ Affected packages: {run.fields.packages}.]]"
check: "Unfinished package upgrades"
course: fault
headline:
  subject: "A package upgrade[[ on {node}]]"
  says: "was left unfinished"
  since: "has been unfinished"
  now: "is unfinished"
  consequence: "Partly installed packages can keep services or the node from starting."
  detail: "[[{run.fields.error}]]"
  reason: "a package upgrade[[ on {elsewhere}]] was left unfinished"
phrases:
  run.fields.how: {cut: "The apt run was interrupted", half: "dpkg left packages partly installed", failed: "dpkg reported an error[[: {run.fields.error}]]"}
  run.fields.died: {"yes": "The node went down before it was completed"}
error: {lines: [full, run]}
criticality: medium
severity_reason: "partly installed packages can keep services or the node from starting"
criticality_when:
  - {to: high, because: "a service on the node was down within a day of the upgrade", when: {state: service.down, on: same, between: [run.start, run.start + 1d]}}
confidence: 0.9
per: node
merge: 1h
find:
  - {as: run, state: packages.broken, where: {how: [cut, failed, half]}, on: same}
  - {as: full, event: [packages.no_space, host.disk_full], on: same, between: [run.start - 1m, run.start], optional: true}
diagnose:
  - text: "List the partly installed packages and review the output of the last apt run"
    on: "{node}"
    command: "dpkg --audit; tail -n 100 /var/log/apt/term.log"
  - text: "Simulate the completion of the installation"
    on: "{node}"
    command: "apt-get -s install -f"
    expect: "no package is listed under `will be REMOVED`. The command is then safe to run without `-s`."
avoid:
  - text: "Do not reboot {node} before the installation is complete, because its boot files may be incomplete"
fix:
  - text: "Migrate the guests off {node}, then complete the interrupted installation"
    aim: restore
    on: "{node}"
    caution: "This can restart corosync and the HA services. A node with an armed watchdog resets if they are down for 60 seconds."
    command: "dpkg --configure -a && apt-get install -f"
    while: lasting
why: |
  Partly installed packages can leave services and libraries at different versions. The affected services can fail at
  their next start, which is often the next reboot.
not_to_confuse:
  - "An upgrade that was still running when the bundle was collected."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#system_software_updates
examples:
  - name: dpkg could not set up a package
    files:
      alpha/var/log/apt/term.log: |
        Log started: 2026-03-13  22:01:02
        Setting up corosync (3.1.9-pve1) ...
        dpkg: error processing package corosync (--configure):
         installed corosync package post-installation script subprocess returned error exit status 1
        Errors were encountered while processing:
         corosync
        Log ended: 2026-03-13  22:03:40
    expect: {fires: {nodes: [alpha]}}
  - name: the node went down in the middle, and its log ends with a line from before
    files:
      alpha/var/log/apt/history.log: |
        Start-Date: 2026-03-14  02:12:03
        Commandline: /usr/bin/unattended-upgrade
        Upgrade: openssl:amd64 (3.0.15-1, 3.0.16-1)
    lines:
      alpha: |
        Mar 14 02:12:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:24:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:24:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: the node went down in the middle, and a later run found it so
    files:
      alpha/var/log/apt/history.log: |
        Start-Date: 2026-03-12  22:01:02
        Commandline: apt-get dist-upgrade
        Upgrade: corosync:amd64 (3.1.7-pve3, 3.1.9-pve1)

        Start-Date: 2026-03-13  22:01:02
        Commandline: apt-get install -f
        Upgrade: pve-manager:amd64 (8.2.2, 8.2.4)
        End-Date: 2026-03-13  22:03:40
    expect: {fires: {nodes: [alpha]}}
  - name: all runs ended
    files:
      alpha/var/log/apt/history.log: |
        Start-Date: 2026-03-12  22:01:02
        Commandline: apt-get dist-upgrade
        Upgrade: corosync:amd64 (3.1.7-pve3, 3.1.9-pve1)
        End-Date: 2026-03-12  22:03:40
    expect: {fires: false}
  - name: no history of packages
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
