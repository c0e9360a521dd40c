id: certificate-expired
class: misconfiguration
title: "The certificate of {node} has expired"
summary: "The certificate {cert.fields.file} of {node} expired on {cert.fields.until}, {cert.fields.days} days before the end of the collected data."
check: "Expiry of node certificates"
course: fault
kind: state
headline:
  subject: "The certificate[[ of {node}]]"
  says: "expired"
  since: "has been expired"
  now: "has expired"
  consequence: "Browsers and API clients that verify the certificate reject it."
criticality: medium
severity_reason: "clients that verify the certificate refuse to connect"
confidence: 0.95
per: node
find:
  - {as: cert, state: certificate.expired, on: same}
diagnose:
  - text: "Check that pve-cluster is running and why the certificate was not renewed"
    on: "{node}"
    command: "systemctl status pve-cluster --no-pager; journalctl -t pveupdate -n 20 --no-pager"
avoid: []
fix:
  - text: "Regenerate the certificate of {node} and restart pveproxy"
    aim: prevent
    on: "{node}"
    command: "pvecm updatecerts --force && systemctl restart pveproxy"
    while: lasting
    where: {file: {not: pveproxy-ssl.pem}}
  - text: "Renew or replace the custom certificate (`pvenode acme cert renew` or `pvenode cert set`)"
    aim: prevent
    where: {file: pveproxy-ssl.pem}
why: |
  Clients that verify the certificate refuse to connect once it has expired. pveupdate tries to renew a cluster-issued
  certificate daily during its last two weeks. Common reasons for an expiry are a lack of quorum, a daily update that
  does not run, or a custom certificate.
not_to_confuse:
  - "A browser's warning about a certificate that the cluster issued itself."
  - "The certificate of a node that was removed from the cluster."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_certificate_management
examples:
  - name: as openssl prints it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/ssl_info.txt: |
        === PVE SSL Certificate ===
        notBefore=Mar  1 10:00:00 2024 GMT
        notAfter=Mar  1 10:00:00 2026 GMT
        subject=OU = PVE Cluster Node, O = Proxmox Virtual Environment, CN = alpha.example.com
    expect: {fires: {nodes: [alpha]}}
  - name: good for another year
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/ssl_info.txt: |
        === PVE SSL Certificate ===
        notBefore=Mar  1 10:00:00 2025 GMT
        notAfter=Mar  1 10:00:00 2027 GMT
        subject=OU = PVE Cluster Node, O = Proxmox Virtual Environment, CN = alpha.example.com
    expect: {fires: false}
  - name: no certificate in the bundle
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
