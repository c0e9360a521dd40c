# Messages from corosync, corosync-qdevice and corosync-qnetd in Proxmox VE 5 to 9.
- id: totem.token_warning
  kind: totem_token_warning
  says: Corosync has not received the token for three quarters of the token timeout. This is an early sign of network problems or scheduling delays.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?Token has not been received in (?P<ms>\d+) ms'
  versions: corosync >= 3.0.0 (PVE 6+); 3.0-3.1.x append a trailing space
  source: 'corosync/corosync:exec/totemsrp.c (timer_function_orf_token_warning)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms'
      fields:
        ms: '2737'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Automatically recovered ring 1'
- id: totem.token_lost_v3
  kind: totem_token_lost
  says: The corosync token timed out because a node, possibly this one, stopped passing it. Corosync is forming a new membership.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?A processor failed, forming new configuration: token(?: timed out \((?P<token_ms>\d+)ms\), waiting (?P<consensus_ms>\d+)ms)?'
  versions: 'corosync >= 3.1.0'
  source: 'corosync/corosync:exec/totemsrp.c (timer_function_orf_token_timeout)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A processor failed, forming new configuration: token tim'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.'
      fields:
        token_ms: '3650'
        consensus_ms: '4380'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] A processor failed, forming new configuration.'
- id: totem.token_lost_v2
  kind: totem_token_lost
  says: The corosync token timed out because a node, possibly this one, stopped passing it. Corosync is forming a new membership.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?A processor failed[ ,\w]*\.? *$'
  versions: corosync 2.x - 3.0.x (PVE 5, early PVE 6)
  source: 'corosync/corosync:exec/totemsrp.c (timer_function_orf_token_timeout)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] A processor failed, forming new configuration.'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[2027]: notice  [TOTEM ] A processor failed, forming new configuration.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.'
- id: totem.membership_v3
  kind: totem_membership_changed
  says: Corosync formed a new membership. The ring ID is the same on every member.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?A new membership \((?P<ring_rep>[0-9a-f]+)\.(?P<ring_seq>[0-9a-f]+)\) was formed\. Members(?: joined: (?P<joined>\d+(?: \d+)*))?(?: left: (?P<left>\d+(?: \d+)*))?'
  versions: 'corosync >= 3.0.3'
  source: 'corosync/corosync:exec/totemsrp.c (memb_state_operational_enter); corosync/corosync:include/corosync/corotypes.h (CS_PRI_RING_ID)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a3) was formed. Members left: 3'
      fields:
        ring_rep: '1'
        ring_seq: '1a3'
        left: '3'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a7) was formed. Members joined: 2 3 left: 4'
      fields:
        ring_rep: '1'
        ring_seq: '1a7'
        joined: '2 3'
        left: '4'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (3.11) was formed. Members'
      fields:
        ring_rep: '3'
        ring_seq: '11'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (1:419) was formed. Members joined: 3'
- id: totem.membership_v30
  kind: totem_membership_changed
  says: Corosync formed a new membership. The ring ID is the same on every member.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?A new membership \((?P<ring_rep>\d+):(?P<ring_seq>\d+)\) was formed\. Members(?: joined: (?P<joined>\d+(?: \d+)*))?(?: left: (?P<left>\d+(?: \d+)*))?'
  versions: corosync 3.0.0 - 3.0.2 (PVE 6.0)
  source: 'corosync/corosync:exec/totemsrp.c (memb_state_operational_enter)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (1:419) was formed. Members joined: 3'
      fields:
        ring_rep: '1'
        ring_seq: '419'
        joined: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a3) was formed. Members left: 3'
- id: totem.membership_v2
  kind: totem_membership_changed
  says: Corosync formed a new membership. The ring ID is the same on every member.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?A new membership \((?P<ring_rep>(?:\d{1,3}\.){3}\d{1,3}|[0-9a-f:]*:[0-9a-f]*):(?P<ring_seq>\d+)\) was formed\. Members(?: joined: (?P<joined>\d+(?: \d+)*))?(?: left: (?P<left>\d+(?: \d+)*))?'
  versions: corosync 2.x (PVE 4-5)
  source: 'corosync/corosync:exec/totemsrp.c (memb_state_operational_enter)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] A new membership (192.0.2.11:1052) was formed. Members left: 3'
      fields:
        ring_rep: '192.0.2.11'
        ring_seq: '1052'
        left: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a3) was formed. Members left: 3'
- id: totem.leave_not_received
  kind: totem_leave_not_received
  says: The listed nodes left the cluster without sending a leave message. Typical causes are a crash, a reset, a power loss or a network failure.
  program: [corosync]
  match: '\[TOTEM *\] (?:\w+ )?Failed to receive the leave(?: message\. failed: (?P<failed>\d+(?: \d+)*))?'
  versions: corosync 2.x - 3.x
  source: 'corosync/corosync:exec/totemsrp.c (memb_state_operational_enter)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave mes'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 3'
      fields:
        failed: '3'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 2 3'
      fields:
        failed: '2 3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Received memb_join message is too short...  ignoring.'
- id: totem.retransmit
  kind: totem_retransmit
  says: Corosync requested the retransmission of missing messages. Frequent retransmits indicate packet loss, an MTU mismatch or overload.
  program: [corosync]
  routine: true
  match: '\[TOTEM *\] (?:orf_token_rtr )?Retransmit List: (?P<seqs>[0-9a-f]+(?: [0-9a-f]+)*)'
  storm: true
  versions: 'corosync 2.x - 3.x (''orf_token_rtr '' prefix seen when function_name logging is on)'
  source: 'corosync/corosync:exec/totemsrp.c (orf_token_rtr)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Retransmit List: 7c9a61 7c9a62 7c9a65'
      fields:
        seqs: '7c9a61 7c9a62 7c9a65'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Digest does not match'
- id: totem.failed_to_receive
  kind: totem_failed_to_receive
  says: This node received the token but no messages for thousands of token rotations, so it left the ring.
  program: [corosync]
  match: '\[TOTEM *\] FAILED TO RECEIVE'
  versions: 'corosync 2.x - 3.x; threshold totem.fail_recv_const = 2500 token rotations'
  source: 'corosync/corosync:exec/totemsrp.c (message_handler_orf_token)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] FAILED TO RECEIVE'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Digest does not match'
- id: totem.process_pause
  kind: totem_process_pause
  says: The corosync process did not run for the reported time. This indicates an overloaded or paused host rather than a network failure.
  program: [corosync]
  match: '\[TOTEM *\] Process pause detected for (?P<ms>\d+) ms, flushing membership messages\.'
  versions: corosync 2.x - 3.x
  source: 'corosync/corosync:exec/totemsrp.c (pause_flush)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Process pause detected for 5120 ms, flushing membership messages.'
      fields:
        ms: '5120'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] A processor failed, forming new configuration.'
- id: totem.discard_join
  kind: totem_flush_discard
  timeline: true
  unused_because: It accompanies a fault that other messages show, and proves none by itself.
  says: Corosync discarded a join or leave message while it was flushing its receive queue.
  program: [corosync]
  match: '\[TOTEM *\] Discarding (?P<kind>JOIN|LEAVE) message during flush, nodeid=(?P<nodeid>\d+)'
  storm: true
  versions: 'corosync >= 2.4'
  source: 'corosync/corosync:exec/totemsrp.c (memb_join_process)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Discarding JOIN message during flush, nodeid=2'
      fields:
        kind: 'JOIN'
        nodeid: '2'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Digest does not match'
- id: totem.cannot_form
  kind: totem_cannot_form_cluster
  says: Corosync cannot form a cluster. Common causes are a firewall that blocks its traffic, one-way connectivity or mismatched authentication keys.
  program: [corosync]
  match: '\[MAIN *\] Totem is unable to form a cluster because of an operating system or network fault(?: \(reason: (?P<reason>[^)]+)\))?\. The most common cause'
  storm: true
  versions: 'corosync 2.x without ''(reason: ...)'', 3.x with it'
  source: 'corosync/corosync:exec/main.c (corosync_totem_stats_updater)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Totem is unable to form a cluster because of an operating system or network fault (reason: totem is continuously in gather state). The most common cause of this message is that the local firewall is configured improperly.'
      fields:
        reason: 'totem is continuously in gather state'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1439.'
- id: totem.bad_message
  kind: totem_message_malformed
  timeline: true
  unused_because: Unrelated traffic also causes it, and a wrong key has messages of its own.
  says: Corosync dropped a malformed packet. Possible causes are incompatible versions, a wrong authentication key or unrelated traffic on its port.
  program: [corosync]
  match: '\[TOTEM *\] Received (?P<kind>orf_token|mcast|memb_merge_detect|memb_join|memb_commit_token|token_hold_cancel) message (?:is too (?P<what>short|long)|rtr_entries is corrupted|list_entries exceeds the maximum allowed value)\.\.\.  ?ignoring\.'
  storm: true
  versions: corosync >= 2.4.4 / 3.x; the list_entries message since 3.1.10-pve2
  source: 'corosync/corosync:exec/totemsrp.c (check_*_sanity)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Received memb_join message is too short...  ignoring.'
      fields:
        kind: 'memb_join'
        what: 'short'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Received message has invalid digest... ignoring.'
- id: totem.transport_init
  kind: corosync_transport_initialized
  says: Corosync is initializing its network transport during startup.
  program: [corosync]
  match: '\[TOTEM *\] Initializing transport \((?P<transport>[^)]+)\)\.'
  versions: the transport is "Kronosnet" (default in 3.x), "UDP/IP Multicast" (default in 2.x) or "UDP/IP Unicast"
  source: 'corosync/corosync:exec/totemnet.c (totemnet_instance_initialize)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Initializing transport (Kronosnet).'
      fields:
        transport: 'Kronosnet'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Digest does not match'
- id: totem.link_configured
  kind: knet_link_configured
  says: Corosync configured a link with the reported local address.
  program: [corosync]
  match: '\[TOTEM *\] Configured link number (?P<link>\d+): local addr: (?P<addr>\S+), port=(?P<port>\d+)'
  versions: 'corosync >= 3.0.4'
  source: 'corosync/corosync:exec/totemknet.c (totemknet_link_config)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Configured link number 0: local addr: 192.0.2.11, port=5405'
      fields:
        link: '0'
        addr: '192.0.2.11'
        port: '5405'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface [192.0.2.11] is now up.'
- id: totem.netif_down_v2
  kind: network_interface_down
  says: The network interface that corosync is bound to went down or lost its address.
  program: [corosync]
  match: '\[TOTEM *\] The network interface is down\.'
  versions: corosync 2.x and udp/udpu transports
  source: 'corosync/corosync:exec/totemudp.c, totemudpu.c (timer_function_netif_check_timeout)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface is down.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface [192.0.2.11] is now up.'
- id: totem.netif_up_v2
  kind: network_interface_up
  timeline: true
  says: The network interface that corosync is bound to is up.
  program: [corosync]
  match: '\[TOTEM *\] The network interface \[(?P<addr>[^\]]+)\] is now up\.'
  versions: corosync 2.x and udp/udpu transports
  source: 'corosync/corosync:exec/totemudp.c, totemudpu.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface [192.0.2.11] is now up.'
      fields:
        addr: '192.0.2.11'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface is down.'
- id: totem.ring_faulty
  kind: ring_faulty
  says: Corosync marked one of its redundant rings as faulty.
  program: [corosync]
  match: '\[TOTEM *\] Marking (?:seqid \d+ )?ringid (?P<ring>\d+) interface (?P<addr>\S+) FAULTY'
  versions: corosync 2.x RRP only
  source: 'corosync/corosync:exec/totemrrp.c (timer_function_passive_problem_decrementer / active)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Marking ringid 1 interface 198.51.100.11 FAULTY'
      fields:
        ring: '1'
        addr: '198.51.100.11'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface [192.0.2.11] is now up.'
- id: totem.ring_recovered
  kind: ring_recovered
  timeline: true
  says: A redundant corosync ring has recovered.
  program: [corosync]
  match: '\[TOTEM *\] Automatically recovered ring (?P<ring>\d+)'
  versions: corosync 2.x RRP only
  source: 'corosync/corosync:exec/totemrrp.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Automatically recovered ring 1'
      fields:
        ring: '1'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms'
- id: totem.invalid_digest_udp
  kind: corosync_auth_failure
  says: Corosync received a packet that failed authentication, usually because the sender uses a different key.
  program: [corosync]
  match: '\[TOTEM *\] Received message has invalid digest\.\.\. ignoring\.'
  storm: true
  versions: corosync 2.x
  source: 'corosync/corosync:exec/totemudp.c, totemudpu.c (net_deliver_fn)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Received message has invalid digest... ignoring.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Received memb_join message is too short...  ignoring.'
- id: totem.digest_v2
  kind: corosync_auth_failure
  says: Corosync received a packet that failed authentication, usually because the sender uses a different key.
  program: [corosync]
  match: '\[TOTEM *\] Digest does not match'
  storm: true
  versions: corosync 2.x
  source: 'corosync/corosync:exec/totemcrypto.c (authenticate_nss_2_3)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] Digest does not match'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Initializing transport (Kronosnet).'
- id: knet.link_down
  kind: knet_link_down
  says: A corosync link to a peer went down because the peer stopped responding on it.
  program: [corosync]
  match: '\[KNET *\] link: host: (?P<node>\d+) link: (?P<link>\d+) is down'
  versions: libknet 1.x (corosync 3, PVE 6+)
  source: 'kronosnet/kronosnet:libknet/threads_heartbeat.c (_link_down)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down'
      fields:
        node: '3'
        link: '0'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: host: 3 link: 0 is up'
- id: knet.link_up
  kind: knet_link_up
  says: A corosync link to a peer came up.
  program: [corosync]
  match: '\[KNET *\] (?:rx|link|heartbeat): host: (?P<node>\d+) link: (?P<link>\d+) is up'
  versions: libknet 1.x; logged after knet_pong_count replies (default 2 in corosync)
  source: 'kronosnet/kronosnet:libknet/threads_rx.c (process_pong)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: host: 3 link: 0 is up'
      fields:
        node: '3'
        link: '0'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 1 is up'
      fields:
        node: '3'
        link: '1'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down'
- id: knet.no_active_links
  kind: knet_no_active_links
  says: This node has no active corosync link to a peer. This is normal immediately after corosync starts.
  program: [corosync]
  match: '\[KNET *\] host: host: (?P<node>\d+) has no active links'
  versions: libknet 1.x
  source: 'kronosnet/kronosnet:libknet/host.c (_host_dstcache_update_sync)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links'
      fields:
        node: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has 2 active links'
- id: knet.active_links
  kind: knet_active_links
  says: The number of active corosync links to a peer changed.
  program: [corosync]
  match: '\[KNET *\] host: host: (?P<node>\d+) has (?P<n>\d+) active links'
  versions: info since libknet 1.6-1.8 (debug before), link_mode active
  source: 'kronosnet/kronosnet:libknet/host.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has 2 active links'
      fields:
        node: '3'
        n: '2'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links'
- id: knet.best_link
  kind: knet_best_link
  says: Corosync selected the link to use for traffic to a peer.
  program: [corosync]
  match: '\[KNET *\] host: host: (?P<node>\d+) \(passive\) best link: (?P<link>\d+) \(pri: (?P<prio>\d+)\)'
  versions: info since libknet 1.6-1.8 (debug before), link_mode passive (the PVE default)
  source: 'kronosnet/kronosnet:libknet/host.c (_host_dstcache_update_sync)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 (passive) best link: 1 (pri: 1)'
      fields:
        node: '3'
        link: '1'
        prio: '1'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has 2 active links'
- id: knet.pmtud_link
  kind: knet_pmtud_link_change
  says: The path MTU of a corosync link to a peer changed.
  program: [corosync]
  storm: true
  routine: true
  match: '\[KNET *\] pmtud: PMTUD link change for host: (?P<node>\d+) link: (?P<link>\d+) from (?P<old>\d+) to (?P<new>\d+)'
  versions: libknet 1.x
  source: 'kronosnet/kronosnet:libknet/threads_pmtud.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 3 link: 0 from 469 to 1397'
      fields:
        node: '3'
        link: '0'
        old: '469'
        new: '1397'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Global data MTU changed to: 1397'
- id: knet.pmtud_global
  kind: knet_mtu_changed
  timeline: true
  says: The data MTU that corosync uses across all links changed.
  program: [corosync]
  match: '\[KNET *\] pmtud: Global data MTU changed to: (?P<mtu>\d+)'
  versions: libknet 1.x
  source: 'kronosnet/kronosnet:libknet/threads_pmtud.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Global data MTU changed to: 1397'
      fields:
        mtu: '1397'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 3 link: 0 from 469 to 1397'
- id: knet.mtu_reset
  kind: knet_mtu_reset
  says: Corosync reset the MTU of a link because a peer joined on that link.
  program: [corosync]
  match: '\[KNET *\] link: Resetting MTU for link (?P<link>\d+) because host (?P<node>\d+) joined'
  versions: 'libknet >= 1.25 (late PVE 7, PVE 8+)'
  source: 'kronosnet/kronosnet:libknet/links.c (_link_updown)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: Resetting MTU for link 0 because host 3 joined'
      fields:
        link: '0'
        node: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down'
- id: knet.mtu_misconfig
  kind: knet_mtu_misconfigured
  says: The MTU of the local interface is larger than the network path to the peer supports.
  program: [corosync]
  match: '\[KNET *\] pmtud: possible MTU misconfiguration detected\. kernel is reporting MTU: (?P<kernel_mtu>\d+) bytes for host (?P<node>\d+) link (?P<link>\d+)'
  versions: libknet 1.x
  source: 'kronosnet/kronosnet:libknet/threads_pmtud.c (_calculate_manual_mtu path)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.'
      fields:
        kernel_mtu: '9000'
        node: '3'
        link: '0'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 3 link: 0 from 469 to 1397'
- id: knet.pmtud_abort
  kind: knet_pmtud_aborted
  says: Corosync aborted path MTU discovery after too many attempts. Possible causes are packet loss or an MTU change during discovery.
  program: [corosync]
  match: '\[KNET *\] pmtud: Aborting PMTUD process: Too many attempts'
  storm: true
  versions: libknet 1.x
  source: 'kronosnet/kronosnet:libknet/threads_pmtud.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Aborting PMTUD process: Too many attempts. MTU might have changed during discovery.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Global data MTU changed to: 1397'
- id: knet.digest
  kind: corosync_auth_failure
  says: Corosync received a packet that failed authentication, usually because the sender uses a different key.
  program: [corosync]
  match: '\[KNET *\] (?P<mod>nsscrypto|opensslcrypto|gcryptcrypto): Digest does not match'
  storm: true
  versions: 'only ''Digest does not match'' before libknet 1.23'
  source: 'kronosnet/kronosnet:libknet/crypto_nss.c, crypto_openssl.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] nsscrypto: Digest does not match. Check crypto key and configuration.'
      fields:
        mod: 'nsscrypto'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] Watchdog not enabled by configuration'
- id: knet.decrypt
  kind: corosync_auth_failure
  says: Corosync could not decrypt a packet from a peer with the authentication key of this node.
  program: [corosync]
  match: '\[KNET *\] rx: Unable to decrypt packet from (?P<peer>[^ !]+)(?: \(size (?P<size>\d+)\))?!'
  versions: 'libknet >= 1.23'
  source: 'kronosnet/kronosnet:libknet/threads_rx.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from 192.0.2.13:5405 (size 96)!'
      fields:
        peer: '192.0.2.13:5405'
        size: '96'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 192.0.2.77:5405'
- id: knet.rejected
  kind: knet_packet_rejected
  says: Corosync rejected a packet from an address that is not in its node list.
  program: [corosync]
  match: '\[KNET *\] rx: Packet rejected from (?P<ip>\S+):(?P<port>\d+)'
  versions: 'libknet >= 1.10 with access lists (corosync block_unlisted_ips, default on in 3.1)'
  source: 'kronosnet/kronosnet:libknet/threads_rx.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 192.0.2.77:5405'
      fields:
        ip: '192.0.2.77'
        port: '5405'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 2001:db8::77:5405'
      fields:
        ip: '2001:db8::77'
        port: '5405'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from 192.0.2.13:5405 (size 96)!'
- id: knet.not_reachable_yet
  kind: knet_source_not_reachable
  timeline: true
  says: Corosync received a packet from a node that it has not yet marked as reachable.
  program: [corosync]
  match: '\[KNET *\] rx: Source host (?P<node>\d+) not reachable yet'
  storm: true
  versions: 'libknet 1.x, debug only; ''. Discarding packet.'' since 1.14'
  source: 'kronosnet/kronosnet:libknet/threads_rx.c'
  severity: debug
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Source host 2 not reachable yet. Discarding packet.'
      fields:
        node: '2'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: host: 3 link: 0 is up'
- id: quorum.gained
  kind: corosync_quorum_gained
  says: This node is now part of a quorate partition.
  program: [corosync]
  match: '\[QUORUM\] This node is within the pri.*'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/vsf_quorum.c (quorum_api_set_quorum)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.'
- id: quorum.lost
  kind: corosync_quorum_lost
  says: This node is in a partition that does not have quorum.
  program: [corosync]
  match: '\[QUORUM\] This node is within the non.*'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/vsf_quorum.c (quorum_api_set_quorum)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] This node is within the non-pri'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.'
- id: quorum.members
  kind: corosync_members
  says: Corosync listed the current cluster members by node ID.
  program: [corosync]
  match: '\[QUORUM\] Members\[(?P<n>\d+)\]:(?: (?P<ids>\d+(?: \d+)*))? *(?P<more>\\)?$'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/vsf_quorum.c (log_view_list)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2'
      fields:
        n: '2'
        ids: '1 2'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Members[24]: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 \'
      fields:
        n: '24'
        ids: '1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22'
        more: '\'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Members[0]:'
      fields:
        n: '0'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Sync members[2]: 1 2'
- id: quorum.sync_members
  kind: corosync_sync_members
  says: Corosync listed the nodes in the new membership.
  program: [corosync]
  match: '\[QUORUM\] Sync members\[(?P<n>\d+)\]:(?: (?P<ids>\d+(?: \d+)*))? *(?P<more>\\)?$'
  versions: 'corosync >= 3.1.0'
  source: 'corosync/corosync:exec/vsf_quorum.c (quorum_sync_init)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Sync members[2]: 1 2'
      fields:
        n: '2'
        ids: '1 2'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2'
- id: quorum.sync_joined
  kind: corosync_sync_joined
  says: Corosync listed the nodes that joined the membership.
  program: [corosync]
  match: '\[QUORUM\] Sync joined\[(?P<n>\d+)\]:(?: (?P<ids>\d+(?: \d+)*))? *(?P<more>\\)?$'
  versions: 'corosync >= 3.1.0'
  source: 'corosync/corosync:exec/vsf_quorum.c (quorum_sync_init)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Sync joined[1]: 3'
      fields:
        n: '1'
        ids: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Sync left[1]: 3'
- id: quorum.sync_left
  kind: corosync_sync_left
  says: Corosync listed the nodes that left the membership.
  program: [corosync]
  match: '\[QUORUM\] Sync left\[(?P<n>\d+)\]:(?: (?P<ids>\d+(?: \d+)*))? *(?P<more>\\)?$'
  versions: 'corosync >= 3.1.0'
  source: 'corosync/corosync:exec/vsf_quorum.c (quorum_sync_init)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Sync left[1]: 3'
      fields:
        n: '1'
        ids: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Sync joined[1]: 3'
- id: quorum.provider
  kind: corosync_quorum_provider
  says: Corosync reported its quorum provider during startup.
  program: [corosync]
  match: '\[QUORUM\] Using quorum provider (?P<name>\S+)'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/vsf_quorum.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Using quorum provider corosync_votequorum'
      fields:
        name: 'corosync_votequorum'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Quorum provider: corosync_votequorum failed to initialize.'
- id: totem.address_kept
  kind: corosync_address_kept
  says: The new configuration changes the address of a link. Corosync keeps the old address until it is restarted.
  program: [corosync]
  match: '\[TOTEM *\] new config has different address for link (?P<link>\d+) \(addr changed from (?P<before>\S+) to (?P<after>[^\s)]+)\)'
  versions: '3.x'
  source: 'corosync/corosync:exec/totemconfig.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] new config has different address for link 0 (addr changed from 192.0.2.12 to 192.0.2.21). Internal value was NOT changed.'
      fields: {link: '0', before: 192.0.2.12, after: 192.0.2.21}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Configured link number 0: local addr: 192.0.2.12, port=5405'
- id: quorum.provider_failed
  kind: corosync_config_error
  says: The quorum provider failed to initialize, so corosync will exit.
  program: [corosync]
  match: '\[QUORUM\] Quorum provider: (?P<name>\S+) failed to initialize\.'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/vsf_quorum.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Quorum provider: corosync_votequorum failed to initialize.'
      fields:
        name: 'corosync_votequorum'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Using quorum provider corosync_votequorum'
- id: voteq.wait_for_all
  kind: quorum_wait_for_all
  says: Corosync is waiting for all cluster members. With `wait_for_all` enabled, the cluster becomes quorate after a cold start only once all nodes are online.
  program: [corosync]
  match: '\[VOTEQ *\] Waiting for all cluster members\. Current votes: (?P<votes>\d+) expected_votes: (?P<expected>\d+)'
  versions: '2.x - 3.x with wait_for_all (implied by two_node)'
  source: 'corosync/corosync:exec/votequorum.c (are_we_quorate)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2'
      fields:
        votes: '1'
        expected: '2'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Process pause detected for 5120 ms, flushing membership messages.'
- id: voteq.two_node_qdevice
  kind: corosync_config_error
  says: The quorum settings in corosync.conf are invalid or conflict with each other.
  program: [corosync]
  match: '\[VOTEQ *\] configuration error: (?P<error>.+)'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/votequorum.c (votequorum_readconfig)'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] configuration error: two_node and quorum device cannot be configured at the same time!'
      fields:
        error: 'two_node and quorum device cannot be configured at the same time!'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Service engine ''corosync_quorum'' failed to load for reason ''configuration error: nodelist or quorum.expected_votes must be configured!'''
- id: voteq.qdevice_wait
  kind: qdevice_waiting
  timeline: true
  says: Corosync is waiting for the QDevice to respond before it determines quorum.
  program: [corosync]
  match: '\[VOTEQ *\] waiting for quorum device (?P<name>\S+) poll \(but maximum for (?P<ms>\d+) ms\)'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/votequorum.c (votequorum_sync_init)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] waiting for quorum device Qdevice poll (but maximum for 30000 ms)'
      fields:
        name: 'Qdevice'
        ms: '30000'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] lost contact with quorum device Qdevice'
- id: voteq.qdevice_lost
  kind: qdevice_lost
  says: The QDevice did not respond in time, so this node no longer counts the QDevice vote.
  program: [corosync]
  match: '\[VOTEQ *\] lost contact with quorum device (?P<name>\S+)'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/votequorum.c (qdevice_timer_fn)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] lost contact with quorum device Qdevice'
      fields:
        name: 'Qdevice'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] waiting for quorum device Qdevice poll (but maximum for 30000 ms)'
- id: main.sched_miss_v304
  kind: corosync_sched_miss
  says: The corosync process was not scheduled in time. This indicates that the node was overloaded or paused.
  program: [corosync]
  match: '\[MAIN *\] Corosync main process was not scheduled (?:\(@(?P<epoch_ms>\d+)\) )?for (?P<ms>[\d.]+) ms \(threshold is (?P<limit>[\d.]+) ms\)\. Consider token timeout increase\.'
  versions: '''(@epoch)'' since corosync 3.0.4'
  source: 'corosync/corosync:exec/main.c (timer_function_scheduler_timeout)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync main process was not scheduled (@1773450787482) for 4123.5542 ms (threshold is 2920.0000 ms). Consider token timeout increase.'
      fields:
        epoch_ms: '1773450787482'
        ms: '4123.5542'
        limit: '2920.0000'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync main process was not scheduled for 4123.5542 ms (threshold is 800.0000 ms). Consider token timeout increase.'
      fields:
        ms: '4123.5542'
        limit: '800.0000'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.'
- id: main.start_v303
  kind: corosync_started
  says: Corosync is starting.
  program: [corosync]
  match: '\[MAIN *\] Corosync Cluster Engine (?:(?P<version>[^ (]+) +)?star[a-z ]*'
  versions: 'corosync >= 3.0.1'
  source: 'corosync/corosync:exec/main.c (main)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up'
      fields:
        version: '3.1.9'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally'
- id: main.start_v2
  kind: corosync_started
  says: Corosync is starting.
  program: [corosync]
  match: '\[MAIN *\] Corosync Cluster Engine \(''(?P<version>[^'']*)''\): started and ready to provide service\.'
  versions: corosync 2.x - 3.0.0
  source: 'corosync/corosync:exec/main.c (main)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[2027]:  [MAIN  ] Corosync Cluster Engine (''2.4.4''): started and ready to provide service.'
      fields:
        version: '2.4.4'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up'
- id: main.features
  kind: corosync_features
  says: Corosync listed its built-in features during startup.
  program: [corosync]
  match: '\[MAIN *\] Corosync built-in features:(?P<features>.*)'
  versions: all
  source: 'corosync/corosync:exec/main.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync built-in features: dbus monitoring watchdog augeas systemd xmlconf vqsim nozzle snmp pie relro bindnow'
      fields:
        features: ' dbus monitoring watchdog augeas systemd xmlconf vqsim nozzle snmp pie relro bindnow'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally'
- id: main.sync_done
  kind: corosync_sync_completed
  timeline: true
  says: Corosync completed synchronization after a membership change and is ready to provide service.
  program: [corosync]
  match: '\[MAIN *\] Completed service synchronization, ready to provide service\.'
  versions: all
  source: 'corosync/corosync:exec/main.c (corosync_sync_completed)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Completed service synchronization, ready to provide service.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [MAIN  ] Corosync Cluster Engine (''2.4.4''): started and ready to provide service.'
- id: main.signal
  kind: corosync_shutdown
  says: Corosync received a signal and is shutting down cleanly.
  program: [corosync]
  match: '\[MAIN *\] Node was shut down by a signal'
  versions: 'all; the normal stop path before corosync 3.1.1'
  source: 'corosync/corosync:exec/main.c (sig_exit_handler)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Node was shut down by a signal'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Node 3 was shut'
- id: cfg.sysadmin
  kind: corosync_node_shutdown_announced
  says: Corosync on the reported node announced a planned stop.
  program: [corosync]
  match: '\[CFG *\] Node (?P<node>\d+) was shut down by sysadmin'
  versions: logged at every service stop since corosync 3.1.1 (late PVE 6.3, PVE 7-9)
  source: 'corosync/corosync:exec/cfg.c (message_handler_req_exec_cfg_shutdown); corosync/corosync:init/systemd/corosync.service.in (ExecStop=corosync-cfgtool -H --force)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Node 3 was shut down by sysadmin'
      fields:
        node: '3'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Node was shut down by a signal'
- id: cfg.killed
  kind: corosync_killed_by_peer
  says: Another node instructed corosync on this node to exit. This happens, for example, when a node is removed from the cluster.
  program: [corosync]
  match: '\[CFG *\] Killed by node (?P<node>\d+) : (?P<reason>.*)'
  versions: all
  source: 'corosync/corosync:exec/cfg.c (message_handler_req_exec_cfg_killnode)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 1 : Killed by corosync-cfgtool'
      fields:
        node: '1'
        reason: 'Killed by corosync-cfgtool'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] Watchdog not enabled by configuration'
- id: cfg.reload
  kind: corosync_config_reload
  says: A node requested that all nodes reload corosync.conf.
  program: [corosync]
  match: '\[CFG *\] Config reload requested by node (?P<node>\d+)'
  versions: all
  source: 'corosync/corosync:exec/cfg.c (message_handler_req_exec_cfg_reload_config)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Config reload requested by node 2'
      fields:
        node: '2'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 1 : Killed by corosync-cfgtool'
- id: cfg.reload_failed
  kind: corosync_config_error
  says: Corosync could not load the new configuration and continues to use the previous one.
  program: [corosync]
  match: '\[CFG *\] (?:Unable to reload config file: (?P<error>.+)|(?:Cannot configure new interface definitions|Crypto configuration is not valid|Configuration is not valid): (?P<error2>.+))'
  versions: corosync 2.x - 3.x (the last three messages since 3.1.0)
  source: 'corosync/corosync:exec/cfg.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Unable to reload config file: Can''t read file /etc/corosync/corosync.conf: No such file or directory'
      fields:
        error: 'Can''t read file /etc/corosync/corosync.conf: No such file or directory'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 1 : Killed by corosync-cfgtool'
- id: cfg.not_runtime
  kind: corosync_config_warning
  timeline: true
  says: A modified setting in corosync.conf takes effect only after corosync is restarted.
  program: [corosync]
  match: '\[CFG *\] Modified entry ''(?P<key>[^'']+)'' in corosync\.conf cannot be changed at run-time'
  versions: all 3.x
  source: 'corosync/corosync:exec/cfg.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Modified entry ''totem.crypto_cipher'' in corosync.conf cannot be changed at run-time'
      fields:
        key: 'totem.crypto_cipher'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 1 : Killed by corosync-cfgtool'
- id: cmap.version
  kind: corosync_config_version_mismatch
  says: Corosync is exiting because the version of corosync.conf on this node differs from the version in the cluster.
  program: [corosync]
  match: '(?:\[CMAP *\] )?Received config version \((?P<theirs>\d+)\) is different than my config version \((?P<mine>\d+)\)!'
  versions: all
  source: 'corosync/corosync:exec/cmap.c (cmap_sync_activate)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CMAP  ] Received config version (7) is different than my config version (6)! Exiting'
      fields:
        theirs: '7'
        mine: '6'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Received memb_join message is too short...  ignoring.'
- id: main.config_error
  kind: corosync_config_error
  says: Corosync cannot start because its configuration is invalid.
  program: [corosync]
  match: '(?:\[MAIN *\] )?(?:parse error in config: |parser error: )(?P<error>.+)'
  versions: all
  source: 'corosync/corosync:exec/totemconfig.c, coroparse.c, main.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] parse error in config: No interfaces defined'
      fields:
        error: 'No interfaces defined'
    - line: 'Mar 14 02:13:07 alpha corosync[1532]: parser error: /etc/corosync/corosync.conf:31: Missing closing brace'
      fields:
        error: '/etc/corosync/corosync.conf:31: Missing closing brace'
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface is down.'
- id: main.already_running
  kind: corosync_already_running
  says: A second corosync instance exited because corosync was already running.
  program: [corosync]
  match: '\[MAIN *\] (?:Another Corosync instance is already running|Corosync Cluster Engine exiting with status 18 at )'
  versions: corosync 2.4 and later
  source: 'corosync/corosync:exec/main.c (corosync_flock), exec/util.h (COROSYNC_DONE_ALREADY_RUNNING)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[48811]:   [MAIN  ] Another Corosync instance is already running.'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[48811]:   [MAIN  ] Corosync Cluster Engine exiting with status 18 at main.c:1571.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1439.'
- id: main.fatal_exit
  kind: corosync_fatal_exit
  says: Corosync exited with an error.
  program: [corosync]
  match: '\[MAIN *\] Corosync Cluster Engine exiting with status (?P<status>[2-9]|1[0-79]?|[2-9]\d) at (?P<file>\S+):(?P<line>\d+)\.'
  versions: all
  source: 'corosync/corosync:exec/util.c (_corosync_exit_error); codes in util.h'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1439.'
      fields:
        status: '8'
        file: 'main.c'
        line: '1439'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally'
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 0 at main.c:1920.'
- id: main.exit_normal
  kind: corosync_stopped
  says: Corosync exited cleanly.
  program: [corosync]
  match: '\[MAIN *\] Corosync Cluster Engine exiting (?:n.*|with status 0 at )'
  versions: all
  source: 'corosync/corosync:exec/util.c (_corosync_exit_error)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 0 at main.c:1920.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up'
- id: main.ringid_store
  kind: corosync_storage_failure
  says: Corosync could not write its ring ID to disk. It writes the ID at every membership change and exits if the write fails.
  program: [corosync]
  match: '\[MAIN *\] Couldn''t (?:store new ring id (?P<seq>[0-9a-f.]+) to stable storage|create ringid file ''[^'']+''|write ringid file ''[^'']+'')'
  versions: all
  source: 'corosync/corosync:exec/main.c (corosync_ring_id_store)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Couldn''t store new ring id 1a4 to stable storage: No space left on device (28)'
      fields:
        seq: '1a4'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1439.'
- id: main.mlock_rr
  kind: corosync_realtime_unavailable
  timeline: true
  unused_because: It is logged at the start and shows no failure.
  says: Corosync is running without real-time priority or locked memory, which makes it more sensitive to high load.
  program: [corosync]
  match: '\[MAIN *\] Could not (?:set SCHED_RR at priority -?\d+|set priority -?\d+|lock memory of service to avoid page faults|increase RLIMIT_MEMLOCK)'
  versions: all
  source: 'corosync/corosync:exec/main.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Could not set SCHED_RR at priority 99: Operation not permitted (1)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Completed service synchronization, ready to provide service.'
- id: serv.loaded
  kind: corosync_service_loaded
  says: Corosync loaded a service engine during startup.
  program: [corosync]
  match: '\[SERV *\] Service engine loaded: (?P<name>.+) \[(?P<id>\d+)\]'
  versions: all
  source: 'corosync/corosync:exec/service.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Service engine loaded: corosync vote quorum service v1.0 [5]'
      fields:
        name: 'corosync vote quorum service v1.0'
        id: '5'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Service engine unloaded: corosync vote quorum service v1.0'
- id: serv.unload_all
  kind: corosync_stopping
  says: Corosync is unloading its service engines as part of a clean stop.
  program: [corosync]
  match: '\[SERV *\] Unloading all.*'
  versions: all
  source: 'corosync/corosync:exec/service.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Unloading all Corosync service engines.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up'
- id: serv.unloaded
  kind: corosync_service_unloaded
  timeline: true
  says: Corosync unloaded a service engine while stopping.
  program: [corosync]
  match: '\[SERV *\] Service engine unloaded: (?P<name>.+)'
  versions: all
  source: 'corosync/corosync:exec/service.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Service engine unloaded: corosync vote quorum service v1.0'
      fields:
        name: 'corosync vote quorum service v1.0'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Service engine loaded: corosync vote quorum service v1.0 [5]'
- id: serv.load_failed
  kind: corosync_config_error
  says: Corosync is exiting because a service engine failed to load.
  program: [corosync]
  match: '\[SERV *\] Service engine ''(?P<name>[^'']+)'' failed to load for reason ''(?P<reason>.+)'''
  versions: all
  source: 'corosync/corosync:exec/service.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Service engine ''corosync_quorum'' failed to load for reason ''configuration error: nodelist or quorum.expected_votes must be configured!'''
      fields:
        name: 'corosync_quorum'
        reason: 'configuration error: nodelist or quorum.expected_votes must be configured!'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] configuration error: two_node and quorum device cannot be configured at the same time!'
- id: qb.withdraw
  kind: corosync_stopping
  says: Corosync is closing its client sockets while stopping.
  program: [corosync]
  match: '\[QB *\] withdrawing server sockets'
  storm: true
  versions: all
  source: 'ClusterLabs/libqb:lib/ipc_setup.c (qb_ipcs_us_withdraw)'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QB    ] withdrawing server sockets'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] NOT tickling the watchdog!'
- id: qb.denied
  kind: corosync_ipc_denied
  says: Corosync denied a connection from a local client that lacks the required permissions.
  program: [corosync]
  match: '\[MAIN *\] Denied connection attempt from (?P<uid>\d+):(?P<gid>\d+)'
  storm: true
  versions: all
  source: 'corosync/corosync:exec/ipc_glue.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Denied connection attempt from 1000:1000'
      fields:
        uid: '1000'
        gid: '1000'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Completed service synchronization, ready to provide service.'
- id: cpg.downlist
  kind: corosync_cpg_downlist
  timeline: true
  unused_because: Every membership change logs it.
  says: Corosync exchanged the lists of departed nodes during a membership change.
  program: [corosync]
  match: '\[CPG *\] downlist left_list: (?P<n>\d+) received(?: in state (?P<state>\d+))?'
  versions: warning level in early corosync 3.0.x, debug level since 3.0.4; the "in state" variant in 2.x
  source: 'corosync/corosync:exec/cpg.c (message_handler_req_exec_cpg_downlist)'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CPG   ] downlist left_list: 1 received'
      fields:
        n: '1'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms'
- id: wd.no_tickle
  kind: corosync_watchdog_stopped
  says: The watchdog service built into corosync stopped updating its watchdog device.
  program: [corosync]
  match: '\[WD *\] NOT tickling the watchdog!'
  versions: only when resources.watchdog_device is configured (not the PVE default)
  source: 'corosync/corosync:exec/wd.c'
  severity: alert
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] NOT tickling the watchdog!'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] Watchdog not enabled by configuration'
- id: wd.disabled
  kind: corosync_watchdog_disabled
  says: The watchdog service built into corosync is disabled, which is the default on Proxmox VE.
  program: [corosync]
  match: '\[WD *\] Watchdog (?:not enabled|disabled) by configuration'
  versions: '2.4+/3.x'
  source: 'corosync/corosync:exec/wd.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] Watchdog not enabled by configuration'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 1 : Killed by corosync-cfgtool'
- id: qdevice.echo_timeout
  kind: qdevice_server_timeout
  says: The QDevice server (corosync-qnetd) did not respond to a heartbeat in time.
  program: [corosync-qdevice]
  match: 'Server didn''t send echo reply message on time'
  storm: true
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-net-echo-request-timer.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Server didn''t send echo reply message on time'
      fields: {}
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Can''t dispatch votequorum messages'
- id: qdevice.connect_timeout
  kind: qdevice_connect_failed
  says: An attempt to connect to the QDevice server (corosync-qnetd) timed out.
  program: [corosync-qdevice]
  match: '^Connect timeout'
  storm: true
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-model-net.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Connect timeout'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha pveproxy[1501]: 595 Connection timed out'
- id: qdevice.cant_connect
  kind: qdevice_connect_failed
  says: An attempt to connect to the QDevice server (corosync-qnetd) failed.
  program: [corosync-qdevice]
  match: 'Can''t connect to qnetd host\.? \((?P<code>-?\d+)\): (?P<text>.*)'
  storm: true
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-model-net.c, qdevice-net-socket.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Can''t connect to qnetd host (-5961): TCP connection reset by peer'
      fields:
        code: '-5961'
        text: 'TCP connection reset by peer'
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Unhandled error when reading from server. Disconnecting from server'
- id: qdevice.disconnected
  kind: qdevice_disconnected
  says: The connection to the QDevice server (corosync-qnetd) was closed after an error.
  program: [corosync-qdevice]
  match: '(?P<cause>Unhandled error when reading from server|Can''t store message(?: header)? from server|Received (?:unexpected|server error|init reply)[^.]*)\.? ?Disconnecting from server'
  storm: true
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-net-socket.c, qdevice-net-msg-received.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Unhandled error when reading from server. Disconnecting from server'
      fields:
        cause: 'Unhandled error when reading from server'
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Can''t connect to qnetd host (-5961): TCP connection reset by peer'
- id: qdevice.cert
  kind: qdevice_tls_failure
  says: The certificate of the QDevice server (corosync-qnetd) has expired or could not be verified.
  program: [corosync-qdevice]
  match: 'Server certificate (?P<what>is expired|verification failure)'
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-net-nss.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Server certificate is expired.'
      fields:
        what: 'is expired'
  not:
    - 'Mar  4 02:14:31 alpha pveupdate[99121]: PVE certificate expires soon, renewing...'
- id: qdevice.votequorum_gone
  kind: qdevice_corosync_lost
  says: The QDevice daemon lost its connection to corosync and is exiting.
  program: [corosync-qdevice]
  match: 'Can''t dispatch (?P<what>cmap|votequorum) messages'
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-votequorum.c, qdevice-cmap.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Can''t dispatch votequorum messages'
      fields:
        what: 'votequorum'
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Server didn''t send echo reply message on time'
- id: qnetd.dpd
  kind: qnetd_client_timeout
  says: The QDevice server (corosync-qnetd) disconnected a client that sent no messages within the timeout.
  program: [corosync-qnetd]
  match: 'Client (?P<client>\S+) doesn''t sent any message during (?P<ms>\d+)ms\. Disconnecting'
  storm: true
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qnetd-client-dpd-timer.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:41 witness corosync-qnetd[640]: Client ::ffff:192.0.2.13:50122 doesn''t sent any message during 12000ms. Disconnecting'
      fields:
        client: '::ffff:192.0.2.13:50122'
        ms: '12000'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, still trying'
- id: totem.bound_to_localhost
  kind: network_interface_down
  says: The address of a corosync link is no longer available, so corosync bound the link to localhost.
  program: [corosync]
  match: '\[TOTEM *\] One of your ip addresses are now bound to localhost'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/totemudp.c, totemudpu.c, totemknet.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] One of your ip addresses are now bound to localhost. Corosync would not work correctly.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[2027]:  [TOTEM ] The network interface [192.0.2.11] is now up.'
- id: knet.insane_packets
  kind: corosync_auth_failure
  says: Corosync received many packets that are corrupted or were created with a different authentication key.
  program: [corosync]
  match: '\[KNET *\] rx: This node has received more than \d+ packets that have failed basic sanity checks'
  versions: 'libknet >= 1.26'
  source: 'kronosnet/kronosnet:libknet/threads_rx.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: This node has received more than 100 packets that have failed basic sanity checks'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up'
- id: main.no_key
  kind: corosync_config_error
  says: Corosync cannot start because its authentication key (/etc/corosync/authkey) is missing or unreadable.
  program: [corosync]
  match: '\[MAIN *\] Could not open (?P<key>/etc/corosync/authkey): (?P<error>.+)'
  versions: '2.x - 3.x'
  source: 'corosync/corosync:exec/totemconfig.c (read_keyfile)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Could not open /etc/corosync/authkey: No such file or directory'
      fields:
        key: '/etc/corosync/authkey'
        error: 'No such file or directory'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up'
- id: qb.no_space
  kind: host.disk_full
  says: The shared memory file system (/dev/shm) is full, so clients cannot connect to corosync.
  program: [corosync]
  match: '\[QB *\] couldn''t allocate file /dev/shm/.+: No space left on device'
  versions: 'libqb 1.x - 2.x'
  source: 'ClusterLabs/libqb:lib/unix.c (qb_sys_mmap_file_open)'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QB    ] couldn''t allocate file /dev/shm/qb-1532-1411-30-pq/qb-request-cpg-header: No space left on device (28)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [QB    ] server name: cpg'
- id: knet.other_interface
  kind: knet_other_interface
  says: Corosync received a packet on a different interface than expected. This is normal in a full mesh network.
  program: [corosync]
  match: '\[KNET *\] (?:udp: )?Received packet from (?P<from>\S+) to (?P<to>\S+) on i/f (?P<iface>\S+) when expected (?P<expected>\S+)'
  storm: true
  versions: 'knet 1.29 - 1.30'
  source: 'kronosnet/kronosnet:libknet/transport_udp.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Received packet from 192.0.2.13 to 192.0.2.11 on i/f eno2 when expected eno1'
      fields:
        from: '192.0.2.13'
        to: '192.0.2.11'
        iface: 'eno2'
        expected: 'eno1'
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down'
- id: qb.no_file
  kind: corosync_storage_failure
  says: Corosync could not create a shared memory file that it needs to communicate with a client.
  program: [corosync]
  match: '\[QB *\] couldn''t (?:create file for mmap|truncate file) \((?P<path>/dev/shm/[^)]+)\)'
  versions: all
  source: 'ClusterLabs/libqb:lib/unix.c, lib/ipc_setup.c'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha corosync[1532]:   [QB    ] couldn''t create file for mmap (/dev/shm/qb-1532-2210-31-Xk2/qb-request-cmap)'
      fields:
        path: '/dev/shm/qb-1532-2210-31-Xk2/qb-request-cmap'
  not:
    - 'Mar 14 02:14:06 alpha corosync[1532]:   [QB    ] server name: cmap'
    - 'Mar 14 02:14:06 alpha corosync[1532]:   [QB    ] request returned error (/dev/shm/qb-1532-2210-31-Xk2/qb): Bad message (74)'
- id: qdevice.not_configured
  kind: corosync_config_error
  says: The QDevice daemon is exiting because its configuration is invalid or incomplete.
  program: [corosync-qdevice]
  match: '(?P<error>Can''t register votequorum device\. Error \S+|Qdevice net daemon address is not defined.*|Can''t read quorum\.device\.model.*)'
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/qdevice-votequorum.c, qdevice-net-instance.c'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha corosync-qdevice[1655]: Qdevice net daemon address is not defined (quorum.device.net.host)'
      fields:
        error: 'Qdevice net daemon address is not defined (quorum.device.net.host)'
  not:
    - 'Mar 14 02:14:06 alpha corosync-qdevice[1655]: Server closed connection'
- id: qnetd.not_running
  kind: qnetd_not_running
  says: The QDevice server (corosync-qnetd) is not running on the host where the command was run.
  match: 'Can''t connect to (?P<server>qnetd) socket \(is QNetd running\?\)'
  versions: all
  source: 'corosync/corosync-qdevice:qdevices/corosync-qnetd-tool.c'
  severity: notice
  samples:
    - line: 'corosync-qnetd-tool: Can''t connect to qnetd socket (is QNetd running?): No such file or directory'
      fields:
        server: 'qnetd'
  not:
    - 'Mar 14 02:13:40 alpha corosync-qdevice[1788]: Can''t connect to qnetd host (-5961): TCP connection reset by peer'
