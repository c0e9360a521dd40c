id: leftover-disk
stage: leftovers
goal: Check whether {label} needs the data of the missing volume {volume}, which was removed from its configuration at {at}.
cautions:
  - Do not restore a backup over {guest}, because that would also replace its other disks.
steps:
  - {include: mind-replica}
  - role: check
    text: Look for the volume.
    on: "{node}"
    command: timeout -k 5 60 pvesm list {storage} --vmid {owner}
    expect: The volume is not listed.
    otherwise: Stop, and restore nothing. The volume may belong to a new guest with the same ID. Attach it to {guest} again only if it is the original disk and no other guest uses it.
  - role: change
    text: If the data is needed, restore a backup that has this disk under a new ID. Do not start that copy, but move the disk from it to {guest}.
examples:
  - name: the guest started without its data disk
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 512\nonboot: 1\n"
    lines:
      alpha: |
        Mar 14 02:09:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001001:00002000:69B4C33C:qmshutdown:100:root@pam: OK
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: volume 'ssd:101/vm-101-disk-0.raw' does not exist
        Mar 14 02:19:00 alpha pvedaemon[900]: <root@pam> update VM 100: -delete scsi1
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:qmstart:100:root@pam: OK
        Mar 14 03:00:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [timeout -k 5 60 pvesm list ssd --vmid 101]}
  - name: only an ISO image was missing
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 512\nonboot: 1\n"
    lines:
      alpha: |
        Mar 14 02:09:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001001:00002000:69B4C33C:qmshutdown:100:root@pam: OK
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: volume 'local:iso/debian.iso' does not exist
        Mar 14 02:19:00 alpha pvedaemon[900]: <root@pam> update VM 100: -delete ide2
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:qmstart:100:root@pam: OK
        Mar 14 03:00:00 alpha CRON[2201]: (root) CMD (true)
    expect: {repair: false}
