id: zfs-pool-without-space
stage: storage
goal: Free up space in the ZFS pool of storage {storage}[[ on {node}]].
goal_many: Free up space in the ZFS {subjects:pool|pools} of {subjects}.
table: {Storage: storage, Node: node, Pool: pool}
cautions:
  - Do not delete `__replicate_` snapshots, or volumes of guests that run on other nodes. They can be replicas or the only copy of newer data.
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered a pool with an HA container.
  stopped_when: space had been freed
steps:
  - role: check
    text: Check which datasets, snapshots and reservations use the space.
    on: "{pool_host}"
    command: "zfs list -o space,quota,refquota -S used[[ -r {pool}]]"
    expect: "`AVAIL` of the pool is near 0, and the first rows show what uses the space."
    otherwise: If the pool has space and a dataset has none, raise the quota of that dataset. In either case, skip to {next_step}.
    skip_past: free-space
  - role: change
    name: free-space
    risks: data_loss
    text: Move a guest disk (with “Delete source”) or other data to another storage, or expand the pool. Delete only what you know to be unneeded, and remove guest snapshots through Proxmox VE. A volume that no guest lists can be the only copy of its data, as after a failed restore or a failover.
  - role: verify
    text: Verify the free space.
    on: "{pool_host}"
    command: "zfs list -o name,used,avail[[ {pool}]]"
    expect: "`AVAIL` is at least a tenth of `USED`."
    otherwise: ZFS frees space in the background, so check again in a minute. If the pool is still full, repeat the first check. Snapshots (`USEDSNAP`) keep deleted data.
  - role: change
    text: Resume any VM that shows `io-error` with `qm resume`.
    unless: knows_pauses
examples:
  - name: df shows a full pool
    files:
      alpha/df.txt: |
        root@alpha:~# df -hT
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   10G   80G  12% /
        tank                 zfs   128K  128K     0 100% /tank
    expect: {commands: [-S used -r tank, avail tank], never: [zfs destroy]}
  - name: the pool of ZFS over iSCSI is on the portal
    files:
      alpha/etc/pve/storage.cfg: "zfs: luns\n\tiscsiprovider LIO\n\tpool big/guests\n\tportal 10.0.0.9\n\tcontent images\n"
      alpha/pvesm-status.txt: |
        Name  Type  Status  Total  Used   Available  %
        luns  zfs   active  50000  50000  0          100.00%
    expect: {commands: [-S used -r big], never: [-r luns]}
