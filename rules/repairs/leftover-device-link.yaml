id: leftover-device-link
stage: leftovers
goal: Check why udev did not create {path}[[ on {node}]], because the next reboot removes the manual link.
steps:
  - role: check
    text: Read the messages of udev since the boot.
    on: "{node}"
    command: journalctl -b -u systemd-udevd --no-pager
    expect: There is no timeout or other error for a `zd` device.
    otherwise: Correct that error before the next reboot.
examples:
  - name: a start ends when the link of its disk is created
    files:
      alpha/etc/pve/storage.cfg: "zfspool: local-zfs\n\tpool rpool/data\n\tcontent images\n"
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "name: files\nscsi0: local-zfs:vm-103-disk-0,size=8G\n"
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve:
        Mar 14 02:00:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve: OK
        Mar 14 02:10:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve:
        Mar 14 02:13:09 alpha sudo[2200]:      ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/ln -s /dev/zd16 /dev/zvol/rpool/data/vm-103-disk-0
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {says: [udev did not create /dev/zvol/rpool/data/vm-103-disk-0]}
  - name: udev creates the link
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve:
        Mar 14 02:00:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve: OK
        Mar 14 02:10:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve:
        Mar 14 02:13:09 alpha sudo[2200]:      ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/udevadm trigger
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {repair: false}
