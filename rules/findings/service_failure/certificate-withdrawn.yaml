id: certificate-withdrawn
class: service_failure
title: "The web interface[[ on {node}]] likely failed with a new custom certificate"
summary: "pveproxy[[ on {node}]] loaded the new certificate {new.fields.file}[[ at {new.start}]], and was started without it[[ at {new.end}]]. No login is logged in between."
check: {name: "Custom certificates that were removed again", fallback: true}
impact: {interrupts: cluster}
course: outage
headline:
  subject: "The web interface[[ on {node}]]"
  says: "likely failed"
  since: "has likely been failing"
  now: "is likely failing"
  recovered: "was served with the default certificate again"
  because: "the new custom certificate was unusable"
  inferred: true
  lead: "Despite another restart of pveproxy, no login is logged until the certificate was removed."
  mechanism: "pveproxy logs no error if a key does not match its certificate, but clients then cannot connect."
  question: "Which error the clients saw."
criticality: medium
severity_reason: "the web interface and API need a usable certificate"
confidence: 0.85
per: node
breaks: "web@{node}"
find:
  - {as: new, state: certificate.withdrawn, on: same}
prevent:
  - text: "Install certificates with `pvenode cert set` or in the web interface, and test the result with `curl -k https://localhost:8006`"
why: |
  pveproxy names a custom certificate at each start. One that is removed after repeated restarts, and with which
  nobody has logged in, has usually failed.
not_to_confuse:
  - "A test of a certificate that worked."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_certificate_management
examples:
  - name: the certificate is removed after two minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:20 alpha pveproxy[900]: starting server
        Mar 14 02:00:20 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
        Mar 14 02:13:07 alpha pveproxy[1520]: Using '/etc/pve/local/pveproxy-ssl.pem' as certificate for the web interface.
        Mar 14 02:13:07 alpha pveproxy[1522]: starting server
        Mar 14 02:13:47 alpha pveproxy[1560]: Using '/etc/pve/local/pveproxy-ssl.pem' as certificate for the web interface.
        Mar 14 02:13:47 alpha pveproxy[1562]: starting server
        Mar 14 02:15:07 alpha pveproxy[1622]: starting server
        Mar 14 02:17:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: somebody logs in with it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:20 alpha pveproxy[900]: starting server
        Mar 14 02:00:20 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
        Mar 14 02:13:07 alpha pveproxy[1520]: Using '/etc/pve/local/pveproxy-ssl.pem' as certificate for the web interface.
        Mar 14 02:13:07 alpha pveproxy[1522]: starting server
        Mar 14 02:13:47 alpha pveproxy[1560]: Using '/etc/pve/local/pveproxy-ssl.pem' as certificate for the web interface.
        Mar 14 02:13:47 alpha pveproxy[1562]: starting server
        Mar 14 02:14:00 alpha pvedaemon[801]: <root@pam> successful auth for user 'root@pam'
        Mar 14 02:15:07 alpha pveproxy[1622]: starting server
        Mar 14 02:17:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
