id: gateway-unused
class: misconfiguration
title: "The gateway of {node} does not respond"
summary: "Gateway {route.fields.gateway} does not respond on {route.fields.iface}. Other hosts in that subnet do, and nothing shows that {node} has ever used the gateway."
check: {name: "Gateways of isolated nodes", fallback: true}
course: fault
kind: state
headline:
  subject: "Gateway {route.fields.gateway}[[ of {node}]]"
  says: "did not respond"
  since: "has not responded"
  now: "does not respond"
  consequence: "This is normal in an isolated network."
criticality: medium
severity_reason: "the node cannot reach update servers or anything else outside its subnet"
confidence: 0.95
per: node
find:
  - {as: route, state: node.isolated, on: same}
diagnose:
  - text: "Check whether the network of {node} is meant to have a router"
fix:
  - text: "Remove the gateway from {route.fields.file} if the network is isolated. Otherwise, correct its address or restore the router"
    aim: prevent
why: |
  The installer requires a gateway, so nodes in an isolated network often have one that does not exist.
not_to_confuse:
  - "A router that failed before the logs begin."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the node uses only its own subnet
    base: node-network
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:10:09 alpha pvedaemon[900]: starting server
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/ip-neigh.txt: |
        10.0.0.1 dev vmbr0 FAILED
        10.0.0.9 dev vmbr0 lladdr bc:24:11:00:00:09 REACHABLE
      alpha/chronyc-sources.txt: |
        MS Name/IP address         Stratum Poll Reach LastRx Last sample
        ===============================================================================
        ^* 10.0.0.9                      2   6   377     5    +14us[  +15us] +/-   40us
    expect: {fires: {nodes: [alpha]}}
  - name: the node has used a time server on the internet
    base: node-network
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:10:09 alpha pvedaemon[900]: starting server
        Mar 14 02:10:20 alpha chronyd[800]: Selected source 192.0.2.7
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/ip-neigh.txt: |
        10.0.0.1 dev vmbr0 FAILED
        10.0.0.9 dev vmbr0 lladdr bc:24:11:00:00:09 REACHABLE
      alpha/chronyc-sources.txt: |
        MS Name/IP address         Stratum Poll Reach LastRx Last sample
        ===============================================================================
        ^* 10.0.0.9                      2   6   377     5    +14us[  +15us] +/-   40us
    expect: {fires: false}
  - name: nothing was collected
    base: three-nodes
    expect: {could_not_check: true}
