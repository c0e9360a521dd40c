# Pacemaker also uses corosync, but is not part of Proxmox VE. Its messages are used only to map node IDs to names.
- id: pacemaker.peer_purged
  kind: pacemaker_peer_named
  says: Pacemaker removed a peer from its membership cache and logged the name and corosync node ID of that peer.
  match: 'Purged \d+ peers? with id=(?P<nodeid>\d+) and/or uname=(?P<node>[A-Za-z0-9][\w.-]*) from the membership cache'
  source: 'ClusterLabs/pacemaker:lib/cluster/membership.c (pcmk__reap_removed_nodes)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:08 alpha pacemaker-attrd[1611]:  notice: Purged 1 peer with id=3 and/or uname=gamma from the membership cache'
      fields: {nodeid: '3', node: gamma}
  not:
    - 'Mar 14 02:13:08 alpha pacemaker-attrd[1611]:  notice: Removing all gamma attributes for peer loss'
- id: pacemaker.cpg_peer
  kind: pacemaker_peer_named
  says: Pacemaker logged the name and corosync node ID of a peer.
  match: 'pcmk_cpg_membership:\s+Node (?P<nodeid>\d+) (?:left group|still member of group|joined group) \S+ \(peer=(?P<node>[A-Za-z0-9][\w.-]*),'
  source: 'ClusterLabs/pacemaker:lib/cluster/cpg.c (pcmk_cpg_membership)'
  severity: info
  storm: false
  samples:
    - line: 'Mar 14 02:13:08 alpha stonith-ng[4178]:     info: pcmk_cpg_membership:      Node 3 left group stonith-ng (peer=gamma, counter=5.1)'
      fields: {nodeid: '3', node: gamma}
  not:
    - 'Mar 14 02:13:08 alpha stonith-ng[4178]:     info: pcmk_cpg_membership:      Group stonith-ng event 5: gamma (node 3 pid 99) left via cpg_leave'
- id: pacemaker.peer_state
  kind: pacemaker_peer_state
  says: Pacemaker reported that a peer left or joined the cluster. The message names the node that corosync reported by ID immediately before.
  match: 'Node (?P<node>[A-Za-z0-9][\w.-]*) state is now (?P<state>lost|member)(?:.* nodeid=(?P<nodeid>\d+))?'
  source: 'ClusterLabs/pacemaker:lib/cluster/membership.c (update_peer_state_iter)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:08 alpha pacemaker-controld[1611]:  notice: Node gamma state is now lost'
      fields: {node: gamma, state: lost}
  not:
    - 'Mar 14 02:13:08 alpha pacemaker-schedulerd[1611]:  warning: Cluster node gamma will be fenced: peer is no longer part of the cluster'
