id: leftover-local-disks
stage: leftovers
goal: Replicate the local disks of {label} or restrict it to {node} before HA manages it again.
goal_many: Replicate the local disks of {subjects}, or restrict each guest to its node, before HA manages them again.
steps:
  - role: change
    text: Replicate the disks of {every_guest} to another node, or move them to shared storage. Without that, no other node can take over.
  - role: change
    text: When you add {every_guest} to HA again, allow only the nodes that have the disks, with a strict rule or a restricted group.
examples:
  - name: the guest runs on its own node again, outside HA
    lines:
      alpha: |
        Mar 14 02:30:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:00001200:0001C000:69B4C828:vzstart:107:root@pam:
        Mar 14 02:30:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:00001200:0001C000:69B4C828:vzstart:107:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2402]: (root) CMD (true)
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:28:00 beta pve-ha-crm[2061]: removing stale service 'ct:107' (no config)
        Mar 14 02:40:00 beta CRON[2402]: (root) CMD (true)
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 100\n\tstate started\n"
      alpha/etc/pve/storage.cfg: "lvmthin: local-lvm\n\tthinpool data\n\tvgname pve\n\tcontent rootdir\n\nnfs: nas\n\tserver 192.0.2.9\n\texport /vms\n\tcontent rootdir\n"
      alpha/etc/pve/nodes/alpha/lxc/107.conf: "hostname: wiki\nrootfs: local-lvm:vm-107-disk-0,size=8G\n"
    expect: {says: [restrict it to alpha]}
  - name: its disk has been moved to shared storage
    lines:
      alpha: |
        Mar 14 02:30:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:00001200:0001C000:69B4C828:vzstart:107:root@pam:
        Mar 14 02:30:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:00001200:0001C000:69B4C828:vzstart:107:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2402]: (root) CMD (true)
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
        Mar 14 02:28:00 beta pve-ha-crm[2061]: removing stale service 'ct:107' (no config)
        Mar 14 02:40:00 beta CRON[2402]: (root) CMD (true)
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 100\n\tstate started\n"
      alpha/etc/pve/storage.cfg: "lvmthin: local-lvm\n\tthinpool data\n\tvgname pve\n\tcontent rootdir\n\nnfs: nas\n\tserver 192.0.2.9\n\texport /vms\n\tcontent rootdir\n"
      alpha/etc/pve/nodes/alpha/lxc/107.conf: "hostname: wiki\nrootfs: nas:107/vm-107-disk-0.raw,size=8G\n"
    expect: {repair: false}
