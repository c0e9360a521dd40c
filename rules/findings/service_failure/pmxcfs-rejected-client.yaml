id: pmxcfs-rejected-client
class: service_failure
title: "A process[[ on {node}]] could not access pmxcfs (/etc/pve)"
summary: "A process[[ on {node}]] could not access pmxcfs (/etc/pve): “{refused.quote}”. This error usually means that the process did not run as root. It does not show that pmxcfs was down."
course: event
check: "Access of local processes to pmxcfs (/etc/pve)"
headline:
  subject: "A process[[ on {node}]]"
  says: "could not access pmxcfs (/etc/pve)"
  consequence: "This error usually means that the process did not run as root."
criticality: low
severity_reason: "the error usually affects only the process that reported it"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: refused, event: pmxcfs_ipc_failed, where: {error: "Unknown error -1"}, on: same}
diagnose:
  - text: "Check that pve-cluster is running"
    on: "{node}"
    command: "systemctl status pve-cluster --no-pager"
    expect: "the service is `active (running)`."
avoid: []
fix:
  - text: "Run the failed command as root, for example with `sudo`"
    aim: restore
why: |
  pmxcfs accepts connections only from root and from the group www-data. Proxmox VE tools cannot read the configuration without it.
not_to_confuse:
  - "The error `Connection refused`, which means that pmxcfs is not running."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: a script of an ordinary user
    lines:
      alpha: |
        Mar 14 02:13:07 alpha qm[4410]: ipcc_send_rec[1] failed: Unknown error -1
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: pmxcfs is not running
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: ipcc_send_rec[1] failed: Connection refused
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
