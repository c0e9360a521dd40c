id: configuration-out-of-date
class: misconfiguration
title: "The copy of /etc/pve on {node} is out of date"
summary: "config.db is at version {risk.fields.version} on {node} and at version {risk.fields.newer} on {risk.fields.other}[[, which is {risk.fields.behind} ahead]].[[ {node} lacks the latest changes to {risk.fields.missing}.]] Its guest, storage and HA configuration may be outdated."
check: "Outdated copies of /etc/pve among those provided"
component: cluster
course: fault
headline:
  says: "had an outdated copy of /etc/pve"
  since: "has had an outdated copy of /etc/pve"
  since_many: "have had outdated copies of /etc/pve"
  now: "has an outdated copy of /etc/pve"
  now_many: "have outdated copies of /etc/pve"
  consequence: "Guest, storage and HA settings there may differ from those on {risk.fields.other}."
criticality: medium
severity_reason: "the node works with an outdated cluster configuration"
confidence: 0.9
per: node
find:
  - {as: risk, state: config.tree, where: {what: older}, on: same}
diagnose:
  - text: "Check whether the node has rejoined the cluster, which updates its copy of /etc/pve automatically"
    on: "{node}"
    command: "pvecm status; cat /etc/pve/.version"
    expect: "the output shows `Quorate: Yes`. The node then has the current cluster configuration."
avoid:
  - text: "Do not force quorum on {node} with `pvecm expected 1`, because it would use its outdated configuration"
    forbids: ["pvecm expected 1"]
fix: []
prevent:
  - text: "Restore the corosync connection of {node} so that it receives the newer configuration"
why: |
  A node without quorum receives no updates to /etc/pve. It still lists guests that have since moved to other nodes, and
  starting one of them can make it run twice.
not_to_confuse:
  - "Copies that were collected at different times. /etc/pve changes constantly, especially with HA."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: a storage was added while beta was cut off
    lines:
      alpha: |
        Mar 14 07:00:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 07:00:00 beta CRON[2101]: (root) CMD (true)
    files:
      alpha/var/lib/pve-cluster/config.db: |
        CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL, writer INTEGER NOT NULL, mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB);
        INSERT INTO tree VALUES (0, 0, 812, 1, 1773460000, 8, '__version__', NULL);
        INSERT INTO tree VALUES (9, 0, 790, 1, 1773455000, 8, 'storage.cfg', 'dir: local');
      beta/var/lib/pve-cluster/config.db: |
        CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL, writer INTEGER NOT NULL, mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB);
        INSERT INTO tree VALUES (0, 0, 640, 1, 1773440000, 8, '__version__', NULL);
        INSERT INTO tree VALUES (9, 0, 12, 1, 1750000000, 8, 'storage.cfg', 'dir: local');
    expect: {fires: {nodes: [beta], criticality: medium}}
  - name: its files were collected before the change
    lines:
      alpha: |
        Mar 14 07:00:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)
    files:
      alpha/var/lib/pve-cluster/config.db: |
        CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL, writer INTEGER NOT NULL, mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB);
        INSERT INTO tree VALUES (0, 0, 812, 1, 1773460000, 8, '__version__', NULL);
      beta/var/lib/pve-cluster/config.db: |
        CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL, writer INTEGER NOT NULL, mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB);
        INSERT INTO tree VALUES (0, 0, 640, 1, 1773440000, 8, '__version__', NULL);
    expect: {fires: false}
  - name: no copy of the database
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
