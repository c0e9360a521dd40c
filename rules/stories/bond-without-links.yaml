id: bond-without-links
title: A bond lost all of its links
rules: bond-lost-all-links
when: bond
sentences:
  - role: trigger
    text:
      - "{bond.at}, bond {bond.fields.bond} on {nodes} lost its last link. Its member {first.fields.nic} had already been down {first.since}."
      - "{bond.at}, bond {bond.fields.bond} on {nodes} lost all of its links[[ ({bond.fields.ports})]]."
    at: bond
    link: [lost its last link, lost all of its links]
  - text: "The bond is the only uplink of {bond.fields.bridges}."
    at: bond
  - text: "{bond.fields.other_nics} went down at the same time."
    at: bond
  - text: "{left.fields.nic} is still down, so the bond has less redundancy or none."
    at: bond
examples:
  - name: the second member fails an hour after the first
    lines:
      alpha: |
        Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:13:01 alpha kernel: bond0: (slave eno1): link status definitely down, disabling slave
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno2): link status definitely down, disabling slave
        Mar 14 02:13:01 alpha kernel: bond0: now running without any active interface!
        Mar 14 02:21:19 alpha kernel: bond0: (slave eno1): link status definitely up, 10000 Mbps full duplex
        Mar 14 02:21:20 alpha kernel: bond0: (slave eno2): link status definitely up, 10000 Mbps full duplex
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "At 02:13:01, bond bond0 on alpha lost its last link. Its member eno1 had already been down since 01:13:01."
