id: storage-not-set-up
class: storage_failure
title: "A storage[[ on {node}]] is not set up correctly"
summary: "{node} could not use a storage[[ ({failed.fields.storage})]] as it is configured[[, first at {failed.start}]]: “{failed.quote}”."
headline:
  subject: "A storage"
  says: "could not be used as configured"
  nodes_after: on
  detail: "{failed.quote}"
  reason: "a storage[[ on {elsewhere}]] could not be used as configured"
check: "Missing packages, keys and settings of storages"
course: event
criticality: medium
severity_reason: "guests, backups and other tasks may be unable to use the storage"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: failed, event: storage.setup_error, on: same}
storages: "{failed.fields.storage}"
causes:
  - {name: configuration, cause: configuration, prior: 2.0, decided_by: "the entry in storage.cfg against the packages, keys and mounts of the node"}
diagnose:
  - text: "Check which storage is inactive, and review its configuration"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status; cat /etc/pve/storage.cfg"
    expect: "every enabled storage is `active`."
avoid:
  - text: "Do not generate a new key for the storage, because existing encrypted backups can be restored only with the original key"
    where: {key: {contains: key}}
fix:
  - text: "Install the package that the error names on {node}"
    aim: restore
    where: {package: {not: ""}}
  - text: "Install a version of the plugin {failed.fields.plugin} that supports the Proxmox VE version of {node}"
    aim: restore
    where: {plugin: {not: ""}}
  - text: "Restore the original key or keyring of the storage under /etc/pve/priv"
    aim: restore
    where: {key: {not: ""}}
  - text: "Compare the entry of the storage in /etc/pve/storage.cfg with the storage server and with the mounts of {node}"
    aim: restore
    where: {package: "", plugin: "", key: ""}
why: |
  All nodes share storage.cfg, but each node needs its own client packages, plugins and mounts. These errors persist until
  the node or the configuration is corrected.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: a plugin is too old after an upgrade
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvestatd[1820]: Error loading storage plugin "PVE::Storage::Custom::SanPlugin": API version too old, please update the plugin (8 < 9)
    expect: {fires: {nodes: [alpha]}}
  - name: an older plugin still works
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: Plugin "PVE::Storage::Custom::SanPlugin" is implementing an older storage API, an upgrade is recommended
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
