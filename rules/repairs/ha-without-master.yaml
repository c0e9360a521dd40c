id: ha-without-master
rules: [master-dead, stuck-in-fence]
unless: stuck.fields.lacks_quorum=yes
subject: HA manager
stage: services
goal: Start an HA manager (CRM).
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  stopped_when: a master was active again
steps:
  - role: check
    text: Check that the cluster has quorum but no working HA master.
    on: "{any_node}"
    command: ha-manager status
    expect: "`quorum OK`, and the master is missing, `idle` or has an `old timestamp`."
    otherwise: Stop, and read the journal of pve-ha-crm on the master.
  - {include: check-cluster-network, given: {node: "{any_node}"}}
  - role: change
    text: Start pve-ha-crm, unless work on the cluster network is still in progress. HA then applies all pending requests.
    on: every node
    command: systemctl unmask pve-ha-crm && systemctl enable --now pve-ha-crm
  - role: verify
    text: Verify that a master was elected.
    on: "{any_node}"
    command: ha-manager status
    expect: the master is `active` within three minutes, and each node has an LRM without an `old timestamp`.
    otherwise: Read the journals of pve-ha-crm and pve-ha-lrm, and collect again. Without its LRM, a node starts no HA guest.
examples:
  - name: no node took over
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        master beta (old timestamp - dead?, Sat Mar 14 01:00:00 2026)
        service vm:100 (alpha, started)
    expect: {commands: [systemctl unmask pve-ha-crm && systemctl enable --now pve-ha-crm]}
