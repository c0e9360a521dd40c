id: certificate-not-renewed
class: service_failure
title: "The certificate[[ of {node}]] could not be renewed"
summary: "The daily update[[ on {node}]] failed to check or renew the certificate[[ at {error.start}]]: “{error.quote}”."
check: "Failed certificate renewals"
course: fault
headline:
  subject: "Certificate renewal[[ on {node}]]"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  detail: "[[{error.fields.reason}]]"
criticality: low
severity_reason: "a failed renewal has no effect until the certificate expires"
criticality_when:
  - {to: medium, because: "the certificate in use has expired", when: {state: certificate.expired, on: same}}
confidence: 0.95
per: node
merge: 7d
find:
  - {as: error, event: [cert.renew_failed, cert.mismatch], on: same}
diagnose:
  - text: "Check when the certificate expires"
    on: "{node}"
    command: "openssl x509 -in /etc/pve/local/pve-ssl.pem -noout -dates; pvenode cert info"
avoid: []
fix:
  - text: "Renew the certificate[[ of {node}]]"
    aim: restore
    on: "{node}"
    command: "pvecm updatecerts --force && systemctl restart pveproxy"
    while: lasting
why: |
  A failed renewal has no effect until the node certificate or the cluster CA expires.
not_to_confuse:
  - "A renewal that is in progress (`PVE certificate expires soon, renewing...`)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_certificate_management
examples:
  - name: the authority itself ends soon
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveupdate[99121]: Checking/Renewing SSL certificate failed: CA expires in less than 2 weeks, unable to generate certificate.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: it is renewed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveupdate[99121]: PVE certificate expires soon, renewing...
        Mar 14 02:20:00 alpha pvestatd[1820]: starting server
        Mar 14 02:25:00 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
