id: leftover-storage
stage: leftovers
goal: Enable storage {storage} again if its server or disk works. It is disabled, and storage.cfg was last changed at {at}.
steps:
  - role: change
    text: Enable the storage once its server or disk works, unless it is no longer needed.
    on: "{any_node}"
    command: pvesm set {storage} --disable 0
  - role: verify
    text: Verify the storage on a node that uses it.
    on: "{any_node}"
    command: timeout -k 5 20 pvesm status --storage {storage}
    expect: the status is `active`.
    otherwise: Disable it again, because an unreachable storage can block pvestatd.
examples:
  - name: disabled while it was offline
    base: repaired-start
    files:
      alpha/etc/pve/storage.cfg: "nfs: isos\n\tserver nas\n\texport /iso\n\tdisable\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:11:30 alpha pvestatd[1820]: storage 'isos' is not online
        Mar 14 02:11:40 alpha pvestatd[1820]: storage 'isos' is not online
        Mar 14 02:11:50 alpha pvestatd[1820]: storage 'isos' is not online
      alpha/var/log/pveproxy/access.log: |
        192.0.2.40 - root@pam [14/03/2026:02:12:00 +0000] "PUT /api2/extjs/storage/isos HTTP/1.1" 200 25
    expect: {commands: [pvesm set isos --disable 0]}
