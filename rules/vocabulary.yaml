# This file defines the classes, causes, files and states that rules may refer to.

classes: [  # The classes of findings.
  fencing, unclean_boot, planned_shutdown, quorum_loss, network_failure, node_lost, service_failure, storage_failure, stuck_lock,
  replication_failure, replication_divergence, ha_replication_mismatch, ha_failure, kernel_crash, hardware_error, resource_exhaustion,
  clock_jump, task_failure, misconfiguration, near_miss, evidence_gap, guest_stopped,
]

causes: [  # The causes of findings, which are also used in the answers to questions.
  network, storage_stall, starved_host, kernel_panic, hardware, power_loss, reset_button_or_bmc, hypervisor_reset, thermal, out_of_memory,
  daemon_crash, clock_step, operator, planned, configuration, node_removed, others_down, disk_full, server_off, fencing, unknown,
  service_hang, lock_taken, corosync_key, corosync_setup,
]

files:  # Display names of files, keyed by the type of command output or configuration section that is read from them.
  collect_manifest: manifest of `pveforensics collect`
  process_waits: process list (`ps` with wchan)
  metrics: /etc/pve/.rrd
  inodes: inode usage from `pveforensics collect`
  container_space: free space of containers from `pveforensics collect`
  totem: corosync.conf
  ha_resources: /etc/pve/ha/resources.cfg
  guest_config: configuration of any guest
  replication_state: pve-replication-state.json
  zsync_state: /var/lib/pve-zsync/sync_state
  pvesr_status: 'output of `pvesr status`'
  zfs_list: 'output of `zfs list` or `zfs list -t snapshot`'
  lvs: 'output of `lvs`'
  replication_cfg: /etc/pve/replication.cfg
  ip_addresses: 'output of `ip address`'
  ip_routes: 'output of `ip route`'
  qm_list: 'output of `qm list`'
  pct_list: 'output of `pct list`'
  unit_status: 'output of `systemctl status`'
  name_servers: 'list of DNS servers from `pveforensics collect`'
  forwarding: 'forwarding settings from `pveforensics collect`'
  web_clients: 'list of web clients from `pveforensics collect`'
  pveversion: 'output of `pveversion -v`'
  dpkg_list: 'output of `dpkg -l`'
  timedatectl: 'output of `timedatectl`'
  df: 'output of `df`'
  hosts: /etc/hosts
  interfaces: /etc/network/interfaces
  ha_rules: /etc/pve/ha/rules.cfg
  ha_status: output of `ha-manager status`
  ha_groups: /etc/pve/ha/groups.cfg
  datacenter: /etc/pve/datacenter.cfg
  storage_cfg: /etc/pve/storage.cfg
  vmlist: /etc/pve/.vmlist
  config_db: /var/lib/pve-cluster/config.db
  pvesm_status: 'output of `pvesm status`'
  storage_metrics: 'storage history in /var/lib/rrdcached'
  jobs_cfg: /etc/pve/jobs.cfg
  journald_conf: /etc/systemd/journald.conf
  ceph_conf: /etc/pve/ceph.conf
  ceph_status: 'output of `ceph -s`'
  ha_defaults: /etc/default/pve-ha-manager
  certificate: certificate of a node (pve-ssl.pem)
  apt_history: /var/log/apt/history.log
  apt_term: /var/log/apt/term.log
  dpkg_log: dpkg.log
  interface_counters: 'output of `ip -s link`'
  link_settings: 'output of `ethtool` for each NIC'
  processes: 'output of `ps -eo pid,ppid,stat,etimes,wchan:32,comm`'
  meminfo: /proc/meminfo
  memory_total: 'output of `free -m` or `top -b -n 1`'
  pressure: 'output of `head /proc/pressure/*`'
  module_options: configuration in /etc/modprobe.d
  chrony_tracking: 'output of `chronyc tracking`'
  chrony_sources: 'output of `chronyc sources`'
  iscsi_sessions: 'output of `iscsiadm -m session -P 1`'
  cluster_lock: listing of /etc/pve/priv/lock
  lock_file: list of lock files from `pveforensics collect`
  chassis_status: 'output of `ipmitool chassis status`'
  watchdog_identity: /sys/class/watchdog/watchdog0/identity
  ceph_crashes: 'output of `ceph crash ls`'
  ceph_osds: 'output of `ceph osd df`'
  corosync_runtime: 'output of `corosync-cmapctl`'
  link_statistics: 'output of `corosync-cmapctl -m stats`'
  qdevice_status: 'output of `corosync-qdevice-tool -sv`'
  zpool_events: 'output of `zpool events -v`'
  edac_counters: 'list of EDAC counters'
  fabric_neighbors: 'list of OpenFabric neighbors'
  sdn_zone: 'status of the SDN zones'
  watchdog_bootstatus: 'boot status of a hardware watchdog'
  osd_devices: 'output of `ceph-volume lvm list`'
  ceph_pools: 'output of `ceph osd pool ls detail`'
  pveceph_pools: 'output of `pveceph pool ls`'
  machine_id: /etc/machine-id
  bios_version: /sys/class/dmi/id/bios_version
  nic_driver: 'output of `ethtool -i` for each NIC'

# States are time spans that are reconstructed from multiple log lines by the trackers in pveforensics/history.
# A rule refers to a state as `state: node.inquorate` and can test or display its `fields`.
# In a `config` state, `what` names the condition and `present` is yes or unknown. If it is unknown, `why` gives the reason.
#
# seen_by: any    The log of any node can show the state. By default, only the log of the affected node can.
# start_is_bound  Marks a state whose start can be a bound or an estimate. Sentences date it with `{x.when}`.
# shown_by        Lists the `files` that show a configuration state. If the bundle contains one of them,
#                 the absence of the state can be confirmed regardless of the period that the logs cover.
states:
  change:
    will_fail: {fields: user needs purpose defect guest changed lacks moment, shown_by: interfaces guest_config}
  node:
    running: {fields: boot_id kernel kernel_package}
    ended: {fields: manner by outcome carried_out completed who trigger silent_ups cut why boot_id kernel armed expired followed gap_s markers unclean_markers restarted_by booted_with boot_to_select collected, start_is_bound: true}
    emergency: {fields: closed_by}
    first_boot: {fields: manner signs saved}
    failed_part: {fields: device part part2 severity}
    split_volumes: {fields: disk others closed_by}
    ended_unarmed: {}
    left_watchdog_running: {}
    outlived_log: {fields: basis}
    backup_server: {seen_by: any}
    watchdog_due: {}
    stopping: {fields: by stage}
    no_log: {fields: logs, seen_by: any}
    up_since: {fields: logged, seen_by: any}
    inquorate: {fields: opened_by closed_by votes expected needed members awaited}
    expired_undated: {}
    missed: {seen_by: any}
    powered_off: {seen_by: any}
    without_pmxcfs: {fields: logged, seen_by: any, shown_by: collect_manifest}
    stop_announced: {seen_by: any}
    listed: {seen_by: any}
    members_counted: {fields: members, seen_by: any}
    quorate_apart: {fields: other votes expected other_votes other_expected, seen_by: any}
    short_of_votes: {fields: votes expected needed count, seen_by: any}
    unreachable: {fields: manner seen_by observers side meanwhile own_log closed_by, seen_by: any}
    network_trouble: {fields: rejoined reporters peers links numbers token_losses token_warnings memberships retransmits flaps recurs link_state redundancy quorum shape explained_by decided nic nic_fault bridge bond guests partly drops times several_nics other_nics peer_names own_log presence peers_off peer_may_be_down one_sided reporter_names several_links repeated steady_from closed_by pattern path via silent_end direction suspect message count mirror_of diagnosis began_with, seen_by: any}
    join_aborted: {fields: ring, seen_by: any}
    key_refused: {fields: peer_names closed_by, seen_by: any}
    contact_lost: {seen_by: any}
    address_shared: {fields: address other how closed_by, seen_by: any}
    mtu_refused: {fields: mtu peers}
    link_down_before: {fields: numbers, seen_by: any}
    link_still_down: {fields: numbers, seen_by: any}
    switch_lost: {fields: interface count extent bonds}
    links_lost: {fields: interface count extent bonds}
    renamed: {fields: user needs purpose chain defect expected actual problem former guests sids types storages clustered, shown_by: guest_config}
    misaddressed: {fields: user needs purpose chain defect expected actual problem number new_line, shown_by: ip_addresses}
    without_route: {fields: user needs purpose chain defect expected actual problem basis iface file number gateway subnet port clustered sids detached
      extent perhaps cause last_reply tunnel tunnel_started other table destination address spare error, shown_by: ip_routes}
    isolated: {fields: last_reply iface file number gateway subnet, shown_by: ip_routes}
    without_dns: {fields: user needs purpose chain defect expected actual problem server, shown_by: name_servers}
    not_forwarding: {fields: user needs purpose chain defect expected actual problem bridge sids subnet outbound lacks_nat firewall_bridges
      program table number client filter_chain base_chain owner, shown_by: forwarding}
    without_time: {fields: user needs purpose chain defect expected actual problem, shown_by: chrony_sources}
    without_link_address: {fields: user needs purpose chain defect expected actual problem address redundant iface file number peer peer_address stale_peers absent_peers absent_addresses hosts_line new_version lacks port master successor resolved, shown_by: ip_addresses}
    closed_to_transfers: {fields: problem option subnet lacking ambiguous source peer peer_address has_failed jobs has_unknown_jobs announced file name number client clients, seen_by: any, shown_by: ip_addresses}
    behind_firewall: {fields: problem file name number clients source ports users blocked, seen_by: any, shown_by: collect_manifest}
    unfit_to_join: {fields: user needs purpose chain defect expected actual problem file option peer peer_address, shown_by: unit_status}
    corosync_blocked: {fields: user needs purpose chain defect expected actual problem iface master file name number subnet program table client filter_chain base_chain owner peers, shown_by: ip_addresses}
    address_conflict: {fields: user needs purpose defect actual basis address family bridge users newest owner key nic type vmid disconnected set_inside sids, shown_by: qm_list pct_list}
    services_blocked: {fields: user needs purpose chain defect expected actual problem function unit units startable sids package old new lacks file name number hook
      culprit other new_line cycle port source_path, shown_by: unit_status}
    shut_off: {fields: user needs purpose chain defect expected actual problem file iface former subnet users ports port_set also loopback stateless
      program table number client filter_chain base_chain owner, shown_by: web_clients}
    was_shut_off: {fields: file name number also closed_by}
    was_locked_out: {fields: account problem closed_by}
    proxy_restarted: {}
    proxy_without_key: {fields: file part count closed_by lapsed_at}
    proxy_without_log: {fields: file reason2 count closed_by lapsed_at}
    locked_out: {fields: user needs purpose chain defect expected actual problem account login file number}
    quorum_forced: {fields: votes needed members}
    bearing: {fields: guests, seen_by: any}
    removed: {seen_by: any}
    kept_fenced: {seen_by: any}
    fallen_in_turn: {fields: guest}
    kernel_fault: {fields: function module comm kernel rebooted scattered places}
    paused: {fields: ms threshold}
    bmc_record: {fields: what part record}
    hung: {fields: by reset_by unit}
    uncollected: {fields: problem member lrm, shown_by: collect_manifest}
    login_hung: {shown_by: collect_manifest}
    burdened: {fields: how memory swap load before cpus iowait disk busy latency_ms charted}
    cut_off_alive: {}
    last_word: {fields: source lrm mode entry stopped_guests, seen_by: any}
    quorum_contradiction: {fields: shown computed by members votes needed}
    fence_claimed: {fields: recovered acknowledged master seconds planned own_log was_missing to_unknown to_fence, seen_by: any, start_is_bound: true}
    lock_renewal: {fields: mechanism daemon network lacks_last_lines witnessed quorate unarmed}
    votes_lost: {fields: opened_by had_quorum closed_by forced votes expected needed members awaited reasons reason worked lost how away absent qdevice rebooted faults}
    watchdog_expiring: {fields: outcome client why}

  link:
    down: {fields: from_id to_id ended last_link was_missed reconnected times last_drop to link}

  qdevice:
    lost: {fields: lines closed_by repeated at_start}

  service:
    listed_failed: {fields: unit}
    running: {fields: unit ended version}
    down: {fields: unit former_name new_name ended began version restarted restarts own idle reason further_reason status result count closed_by lapsed_at sdn_service sdn_zones sdn_zone_count sdn_users pool pool_use}
    flagged: {fields: unit status vmid}
    stopped: {fields: closed_by}
    inactive: {fields: unit how idle maintenance closed_by}
    hung: {fields: sign stopped_by waiting, shown_by: collect_manifest process_waits}
    force_restarted: {fields: unit}
    stalled: {fields: name unit closed_by}
    suspended: {fields: unit, shown_by: process_waits}
    blocked: {fields: unit how sign count closed_by}

  modules:
    broken: {fields: program file why defect module count closed_by}

  ha:
    armed: {fields: closed_by}
    dead: {fields: age_s source startup closed_by, seen_by: any}
    silent: {fields: age_s source startup closed_by, seen_by: any}
    disarmed: {seen_by: any}
    left_disarmed: {seen_by: any}
    refusing_moves: {fields: sids, seen_by: any, shown_by: ha_status}
    left_in_maintenance: {shown_by: ha_status}
    flagged: {fields: role status quorate, seen_by: any}
    restart_stalled: {fields: stage guests task closed_by, seen_by: any}
    active: {fields: armed regained to closed_by}
    idle: {fields: armed regained to closed_by}
    lost_agent_lock: {fields: armed regained to closed_by}
    maintenance: {fields: armed regained to closed_by}
    restart: {fields: armed regained to closed_by}
    shutdown: {fields: armed regained to closed_by}
    startup: {fields: armed regained to closed_by}
    wait_for_agent_lock: {fields: armed regained to closed_by}

  crm:
    idle: {fields: armed regained to closed_by}
    lost_manager_lock: {fields: armed regained to closed_by}
    master: {fields: armed regained to closed_by}
    slave: {fields: armed regained to closed_by}
    startup: {fields: armed regained to closed_by}
    wait_for_quorum: {fields: armed regained to closed_by}

  cron:
    before_stop: {fields: guest command is_proven}

  failover:
    unmanaged: {}

  downtime:
    explained: {fields: reason node}

  guest:
    down: {fields: node_before node_after planned name state closed_by source data_age_s start_basis end_basis lag_s presumed frozen recovered_to moved restore on_own_disks unseen_on actor request unrequested id_reused left_out stays_down removed removed_by operation hook_of bulk awaits_quorum would_log_start starter, seen_by: any, start_is_bound: true}
    running: {fields: node basis, seen_by: any}
    outbound_only: {fields: guest how option bridge tag address gateway gateway_lost subnet candidate new_value api_type, shown_by: guest_config}
    disconnected: {fields: guest how direction usual remaining option bridge tag address gateway gateway_lost subnet candidate new_value api_type, shown_by: guest_config}
    disk_was_full: {fields: guest option mount percent lasted ended on_node has_log closed_by, shown_by: metrics}
    service_down: {fields: guest unit result error how lacks_nesting unprivileged closed_by}
    service_ignored: {fields: guest unit result error how lacks_nesting unprivileged closed_by}
    panicked: {fields: guest reason closed_by}
    killed_process: {fields: guest comm}
    rebooted_itself: {fields: guest manner}
    disk_full: {fields: guest option mount storage lacks on_node closed_by, shown_by: container_space}
    share_missing: {fields: guest mount storage inside how unmounted closed_by}
    reconnected: {fields: guest how option bridge closed_by}
    silenced: {fields: guest how direction usual remaining changed address family bridge other since at_boot ended_by interface mtu guest_mtu closed_by, shown_by: metrics}
    halted: {fields: guest closed_by}
    stalled: {fields: guest how direction usual remaining ended_by cpu closed_by, shown_by: metrics}
    exposed: {fields: guest how basis address family bridge other since at_boot ended_by interface mtu guest_mtu ports closed_by}
    address_taken: {fields: guest address family owner, shown_by: qm_list pct_list}
    idle: {fields: node, seen_by: any}
    not_started: {fields: node, seen_by: any}
    already_running: {fields: node, seen_by: any}
    exited: {fields: guest type managed signal sender closed_by}
    erased: {fields: guest type outcome}
    unconfigured: {fields: guest volumes}
    started_unrestored: {fields: guest type disks}
    partly_restored: {fields: guest type volumes shown_by}
    volume_detached: {fields: guest type volumes names}
    powered_off_late: {fields: guest operation outcome took closed_by}
    stayed_off: {fields: why}
    unstarted: {fields: guest symptom managed down blocked_by cleared waits_for delay_s has_run undated at_boot}
    paused: {fields: status unwanted pid why actor blocked_by, shown_by: metrics}
    kvm_error: {fields: guest closed_by status}
    left_paused: {fields: guest status closed_by}
    down_for_backup: {fields: guest limit crawls closed_by}
    frozen_by_backup: {fields: guest why closed_by}
    resumed: {fields: guest actor why paused_by storage suspects closed_by}
    left_stopped: {fields: guest actor managed operation hook_of bulk}
    started_again: {fields: guest actor requester managed why closed_by operation hook_of bulk unsaved restore}
    missed: {fields: guest managed why actor prepared restore usual former actual waits_for delay_s corrected closed_by}
    hosted: {fields: node arrived_by came_from, seen_by: any}
    frozen: {fields: guest basis}
    listed: {fields: node status, seen_by: any}
    error: {fields: sid node source moved_from, seen_by: any}
    flagged: {fields: guest status, seen_by: any}
    excluded: {fields: guest how rule is_group nodes why, seen_by: any}
    unplaced: {fields: sid node source moved_from, seen_by: any}
    incomplete_snapshot: {fields: guest snapshot lock, shown_by: guest_config}
    restored: {fields: guest vmid name node_before node_after by jobid age age_s last disks data interval allowed returned overwritten newer_data moved_back was_due ran_back_by missing_from missing_until missing_s arrival other_target outdated maybe_copied_at migrated_at blocked outlook saved saved_in volumes_listed shared_disks job_basis diverged_at closed_by, seen_by: any}
    ran_on_replica: {fields: guest vmid name node_before node_after age data jobid diverged_at closed_by, seen_by: any}
    on_current_replica: {fields: guest node_before node_after, seen_by: any}
    on_unused_replica: {fields: guest node_before node_after jobid ran_back_by, seen_by: any}
    may_have_moved: {fields: guest node_before node_after jobid was_seen unlogged other_target closed_by, seen_by: any}
    left_over: {fields: guest vmid name node_before node_after age data, seen_by: any}
    kept_apart: {fields: guest other rule, shown_by: ha_rules}
    failback: {fields: guest to by id, shown_by: ha_resources}
    failed_back: {fields: guest rule group, seen_by: any}
    doubled: {fields: guest vmid other by kept surplus rejoined forced basis wait, seen_by: any}
    unresponsive: {fields: guest sporadic backing_up count ended_by closed_by}
    stuck: {fields: guest waiting missing closed_by ha mode node lacks_quorum watchdog, seen_by: any}
    unreplicated: {fields: guest basis may_be_shared, shown_by: pvesm_status}
    placement: {fields: guest vmid name home nodes unfit suitable row about verdict never_copied moved_there missing why disk storage first lower, shown_by: ha_resources}

  need:
    unreached: {fields: user needs purpose chain defect expected actual, shown_by: ip_addresses}
    unmet: {fields: user user_kind user_name guest needs purpose chain defect expected actual basis role reported effect host thing resource problem similar alternatives emptied_at_boot vms_run option refers_to indirect storage mount mapping file file_line candidate new_value also_lowered lowered_to removes unapplied server, shown_by: guest_config}

  storage:
    offline: {fields: storage gap lost_by kept_by logs_links ended_with_edit kind source pool ids also holds how devices phase blocked brief dated_by count closed_by guests lying serves server host stopped_server backed_up_server backing_up hung_backup overcommitted size promised busiest warned_at writing guest_io stalled lost_server other_storages paused paused_names unusable error refused named_by lacks data_errors mount_error unmounted imported_as name unnamed lapsed_at}
    without_inodes: {fields: storage mount, shown_by: inodes}
    slow: {fields: storage kind source pool ids also holds how devices phase blocked brief dated_by count closed_by guests lying serves server host backing_up name unnamed guest_io writing}
    degraded: {fields: storage kind source pool ids also holds how devices unusable phase blocked brief dated_by count closed_by guests lying serves server host backing_up name unnamed}
    full: {fields: storage kind source pool ids also holds how devices phase blocked brief dated_by count closed_by guests lying serves server host backing_up name unnamed}
    destroyed: {fields: storage type name actor guests erased_guests closed_by}
    still_full: {fields: storage percent, shown_by: pvesm_status}
    unmounted: {fields: storage path mount mount_known disabled_job closed_by, shown_by: df}

  memory:
    exhausted: {fields: comm pid scope numa guest place unit guest_unit has_log asked victim limit limit_unit dated has_zfs overcommitted promised size raised_to}
    short: {fields: killed count closed_by has_zfs}

  bridge:
    without_port: {fields: bridge bond port former_port restored_port how renamed_to new_kernel unconfigured successor iface file number unused address guests partly count closed_by}
    not_created: {fields: bridge address closed_by enabled_since skipped}
    lost_guest: {fields: bridge taken_down guest restarted closed_by}
    silent: {fields: needs_ticket bridge network control guest guests direction usual remaining closed_by, shown_by: metrics}
    regained_guest: {fields: bridge guest closed_by}
    cuts_off_guests: {fields: guest_ports bridge how restarted port host tag vlans guests, shown_by: ip_addresses}

  card:
    gap: {fields: port bridge bridges reason ended_by restored_port former_port is_bond basis cuts_node cuts_storage guests partly closed_by}
    uplink_lost: {fields: port bridge bridges reason ended_by restored_port former_port is_bond basis cuts_node cuts_storage guests partly closed_by drops times}
    hung: {fields: possible_bridges card driver pci interface how stop fault condition count closed_by has_gap intermittent guests partly}
    taken: {fields: card driver pci guest count closed_by}
    without_ports: {fields: bond ports other_nics bridges has_gateway guests partly closed_by}
    port_failed_first: {fields: nic bond}
    out_of_bond: {fields: nic bond}
    slowed: {fields: card speed before closed_by}
    cut_off: {fields: card ports number count closed_by}
    damaged: {fields: card errors packets percent, shown_by: interface_counters}

  filesystem:
    full: {fields: path ids count closed_by}
    damaged: {fields: dev listed_as owner volume ids place unchecked clean_at metadata how condition count closed_by guests lying guest_io mount storages}

  disk:
    failing: {fields: dev count lost transport lun_storage portal remote phase pool together closed_by path port zfs_name osds writing guests lying guest_io mount storages}
    unhealthy: {fields: dev how detail serial count closed_by path port osds}
    failing_together: {fields: dev devs number count closed_by}

  processor:
    suspect: {fields: core cpu programs count closed_by}

  hub:
    suspect: {fields: hub ports number count closed_by}

  controller:
    suspect: {fields: device disks number well count closed_by}
    taken: {fields: device guest vmid option holds_failed_disk}

  ups:
    on_battery: {fields: battery count closed_by}
    flag_left_set: {fields: ups}
    unreachable: {fields: ups monitor count closed_by}

  pool:
    damaged: {fields: pool type place copies guests count}
    data_lost: {fields: pool guests files}
    replica_damaged: {fields: pool guest job source dataset aside}

  ceph:
    unhealthy: {fields: how detail who effect is_serving stopped absent_monitors lost lost_names lost_unit flags noout_of only_noout_of ids planned maintenance count closed_by io blocks condition cause quota_pool quota mon_quorum osds osds_down hosts_down mons_down mons episode spells guests lying storages}
    blocked: {fields: episode closed_by guests presumed guest_io writing}
    stalled: {fields: episode closed_by guests ids}
    nearfull: {fields: episode}
    unheard: {fields: addresses count closed_by lapsed_at}
    without_spare: {fields: pool size type, shown_by: ceph_pools pveceph_pools}
    skewed: {fields: detail who count closed_by}

  device:
    failing: {fields: device kind how driver phase count closed_by}

  backup:
    aborted: {fields: how guest interrupted skipped skipped_count pending mode disruptive_mode target, start_is_bound: true}
    not_run: {fields: backup_job schedule scheduler target guest pending mode disruptive_mode missed cause oldest age, shown_by: jobs_cfg, start_is_bound: true}
    missed: {fields: backup_job schedule scheduler target guest pending mode disruptive_mode missed cause oldest age, shown_by: jobs_cfg}
    outdated: {fields: guests age disabled, shown_by: jobs_cfg}

  task:
    breaks_off: {}
    summed_up: {}
    unfinished: {fields: guest operation}
    partial: {fields: guest error}
    left_guest_off: {fields: left_stopped restart_reason guest reason error}
    failed: {fields: type how guest error reason further_reason volume named_volume helper lacks lacked_name left_on left_by left_disk left_storage left_why unreplicated_disk left_basis failed_mount replicated_to dropped_disks dropped_storage detached_as dropped started_by told target user upid dated undated_guests from_node said_by allows_fuse left_stopped restart_reason stopped_for_s guest_stopped kept_down left_paused resume_failed undated_end archive tid saved pending mode disruptive_mode same_error error_kind backed_up_server failed_part ordinary full_storage unavailable_storage blocked_by hook_status hook hook_error quote argument option unparsed sync_step problem, start_is_bound: true}

  config:
    votes: {fields: what present why votes total others decisive qdevice_obstacles, shown_by: totem}
    expected: {fields: what present why shown, shown_by: totem}
    links: {fields: what present why , shown_by: totem}
    flags: {fields: what present why nodes expected votes options, shown_by: totem}
    token: {fields: what present why runtime nodes token coefficient consensus seconds too_high, shown_by: totem}
    copies: {fields: what present why path version newer_path newer, shown_by: totem}
    tree: {fields: what present why version newer other since at_boot behind missing, shown_by: config_db}
    network: {fields: what present why addresses network user, shown_by: interfaces}
    ha_guests: {fields: what present why guest rules user needs purpose chain defect expected actual, shown_by: vmlist}
    paths: {fields: what present why addresses network interface, shown_by: interfaces}
    migration: {fields: what present why addresses network user, shown_by: datacenter}
    ceph: {fields: what present why addresses network user, shown_by: ceph_conf}
    versions: {fields: what present why installed, shown_by: pveversion}
    rules: {fields: what present why reason, shown_by: ha_rules}
    groups: {fields: what present why strangers user needs purpose chain defect expected actual, shown_by: ha_groups ha_rules}
    mounts: {fields: what present why storage path, shown_by: storage_cfg}
    growth: {fields: what present why storage percent daily_percent observed_days time_left, shown_by: storage_metrics}
    capacity: {fields: what present why storage percent metadata guests, shown_by: pvesm_status lvs}
    root: {fields: what present why percent, shown_by: df}
    backup: {fields: what present why all_guests guest_ids total job storage fault guests count, shown_by: jobs_cfg}
    unwatched: {fields: what present why guests count, shown_by: ha_resources}
    cache: {fields: what present why guest disks, shown_by: guest_config}
    replication: {fields: what present why guest target others, shown_by: replication_cfg}
    journal: {fields: what present why setting, shown_by: journald_conf}
    watchdog: {fields: what present why , shown_by: ha_defaults}

  certificate:
    expired: {fields: file subject until days, shown_by: certificate}
    unrenewed: {fields: file subject until days, shown_by: certificate}
    unverified: {fields: file}
    withdrawn: {fields: file closed_by}

  packages:
    broken: {fields: how packages died error command, shown_by: apt_history apt_term dpkg_log pveversion}

  package:
    installed: {fields: package version kernel_package, shown_by: pveversion dpkg_list}

  mount:
    hung: {fields: layer storage waiting backing_up command signs, shown_by: collect_manifest process_waits}

  error:  # A series of errors that no other rule reports. These states are derived after all other rules have run.
    unrecognized: {fields: class program module reason about lines repeated every closed_by address backend mount job storage pool filesystem disk device nic vm ct service}

  outage:  # A main outage that no other rule states, by its depth. These states are derived last.
    node: {fields: capability aspect effect basis name unit guests closed_by}
    uplink: {fields: capability aspect effect basis name unit guests unknown_guests closed_by}
    quorum: {fields: capability aspect effect basis name unit guests closed_by}
    pmxcfs: {fields: capability aspect effect basis name unit guests closed_by}
    storage: {fields: capability aspect effect basis name unit guests closed_by}
    lock: {fields: capability aspect effect basis name unit guests closed_by}
    guest: {fields: capability aspect effect basis name unit guests closed_by}
    service: {fields: capability aspect effect basis name unit guests closed_by}
    job: {fields: capability aspect effect basis name unit guests closed_by}

  ticket:  # An outage of --outage that no incident answers. These states are derived after the incidents.
    stated: {fields: needs_ticket confirmed open kind name label guests has_log is_template day_before since until request actor how other family interface mtu ports closed_by}

  recorded:  # What pveforensics-recorder measured.
    path: {fields: fault only_pings link nic via roles targets hosts loss size uplink guests shared closed_by}
    running: {}
    filter: {fields: name how closed_by}
    port: {fields: name how closed_by}
    service: {fields: name how closed_by}
    storage: {fields: name how server pings left closed_by}
    guest: {fields: name how closed_by}

  worked:
    again: {seen_by: any}

  working:
    shown: {seen_by: any}

  lock:
    set: {fields: guest vmid lock action held reason why task task_node status error cleared_by written ha tool origin refused has_refused began taken_at, shown_by: guest_config}
    held: {fields: guest why task type upid user began error refused period storage closed_by released_by stopped_at lock origin taken_at}
    met: {fields: guest vmid lock held count closed_by origin refused began taken_at}

  volume:
    diverged: {fields: guest disk volume source target rule ha jobid present why last age recorded source_last snapshot newer_disk newer written next_run later_sync former_home, shown_by: zfs_list}
    orphan: {fields: guest disk volume source target rule ha, shown_by: zfs_list lvs}

  datastore:
    full: {fields: server store guests closed_by}
    damaged: {fields: server store job how error snapshots guests closed_by}
    job_failed: {fields: server store job error guests closed_by}
    backup_failed: {fields: server store guests likely error full_since}

  send:
    diverged: {fields: tool jobs how error target host datasets replica replicas guests closed_by}
    failed: {fields: tool jobs how error target host datasets replica replicas guests closed_by}

  job:
    stale: {fields: jobid guest target failures error cause ha level age_s age allowed last_written, shown_by: replication_state pvesr_status}
    failing: {fields: jobid guest target failures error cause ha level age_s age allowed last_written, shown_by: replication_state pvesr_status}
    failed: {fields: jobid peer refused_by refusing_option admitted_at asked_for_ip unsent_volume guest sid error cause target said_by count closed_by recovered succeeded_at failed_again awaits_retry no_run_since kept_log overwritten_log}
    last_good_run: {fields: source target inferred failed_at last_failed_at age_s no_login}
    next_good_run: {fields: source target inferred failed_at}
    replica: {fields: jobid guest target unchanged, shown_by: replication_cfg}
    set_aside: {fields: jobid guest target volume, shown_by: replication_cfg}
    unfinished: {fields: jobid guest sid last died}

  clock:
    stepped: {fields: seconds size shown_by at_boot}
    set_back: {fields: seconds duration}
    off: {fields: seconds size error against anchors duration drift way rate closed_by, seen_by: any}
