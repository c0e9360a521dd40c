id: container-share-missing
rules: container-started-without-share
subject: "{lack.fields.mount} in {label}"
stage: guests
starts: included
goal: Restart {label} with {lack.fields.mount} mounted.
tested: {extent: none, limits: "The lab has no container with a share."}
steps:
  - role: check
    text: Check that {label} still lacks its files.
    when: lack.fields.inside
    on: "{node}"
    command: timeout -k 5 20 pct exec {vmid} -- ls -A {lack.fields.inside}
    expect: The usual files are missing.
    otherwise: The container has them again, but the other steps still save any hidden files. Leave out only its restart, and continue.
  # A private bind mount of the parent directory shows what is below a mount point, before and after it is mounted.
  - role: protect
    text: Keep access to any files that {label} wrote to the empty mount point, because they are hidden once {lack.fields.mount} is mounted.
    on: "{node}"
    command: mkdir -p /run/below-mount && mount --bind --make-private "$(dirname {lack.fields.mount})" /run/below-mount
  - role: change
    text: Mount {lack.fields.mount}, unless it is mounted. Proxmox VE mounts its own storages as soon as their server responds.
    unless: lack.fields.unmounted  # The repair of the unmet requirement then mounts it.
    on: "{node}"
    command: findmnt -t noautofs {lack.fields.mount} || timeout -k 5 60 systemctl start {lack.fields.mount}
  - role: check
    text: Check the mount.
    on: "{node}"
    command: findmnt -t noautofs {lack.fields.mount}
    expect: The file system is listed.
    otherwise: Stop, and mount it first. Check its server or disk if that fails.
  - role: change
    text: Restart {label}, which gives it the mounted file system.
    on: "{node}"
    command: pct reboot {vmid}
  # Until its restart, the container can add more files.
  - role: check
    text: Check for files below the mount point.
    on: "{node}"
    command: timeout -k 5 20 find "/run/below-mount/$(basename {lack.fields.mount})" -xdev -type f | head
    expect: No file is listed.
    otherwise: Copy the files in that directory to {lack.fields.mount}, and keep both versions of any that exist there. They are the only copy of what {label} wrote. Then continue.
  - role: change
    text: Remove the temporary mount.
    on: "{node}"
    command: umount /run/below-mount
  - role: verify
    text: Verify that {label} has its files.
    when: lack.fields.inside
    on: "{node}"
    command: timeout -k 5 20 pct exec {vmid} -- ls -A {lack.fields.inside}
    expect: The usual files are listed.
examples:
  - name: the share fails to mount during the boot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:05 alpha CRON[700]: (CRON) INFO (Running @reboot jobs)
        Mar 14 02:00:11 alpha systemd[1]: mnt-films.mount: Failed with result 'exit-code'.
        Mar 14 02:00:15 alpha pve-guests[900]: <root@pam> starting task UPID:alpha:00000385:00000708:69B4C12F:vzstart:200:root@pam:
        Mar 14 02:00:17 alpha pve-guests[900]: <root@pam> end task UPID:alpha:00000385:00000708:69B4C12F:vzstart:200:root@pam: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nmp0: /mnt/films,mp=/films\nrootfs: local-lvm:vm-200-disk-0,size=8G\n"
    expect: {commands: [ls -A /films, mount --bind, systemctl start /mnt/films, pct pending 200, pct reboot 200, -type f, umount /run/]}
