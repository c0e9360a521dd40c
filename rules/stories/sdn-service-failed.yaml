id: sdn-service-failed
title: A service that an SDN zone needs has failed
rules: [base-service-failed, daemon-start-limit]
when: svc.fields.sdn_zones
sentences:
  - role: trigger
    text: "{svc.at}, {svc.fields.unit} on {nodes} failed."
    link: failed
    topic: failure
  - text: "systemd refused to start it again after repeated attempts."
    when: svc.fields.ended=start_limit
  - text:
      - {text: "{svc.fields.unit} is the DHCP server of SDN zone {svc.fields.sdn_zones}.", when: svc.fields.sdn_service=dhcp}
      - {text: "SDN zone {svc.fields.sdn_zones} needs {svc.fields.unit} for its routes.", when: svc.fields.sdn_zone_count=1}
      - "SDN zones {svc.fields.sdn_zones} need {svc.fields.unit} for their routes."
    topic: explanation
  - role: effect
    text:
      - {text: "Without {svc.fields.unit}, {svc.fields.sdn_users} cannot obtain or renew an address by DHCP.", when: svc.fields.sdn_service=dhcp}
      - "Without {svc.fields.unit}, {svc.fields.sdn_users} may be unreachable from other nodes."
    basis: likely
    topic: explanation
examples:
  - name: FRR reaches its start limit
    files:
      alpha/etc/pve/sdn/zones.cfg: |
        evpn: wide
          controller core
      alpha/etc/pve/sdn/vnets.cfg: |
        vnet: far
          zone wide
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 512
        name: web
        net0: virtio=BC:24:11:00:00:01,bridge=far
    lines:
      alpha: |
        Mar 14 02:10:00 alpha systemd[1]: frr.service: Failed with result 'start-limit-hit'.
    expect: {says: [frr on alpha failed, SDN zone wide needs, VM 100]}
  - name: no zone needs FRR
    lines:
      alpha: |
        Mar 14 02:10:00 alpha systemd[1]: frr.service: Failed with result 'exit-code'.
    expect: {says: frr, never: SDN}
