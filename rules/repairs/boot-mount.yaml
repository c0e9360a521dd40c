id: boot-mount
rules: [services-blocked]
when: part.fields.problem=boot_mount
answers: [emergency-mode, base-service-failed, unit-in-bad-state, pmxcfs-not-running, guest-not-running]
subject: "{part.fields.needs}"
starts: node_waits
stage: quorum
goal: From the console, restore {part.fields.expected} or correct /etc/fstab, and let {node} complete its boot.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: The missing device was an image file or a logical volume on a standalone node.
  stopped_when: the file existed again
steps:
  - role: check
    text: Check that line {part.fields.number} of /etc/fstab is unchanged.
    on: "{node}"
    command: sed -n {part.fields.number}p /etc/fstab
    expect: the line mounts {part.fields.expected}, and is not commented out.
    otherwise: Stop, and collect again. These steps would disable another mount.
  - role: check
    text: Check whether {part.fields.actual} exists, and what needs {part.fields.expected}.
    on: "{node}"
    command: "[[ls -ld {part.fields.source_path}; ]]lsblk -f"
    expect: "{part.fields.actual} is missing, and neither the system nor a storage or guest uses {part.fields.expected}."
    otherwise: Restore or repair {part.fields.actual}, or correct line {part.fields.number} of /etc/fstab. Then skip to {next_step}.
    skip_past: disable-mount
  - role: change
    name: disable-mount
    text: Comment out line {part.fields.number} of /etc/fstab.
    on: "{node}"
    command: ["test -w /etc/fstab || mount -o remount,rw /", "sed -i.bak {part.fields.number}s/^/#/ /etc/fstab"]
  - {include: before-power-on}
  - role: change
    text: Continue the boot, which starts the services and the guests. This ends the shell, and may warn about the system bus.
    on: "{node}"
    command: systemctl daemon-reload && systemctl default
    changes: [quorum]
  - role: verify
    text: Verify the services.
    on: "{node}"
    command: systemctl is-active pve-cluster pveproxy pve-guests
    expect: "`active` for each service."
  - {include: after-power-on}
afterward:
  - Add the `nofail` option to the mounts that {node} does not need in order to boot.
examples:
  - name: a disk was unplugged
    files:
      alpha/etc/fstab: |
        /dev/pve/root / ext4 defaults 0 1
        UUID=1234 /mnt/old-disk ext4 defaults 0 2
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 2048\nonboot: 1\n"
      alpha/commands/qm-list.txt: |
        ### [alpha] qm list ###
        # began 2026-03-14T02:20:00+0000, limit 20 s
              VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
               100 web                  stopped    2048               0.00 0
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
      alpha/proc/self/mounts: |
        /dev/mapper/pve-root / ext4 rw,relatime 0 0
      alpha/commands/unit-properties.txt: |
        ### [alpha] query unit_properties ###
        # began 2026-03-14T02:20:00+0000, limit 10 s
        unit=pveproxy.service	active=inactive	startup=enabled
        unit=pve-guests.service	active=inactive	startup=enabled
        unit=local-fs.target	active=inactive	requires=mnt-old\x2ddisk.mount
        unit=mnt-old\x2ddisk.mount	active=inactive
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvedaemon[1600]: VM 100 started with PID 40211.
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:30 alpha systemd[1]: Reached target emergency.target - Emergency Mode.
    expect: {commands: [sed -n 2p /etc/fstab, lsblk -f, systemctl default, qm list], never: [qm start], says: [Comment out line 2]}
