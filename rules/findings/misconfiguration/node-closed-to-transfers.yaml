id: node-closed-to-transfers
class: misconfiguration
component: cluster
title: "Guests cannot be transferred to {node}"
summary: "Guests cannot be transferred to {node} because {access.fields.problem}."
phrases:
  access.fields.problem:
    host_key: "the SSH host key of {node} differs from the stored one"
    login: "{node} rejects the SSH login of root"
    login_policy: "sshd on {node} refuses root from {access.fields.client} ({access.fields.option})"
    login_output: "a login script of root on {node} prints text in SSH sessions"
    refused: "{node} refuses SSH connections to port 22"
    no_reply: "SSH connections to {node} time out"
    firewall: "the firewall ({access.fields.name}, line {access.fields.number}) blocks SSH to {node}"
    address: "{node} announces {access.fields.announced}[[ (/etc/hosts, line {access.fields.number})]] instead of its address {access.fields.peer_address}"
    network: "the {access.fields.option} network {access.fields.subnet} in datacenter.cfg has[[ no address on {access.fields.lacking}]][[ several addresses on {access.fields.ambiguous}]]"
check: "SSH logins and the migration network between the nodes"
course: fault
kind: state
headline:
  says: "could not receive guests"
  since: "has been unable to receive guests"
  now: "cannot receive guests"
  because: "{access.fields.problem}"
  reason: "{access.fields.problem}"
criticality: medium
severity_reason: "migration and replication to the node fail"
confidence: 0.95
per: node
find:
  - {as: access, state: node.closed_to_transfers, on: same}
diagnose: []
fix:
  - text: "If the SSH keys of {node} were changed intentionally, run `pvecm updatecerts` there, and check that sshd admits root with a key"
    aim: prevent
    where: {has_failed: "", problem: [host_key, login]}
  - text: "Make /root/.bashrc on {node} print text only in interactive sessions"
    aim: prevent
    where: {has_failed: "", problem: login_output}
  - text: "Give each node exactly one address in {access.fields.subnet}, or correct that network under Datacenter > Options"
    aim: prevent
    where: {has_failed: "", problem: network}
why: |
  Migration and replication log in to the target as root, ask for its address in the configured network, and read
  everything that the session prints as part of their protocol.
not_to_confuse:
  - "A node that is offline or has no /etc/pve."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_role_of_ssh_in_proxmox_ve_clusters
examples:
  - name: the migration network does not exist
    base: missing-migration-network
    expect: {fires: {nodes: [alpha]}}
  - name: no migration network is set
    base: readdressed-member
    expect: {fires: false}
  - name: no list of interfaces
    base: three-nodes
    expect: {could_not_check: true}
