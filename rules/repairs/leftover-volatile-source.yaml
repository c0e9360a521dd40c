id: leftover-volatile-source
stage: leftovers
goal: Make sure that {path}[[ on {node}]] is created at each boot, or move it to a disk, because a reboot empties /run.
steps:
  - role: check
    text: Check that no disk or share is mounted on {path}.
    on: "{node}"
    command: findmnt --mountpoint {path}
    expect: No output.
    otherwise: Stop, and add that mount to /etc/fstab. An empty directory in its place would keep new data only in memory.
  - role: check
    text: Check that a file in /etc/tmpfiles.d creates the directory.
    on: "{node}"
    command: grep -rF {path} /etc/tmpfiles.d
    expect: There is a line of type `d` for it.
    otherwise: Add one, or change the mount point to a directory on a disk.
examples:
  - name: the source of a bind mount is created again under /run
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "hostname: wiki\nonboot: 1\nmp0: /run/share,mp=/shared\n"
      "alpha/var/log/pve/tasks/2/UPID:alpha:0000138F:000BE618:69B4C382:vzstart:202:ops@pve:": |
        run_buffer: 571 Script exited with status 2
        lxc_init: 845 Failed to run lxc.hook.pre-start for container "202"
        TASK ERROR: startup for container '202' failed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:vzstart:202:ops@pve:
        Mar 14 02:00:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:vzstart:202:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:vzstop:202:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:vzstop:202:ops@pve: OK
        Mar 14 02:10:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C382:vzstart:202:ops@pve:
        Mar 14 02:10:11 alpha pvedaemon[5007]: startup for container '202' failed
        Mar 14 02:10:11 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C382:vzstart:202:ops@pve: startup for container '202' failed
        Mar 14 02:13:00 alpha sudo[2200]:      ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/mkdir /run/share
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000139F:000C2C68:69B4C436:vzstart:202:ops@pve:
        Mar 14 02:13:12 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000139F:000C2C68:69B4C436:vzstart:202:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {says: [/run/share on alpha is created at each boot]}
  - name: the source of a bind mount is created again on a disk
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "hostname: wiki\nonboot: 1\nmp0: /srv/share,mp=/shared\n"
      "alpha/var/log/pve/tasks/2/UPID:alpha:0000138F:000BE618:69B4C382:vzstart:202:ops@pve:": |
        run_buffer: 571 Script exited with status 2
        lxc_init: 845 Failed to run lxc.hook.pre-start for container "202"
        TASK ERROR: startup for container '202' failed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:vzstart:202:ops@pve:
        Mar 14 02:00:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:vzstart:202:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:vzstop:202:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:vzstop:202:ops@pve: OK
        Mar 14 02:10:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C382:vzstart:202:ops@pve:
        Mar 14 02:10:11 alpha pvedaemon[5007]: startup for container '202' failed
        Mar 14 02:10:11 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C382:vzstart:202:ops@pve: startup for container '202' failed
        Mar 14 02:13:00 alpha sudo[2200]:      ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/mkdir /srv/share
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000139F:000C2C68:69B4C436:vzstart:202:ops@pve:
        Mar 14 02:13:12 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000139F:000C2C68:69B4C436:vzstart:202:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {repair: false}
