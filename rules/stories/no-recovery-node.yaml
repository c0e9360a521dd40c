id: no-recovery-node
title: HA found no node for a guest
rules: recovery-without-node
facts: ha_recovery
sentences:
  - role: effect
    text: "[[{failure.at}, ]]HA found no eligible node on which to recover {guests}."
    link: no eligible node
  - text:
      - "No node was left because {excluded.fields.why}."
      - "According to the HA configuration, {restriction}."
  - text: "HA keeps retrying until a node that its groups or rules allow is online."
    topic: explanation
examples:
  - name: no allowed node is online
    lines:
      beta: |
        Mar 14 02:12:20 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:13:10 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:14:20 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 02:14:20 beta pve-ha-crm[2061]: recovering service 'vm:100' from fenced node 'alpha' failed, no recovery node found
    expect:
      says:
        - "HA found no eligible node on which to recover VM 100."
        - "keeps retrying"
      never: [According to]
  - name: the error is the only sign of the fence
    lines:
      beta: |
        Mar 14 02:14:20 beta pve-ha-crm[2061]: recovering service 'vm:100' from fenced node 'alpha' failed, no recovery node found
    expect: {says: [was fenced, HA found no eligible node on which to recover VM 100.]}
