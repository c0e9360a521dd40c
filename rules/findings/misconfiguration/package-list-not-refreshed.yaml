id: package-list-not-refreshed
class: misconfiguration
check: "Package list updates"
title: "The package list[[ of {node}]] could not be refreshed"
summary: "APT[[ on {node}]] could not refresh the package list. The usual cause is an enterprise repository that is enabled without a subscription."
headline:
  subject: "The package list[[ of {node}]]"
  says: "could not be refreshed"
course: event
criticality: low
severity_reason: "guests are not affected, but the node receives no updates from a failing repository"
confidence: 0.95
per: node
merge: 7d
find:
  - {as: update, event: packages.refresh_failed, on: same}
diagnose:
  - text: "Find the failed update, whose task log names the repository"
    on: "{node}"
    command: "pvenode task list --typefilter aptupdate --errors 1 --limit 5"
avoid: []
fix: []
prevent:
  - text: "Correct the failing repository (Updates > Repositories), or add a subscription if it is an enterprise repository"
why: |
  `apt-get update` fails if any repository is unreachable or denies access.
not_to_confuse:
  - "An upgrade that failed while it installed packages."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_package_repositories
examples:
  - name: the daily refresh fails
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pveupdate[8100]: command 'apt-get update' failed: exit code 100
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveupdate[8100]: update new package list: /var/lib/pve-manager/pkgupdates
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
