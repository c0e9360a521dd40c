# The fixes that `whatif` proposes. The code in pveforensics/whatif/fixes/ chooses the entries and gives the values.
#
# `text` has no final period. `on` is where to run the command, and is any node by default. `guest_command` is run for
# each {guest}. Every placeholder in a command is quoted. A step that needs a value that no bundle has, such as a new
# address, has no command. `checks` names a procedure in rules/repairs/ whose live checks precede the command, and
# `command_from` one whose only step has the command.

# --- HA rules and groups
#
# In pve-ha-manager 5.1.2 and 5.1.3, `rules set` fails without `--resources`, even if they do not change.

add_rule:
  text: Restrict {guests} to {nodes} with a strict HA node affinity rule
  command: ha-manager rules add node-affinity {name} --resources {resource_list} --nodes {node_list} --strict 1
  caution: HA stops a restricted guest while none of its nodes is online.

add_rule_or_group:
  text: Restrict {guests} to {nodes} with a strict HA node affinity rule
  command: ha-manager rules add node-affinity {name} --resources {resource_list} --nodes {node_list} --strict 1
  caution: >-
    The bundle does not show the version. On Proxmox VE 8 and older, create a restricted HA group instead.
    HA stops a restricted guest while none of its nodes is online.

restrict_rule:
  text: Restrict {guests} to {nodes} in HA rule {name}
  command: ha-manager rules set node-affinity {name} --resources {resource_list} --nodes {node_list} --strict 1
  caution: HA stops a restricted guest while none of its nodes is online.

restrict_negative_rule:
  text: Restrict {guests} to {nodes} by listing all other nodes in the negative HA rule {name}
  command: ha-manager rules set node-affinity {name} --resources {resource_list} --nodes {other_node_list} --strict 1
  caution: HA stops a restricted guest while none of its nodes is online.

extend_rule:
  text: Add {new_nodes} to HA rule {name}, which applies to {guests}
  command: ha-manager rules set node-affinity {name} --resources {resource_list} --nodes {node_list}
  caution: Check that no license or other requirement outside the configuration excludes {new_nodes}.

extend_negative_rule:
  text: Remove {new_nodes} from the negative HA rule {name}, which applies to {guests}
  command: ha-manager rules set node-affinity {name} --resources {resource_list} --nodes {other_node_list}
  caution: Check that no license or other requirement outside the configuration excludes {new_nodes}.

add_group:
  text: Assign {guests} to a new HA group with the nodes {nodes}
  command: ha-manager groupadd {name} --nodes {node_list} --restricted {strict} --nofailback {nofailback}
  guest_command: ha-manager set {guest} --group {name}
  caution: HA stops a guest in a restricted group while none of its nodes is online.

restrict_group:
  text: Restrict {guests} to {nodes} in HA group {name}
  command: ha-manager groupset {name} --nodes {node_list} --restricted 1
  caution: HA stops a restricted guest while none of its nodes is online.

extend_group:
  text: Add {new_nodes} to HA group {name}, which contains {guests}
  command: ha-manager groupset {name} --nodes {node_list}
  caution: Check that no license or other requirement outside the configuration excludes {new_nodes}.

# --- replication

create_job:
  text: Replicate {guests} to {target}
  command: pvesr create-local-job {job} {target} --schedule '*/15'
  caution: >-
    The replica protects a guest only after the first sync, which copies all disks and needs free space on {target}.
    Unless a rule or group prevents it, HA may choose another node when guests are added or moved.

# The four entries after this one run a job. They are used only if the bundle shows that the replica is unchanged.
check_replica:
  text: >-
    Check that the replica of {guests} on {target} holds no data of its own. Only then enable or repair its job, let it
    complete a sync, and schedule it often enough
  on: "{target}"
  command: zfs list -t all -o name,written,creation | grep -- -{vmid}-
  caution: >-
    A replication run overwrites the replica, which can hold the newest data after a failover. Each disk must have a
    `WRITTEN` of 0, and {home} must also have its newest snapshot.

enable_job:
  checks: check-replica
  text: Enable the replication of {guests} to {target}
  command_from: enable-replication
  caution: Check why the job was disabled. Its next run overwrites the replica on {target}.

shorten_schedule:
  checks: check-replica
  text: Replicate {guests} to {target} every 15 minutes
  command: pvesr update {job} --schedule '*/15'

run_job:
  checks: check-replica
  text: Run the replication of {guests} to {target} now
  on: "{home}"
  command_from: run-replication

repair_job:
  checks: check-replica
  text: Repair the replication of {guests} to {target}, and let it complete a sync
  on: "{home}"
  command_from: run-replication
  caution: First read the job's log in /var/log/pve/replicate/ on {home} and fix its error. The next run overwrites the log.

rename_dataset:
  checks: check-guest-location
  text: Rename the leftover dataset {dataset} on {target}
  on: "{target}"
  command: zfs rename {dataset} {aside}
  caution: Keep the renamed dataset until you know that its data is not needed.

include_disk:
  text: Include {key} of {guests} in replication
  on: "{home}"
  command: "{tool} set {vmid} --{key} {drive}"
  caution: The command sets all options of the disk. Compare them with the current configuration first.

# --- other obstacles to a start

eject_image:
  text: Eject the ISO image from {key} of {guests}
  on: "{home}"
  command: qm set {vmid} --{key} none,media=cdrom
  caution: Check that the guest does not boot from the image or still use it.

check_lock:
  text: Check that no task still holds the {lock} lock of {guests}, and only then remove it with `{tool} unlock`
  on: "{home}"
  command: pvenode task list --source active

unlock:
  text: Remove the {lock} lock of {guests}
  on: "{home}"
  command: "{tool} unlock {vmid}"
  caution: Check that the task that set the lock is no longer running.

add_bridge:
  text: Create bridge {bridge} on {target}, and connect it to the same network as on the other nodes
  caution: Keep console access to {target} while you apply the network configuration.

add_mapping:
  text: Add an entry for {target} to the resource mapping {name}
  caution: This requires an equivalent, unused device or directory on {target}.

extend_storage:
  text: Allow {nodes} to use storage {storage}
  command: pvesm set {storage} --nodes {node_list}
  caution: First check that the server or pool of storage {storage} is available on {nodes}.

move_disk:
  text: Move {key} of {guests} to storage {storage}
  on: "{home}"
  command: qm move-disk {vmid} {key} {storage} --delete 1
  caution: >-
    Back up the guest and check the free space on {storage} first. The move deletes the source volume, which must have
    no snapshots. A TPM state can be moved only while the VM is stopped.

move_volume:
  text: Move {key} of {guests} to storage {storage}
  on: "{home}"
  command: pct move-volume {vmid} {key} {storage} --delete 1
  caution: >-
    Back up and stop the container, and check the free space on {storage} first. The move deletes the source volume,
    which must have no snapshots.

depends_on_storage:
  text: A failure of storage {storage} then also affects {guests}

# --- the cluster

set_shutdown_policy:
  text: Set the HA shutdown policy to {policy}
  command: pvesh set /cluster/options --ha shutdown_policy={policy}
  caution: HA then stops the guests of a node that shuts down and restarts them elsewhere, instead of migrating them live.

restore_voters:
  text: Bring {voters} back online

add_link:
  text: Add corosync link {link} on a separate NIC, switch and subnet
  caution: >-
    Edit a copy of /etc/pve/corosync.conf, increase config_version, and apply it only while all nodes are online.
    A mistake in this file can fence every node with active HA.

shorten_timeouts:
  text: In the totem section of corosync.conf, remove token and consensus if they are set, and set token_coefficient to {coefficient}
  caution: >-
    Edit a copy of /etc/pve/corosync.conf, increase config_version, and apply it only while all nodes are online.
    A mistake in this file can fence every node with active HA.

equalize_votes:
  text: Set quorum_votes to 1 for {nodes} in corosync.conf
  caution: >-
    Edit a copy of /etc/pve/corosync.conf, increase config_version, and apply it only while all nodes are online.
    A mistake in this file can fence every node with active HA.

add_qdevice:
  text: Add a QDevice on a host outside the cluster with `pvecm qdevice setup`
  caution: >-
    Install corosync-qnetd on that host and corosync-qdevice on all nodes, which must be online.
    The nodes must reach the host over a network that corosync does not use.

replace_options_with_qdevice:
  text: Remove {options} from corosync.conf, and only then add a QDevice on a host outside the cluster with `pvecm qdevice setup`
  caution: >-
    Corosync does not start with both a QDevice and {options}.
    Unless you remove only two_node, restart corosync afterward on one node at a time, with the HA services stopped on all nodes.
    Install corosync-qnetd on the QDevice host and corosync-qdevice on all nodes, which must be online.
    The nodes must reach the host over a network that corosync does not use.

check_options_and_add_qdevice:
  text: >-
    Check corosync.conf for two_node, last_man_standing, auto_tie_breaker and allow_downscale, and remove any that are set.
    Only then add a QDevice on a host outside the cluster with `pvecm qdevice setup`
  caution: >-
    Corosync does not start with both a QDevice and one of these options.
    Unless you remove only two_node, restart corosync afterward on one node at a time, with the HA services stopped on all nodes.
    Install corosync-qnetd on the QDevice host and corosync-qdevice on all nodes, which must be online.
    The nodes must reach the host over a network that corosync does not use.

remove_quorum_options:
  text: Remove {options} from corosync.conf, so that corosync accepts the QDevice
  caution: >-
    Edit a copy of /etc/pve/corosync.conf, increase config_version, and apply it before any node is rebooted.
    If the QDevice then does not vote, restart corosync and corosync-qdevice on one node at a time, with the HA services stopped on all nodes.

replace_qdevice:
  text: Set up the QDevice again with the algorithm ffsplit, at an address outside the corosync networks
  caution: Run `pvecm qdevice remove` and then `pvecm qdevice setup` only while all nodes are online.

remove_qdevice:
  text: Remove the QDevice, which a cluster with an odd number of nodes does not need
  command: pvecm qdevice remove
  caution: Run this only while all nodes are online. The cluster then needs a majority of its nodes for quorum.

add_memory:
  text: Add at least {gib} GiB of memory to {target}, or reduce the memory of its guests by that amount
  caution: This amount covers only the guests. The host, the ZFS ARC and Ceph need additional memory.

# --- why a change that cures one scenario is not proven

worsens_guests:
  text: However, the scenario `{scenario}` then ends worse for {guests}

worsens_node:
  text: However, the scenario `{scenario}` then ends worse for node {target}

worsens_quorum:
  text: However, the cluster then loses quorum in the scenario `{scenario}`

# --- what it would take, if no change is proven

needs_votes:
  text: Add nodes until those that remain hold more than half of all votes
  caution: Do not lower the expected votes while a missing node may still be running.

needs_more_than_quorum:
  text: Run `pveforensics whatif` again after you fix the quorum, because quorum alone does not protect {guests}

needs_cluster:
  text: Add two nodes, or one node and a QDevice, so that a quorate node remains
  caution: Before you add a QDevice, remove two_node, last_man_standing, auto_tie_breaker and allow_downscale from corosync.conf.

needs_independent_links:
  text: Connect all nodes with a corosync link that shares no NIC, switch or cable with the failed links

needs_one_partition:
  text: Remove two_node from corosync.conf, and only then add a third vote from a QDevice or another node, so that only one partition keeps quorum
  caution: Before you add a QDevice, also remove last_man_standing, auto_tie_breaker and allow_downscale.

check_storage_redundancy:
  text: >-
    Check that storage {storage} has redundant disks, controllers and network paths, and that its guests have backups
    elsewhere. HA does not react to a storage failure

check_ceph_backups:
  text: Check that the guests on storage {storage} have backups outside its Ceph cluster. HA does not react to a storage failure

needs_monitors:
  text: Run at least three Ceph monitors for storage {storage}, and list all of them in its configuration, which has fewer

needs_storage_server:
  text: Serve storage {storage} from a host outside the cluster instead of {target}. HA does not react to a storage failure

needs_ha:
  text: Add {guests} to HA, so that a node that is cut off from Ceph is fenced and its HA guests restart elsewhere

needs_storage_path:
  text: Make storage {storage} reachable over a redundant network that does not depend on the failed link or nodes

needs_active_storage:
  text: Make every storage of {guests} enabled and active on the nodes that HA may choose

needs_portable_disks:
  text: Move the local disks of {guests} to shared storage or to replicated ZFS. HA cannot recover a guest without its disks

needs_device:
  text: Install the PCI device of {guests} in a second node, pass it through with a resource mapping, and restrict HA to those nodes

needs_shared_snippets:
  text: Store the hook scripts and cloud-init snippets of {guests} on shared storage

needs_resume:
  text: Resume {guests} from hibernation, and store saved memory on shared storage in the future

needs_prepared_node:
  text: Provide the disks, bridges and devices of {guests} on a node that remains online, and restrict HA to prepared nodes

needs_node_apart:
  text: Provide one more eligible node for {guests}, or relax the negative resource affinity rule that excludes the remaining nodes

needs_online_node:
  text: Keep another node online and out of maintenance mode to take over {guests}

needs_allowed_node:
  text: Change the HA rules or group of {guests} to allow a node that remains online and has the required disks, bridges and devices

needs_memory:
  text: Add memory to {target}, or reduce the memory of the guests that run there after the failure

needs_evacuation:
  text: Migrate or stop the HA guests of {target} before you shut the node down
