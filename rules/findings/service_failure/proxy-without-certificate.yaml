id: proxy-without-certificate
class: service_failure
title: "pveproxy[[ on {node}]] could not load its certificate"
summary: "pveproxy[[ on {node}]] could not load {error.fields.file}[[ at {error.start}]]. The web interface and API cannot accept connections without a usable certificate and key."
check: "Certificate load errors of pveproxy"
course: fault
headline:
  subject: "pveproxy[[ on {node}]]"
  says: "could not load its certificate"
  since: "has been unable to load its certificate"
  now: "cannot load its certificate"
  consequence: "The web interface and API cannot accept connections without it."
criticality: medium
severity_reason: "the web interface and API need the certificate"
confidence: 0.92
per: node
merge: 1h
find:
  - {as: error, event: service.proxy_certificate, on: same}
look:
  - text: "Check that pve-cluster is running and that the certificate and key exist"
    on: "{node}"
    command: "systemctl status pve-cluster --no-pager; ls -l /etc/pve/local/"
    expect: "`pve-ssl.pem` and `pve-ssl.key` are listed. If the directory is empty or missing, start pve-cluster first."
hold: []
press:
  - text: "Regenerate the certificate of {node} and restart pveproxy"
    on: "{node}"
    command: "pvecm updatecerts --force && systemctl restart pveproxy"
    while: lasting
why: |
  pveproxy cannot accept connections without its certificate and key. A common cause is that /etc/pve is unavailable
  because pve-cluster is down or the host name was changed.
not_to_confuse:
  - "A browser's warning about a self-signed certificate."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_certificate_management
examples:
  - name: no key
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a client went away
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1620]: proxy detected vanished client connection
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
