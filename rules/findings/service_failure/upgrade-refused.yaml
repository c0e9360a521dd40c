id: upgrade-refused
class: service_failure
title: "apt refused a package change[[ on {node}]]"
summary: "apt[[ on {node}]] stopped before it changed any package[[ at {refused.start}]]: “{refused.fields.reason}”."
check: "Package changes that apt refused"
course: event
headline:
  subject: "apt[[ on {node}]]"
  says: "refused an upgrade or package change"
  detail: "{refused.fields.reason}"
criticality: low
severity_reason: "apt stopped before it changed anything"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: refused, event: packages.refused, on: same}
diagnose:
  - text: "Check the package repositories and simulate the installation"
    on: "{node}"
    command: "grep -rhv '^#' /etc/apt/sources.list /etc/apt/sources.list.d; dpkg --audit; apt-get -s install -f"
    expect: "all repositories belong to one Debian release and the matching Proxmox VE release, and no package is listed under `will be REMOVED`."
avoid: []
fix:
  - text: "Correct the package repositories or complete the interrupted run with `dpkg --configure -a`, then retry the upgrade"
    aim: restore
why: |
  A refused operation changes no packages. Forcing it can remove Proxmox VE from the node.
not_to_confuse:
  - "An interrupted upgrade, which leaves packages partly installed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#system_software_updates
examples:
  - name: it would remove Proxmox VE
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha apt[4410]: W: (pve-apt-hook) You are attempting to remove the meta-package 'proxmox-ve'!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it goes through
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: Finished apt-daily-upgrade.service - Daily apt upgrade and clean activities.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
