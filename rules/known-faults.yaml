# Known bugs of package versions. A bug is added to a finding of its `rules` only if the bundle shows the symptom (`where`, `trace`, `when`)
# and an installed version from `since` on and before `cured`.
#
# - id: aacraid-resets
#   package: kernel                      # Or a package from `pveversion -v`. Use a list if it has several names.
#   since: "6.5"                         # The first affected version.
#   cured: "6.5.11-8"                    # The first fixed version. Omit it if no fix is known.
#   cured_release: "6.5.11-8"            # optional: the first kernel release (`uname -r`) that may have the fix
#   other_series: [{since: "6.8", cured: "6.8.4-1"}]  # Further series that have the bug and a fix of their own.
#   rules: [disk-controller-fails]       # The findings that this fault can explain.
#   where: {device: {contains: aacraid}} # Field tests for the primary match.
#   trace: {function: aac_eh_host_reset} # Tests of `function` and `module` for one frame of the kernel's call trace.
#   when: {event: ..}                    # An additional clause, in which the primary match is named `trouble`.
#   says: "the aacraid driver repeatedly resets its controller"
#   until: "Until then, ..."             # A workaround.
#   sources: ["https://.."]
#
# `trace` sees the faulting function (`RIP:`) and the frames of common modules within 10 s of the primary match. Kernel versions are those of
# the package. Up to Proxmox VE 7, one release can be several packages (5.15.35-1-pve is 5.15.35-1 to -3). The package version then comes from
# the boot banner or `pveversion -v`; without either, the release is compared with `cured_release`.

# --- the kernel and its drivers ---------------------------------------------------------------

- id: block-flush-crash
  package: kernel
  since: "6.8.4"
  cured: "6.8.8-1"  # The first fix, in 6.8.4-4, froze nodes with their root file system on LVM.
  rules: [kernel-oops, kernel-panicked]
  trace: {function: [blk_flush_complete_seq, blk_insert_flush]}
  says: "the kernel can crash when a disk is flushed"
  until: "Boot a 6.5 kernel (`proxmox-boot-tool kernel pin` with its version, then `proxmox-boot-tool refresh`) until the update is installed. Do not use 6.8.4-4, which can freeze nodes with their root file system on LVM"
  sources: ["https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog"]

- id: aacraid-resets
  package: kernel
  since: "6.5"
  cured: "6.5.11-8"
  rules: [disk-controller-fails]
  where: {device: {contains: aacraid}}
  says: "the aacraid driver times out on Adaptec controllers and resets them repeatedly"
  until: "Boot a 6.2 kernel (`proxmox-boot-tool kernel pin` with its version, then `proxmox-boot-tool refresh`) until the update is installed"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=5077
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: apparmor-profile-crash
  package: kernel
  since: "6.8"
  cured: "6.8.12-1"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: aafs_}}
  says: "AppArmor can crash the kernel while its profiles are loaded, for example when a container starts"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: network-file-system-read-crash
  package: kernel
  since: "6.8"
  cured: "6.8.12-3"
  rules: [kernel-oops, kernel-panicked]
  trace: {module: netfs}
  says: "the kernel can crash while it reads from CephFS or another network file system (module netfs)"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=5683
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: atlantic-crash
  package: kernel
  since: "5.15"
  cured: "5.15.35-3"
  cured_release: "5.15.35-1"
  rules: [kernel-oops, kernel-panicked]
  trace: {module: atlantic}
  says: "the atlantic driver for Aquantia NICs can crash the kernel"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=4039
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: open-vswitch-capture-crash
  package: kernel
  since: "6.11"
  cured: "6.11.11-2"
  other_series: [{since: "6.8", cured: "6.8.12-8"}]
  rules: [kernel-oops, kernel-panicked, cpu-lockup]
  trace: {module: openvswitch}
  says: "Open vSwitch can crash the kernel or lock up a CPU when a packet capture (`ovs-tcpdump`) ends"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: flush-request-crash
  package: kernel
  since: "5.11"
  cured: "5.11.22-9"
  cured_release: "5.11.22-4"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: [blk_mq_put_rq_ref, bt_iter]}
  says: "the kernel can crash while it iterates over the requests of a disk that is being flushed"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: be2iscsi-crash
  package: kernel
  since: "5.4.78-1"
  cured: "5.4.78-2"
  rules: [kernel-oops, kernel-panicked]
  trace: {module: be2iscsi}
  says: "the be2iscsi driver can crash or hang while it loads"
  sources: ["https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog"]

- id: apparmor-socket-crash
  package: kernel
  since: "6.17"
  cured: "6.17.2-2"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: [aa_file_perm, unix_needs_revalidation]}}
  says: "AppArmor can crash the kernel when it checks the access of a process to a Unix socket"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=7083
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: e1000e-sleeps-in-atomic-context
  package: kernel
  since: "6.8"
  cured: "6.8.8-2"
  rules: [kernel-oops, kernel-panicked]
  trace: {module: e1000e, function: {contains: [_phy_reg, e1000e_update_stats, e1000_watchdog_task]}}
  says: "the e1000e driver can crash the kernel when the cable of an Intel onboard NIC is reconnected"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=5554
    - https://bugzilla.kernel.org/show_bug.cgi?id=218740
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: mpt3sas-large-nvme-request-crash
  package: kernel
  since: "6.17"
  cured: "6.17.13-4"
  other_series: [{since: "7.0", cured: "7.0.0-3"}]
  rules: [kernel-oops, kernel-panicked]
  trace: {module: mpt3sas, function: {contains: [_build_sg, nvme_prp, pcie_native_sgl, scsih_qcmd]}}
  says: "the mpt3sas driver can crash the kernel on a request of more than 2 MiB to an NVMe disk behind the HBA"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: cephfs-authorization-crash
  package: kernel
  since: "6.17"
  cured: "6.17.13-3"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: [ceph_mds_auth_match, ceph_mds_check_access]}}
  says: "the CephFS client can crash the kernel when it checks the permissions for a file system that was mounted without its name"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: amdgpu-unbind-crash
  package: kernel
  since: "7.0.14"
  cured: "7.0.14-3"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: [dm_ism_, dc_allow_idle_optimizations]}}
  says: "the amdgpu driver can crash the kernel when a GPU is unbound for PCIe passthrough, and the VM start then hangs"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: amdgpu-user-memory-crash
  package: kernel
  since: "7.0"
  cured: "7.0.14-12"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: amdgpu_hmm_invalidate_gfx}}
  says: "the amdgpu driver can crash the kernel while a process allocates or frees memory that it shares with the GPU"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=7905
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: amdgpu-arcturus-crash
  package: kernel
  since: "6.8"
  cured: "6.8.8-3"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: arcturus_get_power_limit}}
  says: "the amdgpu driver can crash the kernel during boot on an AMD Arcturus GPU"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: virtio-pci-removal-crash
  package: kernel
  since: "6.8"
  cured: "6.8.8-2"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: vp_del_vqs}}
  says: "the kernel of a virtual machine can crash when a legacy VirtIO device is removed"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: igb-removal-deadlock
  package: kernel
  since: "5.15"
  cured: "5.15.104-2"
  cured_release: "5.15.104-1"
  rules: [tasks-hang]
  trace: {function: igb_disable_sriov}
  says: "the igb driver deadlocks when a NIC with SR-IOV virtual functions is removed"
  sources:
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: ext4-allocator-loop
  package: kernel
  since: "6.5"
  cured: "6.5.11-8"
  rules: [cpu-lockup]
  trace: {function: {contains: ext4_mb_}}
  says: "ext4 can keep a CPU busy for hours while it searches for free blocks on a striped device"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=5158
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: rdma-driver-stalls-broadcom-card
  package: kernel
  since: "6.8"
  rules: [card-hung]
  when: {event: nic_firmware_failed, where: {what: {contains: bnxt_re}}, on: same, between: [trouble.start, trouble.end]}
  says: "the RDMA driver bnxt_re stalls Broadcom NICs that use the bnxt_en driver"
  until: "Blacklist the bnxt_re module if you do not need RDMA, and update the NIC firmware"
  sources: ["https://forum.proxmox.com/threads/146185/"]

- id: igc-falls-off-its-bus
  package: kernel
  since: "5.4"
  rules: [card-hung]
  where: {driver: igc, how: removed}
  says: "Intel I225 and I226 NICs (igc driver) can drop off the PCIe bus when link power management (ASPM) is active"
  until: "Disable PCIe power management in the firmware setup and with `pcie_aspm=off pcie_port_pm=off` on the kernel command line"
  sources:
    - https://forum.proxmox.com/threads/121295/
    - https://lkml.iu.edu/hypermail/linux/kernel/2602.1/04714.html

- id: e1000e-hangs-with-offloading
  package: kernel
  since: "4.4"
  rules: [card-hung]
  where: {driver: e1000e, how: [stopped, reset]}
  says: "Intel onboard NICs (e1000e driver) can hang under load when TCP segmentation offload (TSO) is enabled"
  sources: ["https://majabojarska.dev/pve-e1000e-hangups"]

# --- ZFS ------------------------------------------------------------------------------------------

- id: zfs-checksum-avx512
  package: kernel
  since: "5.15"
  cured: "6.2.16-18"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: {contains: fletcher_4_avx512}}
  says: "ZFS can crash or hang while it computes checksums on Intel Sapphire Rapids CPUs"
  until: "Disable AVX-512 for ZFS checksums with `zfs.zfs_fletcher_4_impl=avx2` and `zcommon.zfs_fletcher_4_impl=avx2` on the kernel command line until the update is installed"
  sources:
    - https://github.com/openzfs/zfs/issues/14989
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: zfs-crash-of-killed-process
  package: kernel
  since: "7.0"
  cured: "7.0.2-2"
  other_series: [{since: "6.17", cured: "6.17.13-8"}]
  rules: [kernel-oops, kernel-panicked]
  when: {state: node.kernel_fault, where: {function: usercopy_abort, module: zfs}, on: same, between: [trouble.start - 10s, trouble.start + 10s]}
  says: "ZFS before 2.4.2 can crash the kernel when the OOM killer terminates a process"
  sources:
    - https://github.com/openzfs/zfs/issues/15918
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: zfs-mapped-read-crash
  package: kernel
  since: "6.17"
  cured: "7.0.14-14"
  rules: [kernel-oops, kernel-panicked]
  trace: {function: zfs_fillpage}
  says: "ZFS before 2.4.4 can crash the kernel when a process reads a memory-mapped file while that file is truncated"
  sources:
    - https://github.com/openzfs/zfs/issues/18924
    - https://github.com/openzfs/zfs/pull/18715
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: zfs-truncate-panic
  package: kernel
  since: "6.5"
  cured: "6.8.4-4"
  rules: [zfs-panic]
  when: {event: zfs_panic, where: {func: dbuf_undirty}, on: same, between: [trouble.start - 10s, trouble.start + 10s]}
  says: "its ZFS module (2.2.0 to 2.2.3) can panic while it truncates or deletes a file"
  sources:
    - https://github.com/openzfs/zfs/pull/15983
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

- id: zfs-rebuild-deadlock
  package: kernel
  since: "7.0"
  cured: "7.0.2-3"
  other_series: [{since: "6.17", cured: "6.17.13-8"}]
  rules: [tasks-hang, slow-storage]
  trace: {function: vdev_rebuild_initiate}
  says: "ZFS before 2.4.2 can deadlock a pool when a disk is attached or replaced with a sequential resilver"
  sources:
    - https://github.com/openzfs/zfs/issues/18210
    - https://git.proxmox.com/?p=pve-kernel.git;a=blob;f=debian/changelog

# The ZFS module is part of the kernel package; zfsutils-linux holds only the tools.
- id: zfs-receive-panic
  package: kernel
  since: "5.15.83-1"
  cured: "5.15.107-1"
  other_series: [{since: "6.1", cured: "6.2.11-1"}]
  rules: [zfs-panic]
  when: {event: zfs_panic, where: {func: dsl_dataset_deactivate_feature_impl}, on: same, between: [trouble.start - 10s, trouble.start + 10s]}
  says: "its ZFS module (2.1.7 to 2.1.9) can panic while it receives a snapshot, for example during replication"
  until: "Pause the replication to this node until the update is installed"
  sources: ["https://github.com/openzfs/zfs/issues/14252"]

# --- corosync, knet and pmxcfs --------------------------------------------------------------------

- id: cluster-file-system-waits-for-one-who-left
  package: corosync
  since: "3.0"
  cured: "3.1.10-pve3"
  rules: [self-fence, watchdog-expired-log-ends, watchdog-averted, pmxcfs-blocked, pmxcfs-hangs, daemon-waits-for-etc-pve]
  when:
    all:
      - {event: [corosync_config_version_mismatch, corosync_killed_by_peer, corosync_fatal_exit], on: any, between: [trouble.start - 5m, trouble.start + 1m]}
      - {absence: {state: node.inquorate, on: same, between: [trouble.start - 5m, trouble.start]}, coverage: required}
  says: "when a node joins and immediately leaves, pmxcfs on the other nodes can wait for it indefinitely, and nodes with an armed watchdog reset despite having quorum"
  until: "Do not start corosync on a node whose corosync.conf is older than that of the other nodes"
  sources: ["https://git.proxmox.com/?p=corosync-pve.git;a=blob;f=debian/changelog"]

- id: corosync-corrupts-its-groups
  package: corosync
  since: "3.0"
  cured: "3.1.5-pve2"
  rules: [self-fence, watchdog-expired-log-ends, watchdog-averted, pmxcfs-blocked]
  when:
    all:
      - {event: totem_membership_changed, on: same, between: [trouble.start - 3m, trouble.start]}
      - {event: [pmxcfs_cpg_failed, pmxcfs_cpg_retry], on: same, between: [trouble.start - 3m, trouble.start + 1m]}
      - {absence: {state: node.inquorate, on: same, between: [trouble.start - 5m, trouble.start]}, coverage: required}
  says: "a membership change can corrupt the process groups (CPG) of corosync, which blocks pmxcfs on nodes that have quorum"
  sources:
    - https://github.com/corosync/corosync/issues/660
    - https://git.proxmox.com/?p=corosync-pve.git;a=blob;f=debian/changelog

- id: pmxcfs-cluster-log-crash
  package: pve-cluster
  since: "6.0"
  cured: "7.1-3"
  rules: [daemon-crashed]
  where: {unit: pve-cluster}
  when: {event: process.segfault, where: {process: [pmxcfs, cfs_loop, server]}, on: same, between: [trouble.start - 30s, trouble.start + 30s]}
  says: "pmxcfs can crash while it reads the cluster log after its ring buffer has wrapped around"
  sources:
    - https://git.proxmox.com/?p=pve-cluster.git;a=blob;f=debian/changelog

- id: knet-damages-its-memory
  package: libknet1
  since: "1.8"
  cured: "1.11-pve2"
  rules: [corosync-crashed]
  when: {event: process.segfault, where: {process: {contains: corosync}}, on: same, between: [trouble.start - 30s, trouble.start + 30s]}
  says: "knet can corrupt its link data in memory, which crashes corosync"
  sources:
    - https://github.com/kronosnet/kronosnet/issues/256
    - https://bugzilla.proxmox.com/show_bug.cgi?id=2326
    - https://git.proxmox.com/?p=kronosnet.git;a=blob;f=debian/changelog

- id: knet-joins-wrong-fragments
  package: libknet1
  since: "1.8"
  cured: "1.12-pve2"
  rules: [corosync-crashed]
  when: {event: process.segfault, where: {process: {contains: corosync}}, on: same, between: [trouble.start - 30s, trouble.start + 30s]}
  says: "under load, knet can reassemble packets from the wrong fragments, which crashes corosync"
  sources:
    - https://github.com/kronosnet/kronosnet/issues/261
    - https://git.proxmox.com/?p=kronosnet.git;a=blob;f=debian/changelog

# --- high availability ----------------------------------------------------------------------------

- id: ha-moves-a-guest-beside-a-slow-one
  package: pve-ha-manager
  since: "5.0.0"
  cured: "5.1.0"
  rules: [moved-back-and-forth]
  when: {snapshot: ha_rules, rows: {affinity: positive, resources: {has: "{trouble.fields.sid}"}}, on: any}
  says: "HA migrates a guest back while another guest of the same positive affinity rule is still migrating"
  until: "Migrate the guests of a positive affinity rule one at a time, starting with the largest, until the update is installed"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=6801
    - https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog

- id: ha-fails-on-empty-crs
  package: pve-cluster
  since: "7.3-1"
  cured: "9.1.6"
  rules: [empty-crs-setting]
  says: "a `crs:` line without a value in datacenter.cfg makes the HA master fail"
  sources: ["https://git.proxmox.com/?p=pve-cluster.git;a=commit;h=cb8041511b47c58d44a9ef9053f10f5bd66f9b6e"]

- id: ha-moves-without-end
  package: pve-ha-manager
  since: "0.1"
  cured: "1.0-23"
  rules: [moved-back-and-forth]
  says: "an HA service alternates between the started and migrate states indefinitely"
  sources: ["https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog"]

- id: ha-keeps-a-node-fenced
  package: pve-ha-manager
  since: "1.0"
  cured: "3.3-2"
  rules: [node-kept-fenced]
  says: "a node stays in the fence state if its last service was removed from HA before fencing completed"
  until: "Assign an HA service to the node again and restart its LRM, so that HA completes the fencing"
  sources: ["https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog"]

- id: ha-agent-stuck-on-restart
  package: pve-ha-manager
  since: "1.0"
  cured: "3.3-4"
  rules: [lrm-restart-hangs]
  where: {task: none}
  says: "a restarting LRM waits indefinitely for a task that has already ended"
  sources: ["https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog"]

- id: ha-gives-up-without-node
  package: pve-ha-manager
  since: "1.0-35"
  cured: "3.3-1"
  rules: [service-in-error]
  when: {event: crm_service_state_changed, where: {from: fence, to: error}, on: any, between: [trouble.start, trouble.start]}
  says: "a service whose node was fenced enters the error state if no other node can run it, and remains in it after its node returns"
  sources:
    - https://bugzilla.proxmox.com/show_bug.cgi?id=3415
    - https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=debian/changelog
