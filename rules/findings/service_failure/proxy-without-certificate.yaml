id: proxy-without-certificate
class: service_failure
title: "pveproxy[[ on {node}]] could not load its certificate"
summary: "pveproxy[[ on {node}]] could not load {error.fields.file}[[ at {error.start}]]. The web interface and API cannot accept connections without a usable certificate and key."
check: "Certificate load errors of pveproxy"
impact: {interrupts: cluster}
course: fault
headline:
  subject: "pveproxy[[ on {node}]]"
  says: "could not load its {error.fields.part} {error.fields.file}"
  since: "has been unable to load its {error.fields.part} {error.fields.file}"
  now: "cannot load its {error.fields.part} {error.fields.file}"
  recovered: "was serving the web interface again"
  consequence: "The web interface and API cannot accept connections without it."
phrases:
  error.fields.part: {"private key": "certificate key"}
criticality: medium
severity_reason: "the web interface and API need the certificate"
confidence: 0.92
per: node
merge: 10m
breaks: "web@{node}"
find:
  - {as: error, state: node.proxy_without_key, on: same}
  - {as: last, event: service.proxy_certificate, on: same, between: [error.start, error.end], pick: last}
  - {as: setup, absence: {event: task.end, where: {type: [clustercreate, clusterjoin], status: OK}, on: same, between: [last.end - 30s, error.start + 5m]}, coverage: best_effort}
  # The certificate is in /etc/pve, so it is unavailable for as long as pve-cluster is down.
  - {as: pmxcfs, state: service.down, where: {unit: pve-cluster}, on: same, between: [last.end, last.end], optional: true}
end: pmxcfs.end
diagnose:
  - text: "Check that pve-cluster is running and that the certificate and key exist"
    on: "{node}"
    command: "systemctl status pve-cluster --no-pager; ls -l /etc/pve/local/"
    expect: "`pve-ssl.pem` and `pve-ssl.key` are listed. If the directory is empty or missing, start pve-cluster first."
    where: {file: [/etc/pve/local/pve-ssl.pem, /etc/pve/local/pve-ssl.key]}
    while: lasting
  - text: "Check the custom or ACME certificate {error.fields.file}"
    on: "{node}"
    command: "openssl x509 -noout -subject -dates -in {error.fields.file}"
    expect: "a subject and two dates. An error means that the file is empty, damaged or not in PEM format."
    where: {part: certificate, file: {not: /etc/pve/local/pve-ssl.pem}}
    while: lasting
  - text: "Check the custom or ACME key {error.fields.file}"
    on: "{node}"
    command: "openssl pkey -noout -check -in {error.fields.file}"
    expect: "`Key is valid`. An error means that the key is missing or damaged. pveproxy also cannot use a key that asks for a password."
    where: {part: private key, file: {not: /etc/pve/local/pve-ssl.key}}
    while: lasting
avoid: []
fix:
  - text: "Regenerate the certificate of {node} and restart pveproxy"
    aim: restore
    on: "{node}"
    command: "pvecm updatecerts --force && systemctl restart pveproxy"
    where: {file: [/etc/pve/local/pve-ssl.pem, /etc/pve/local/pve-ssl.key]}
    while: lasting
  - text: "Install a valid certificate chain and its key, or move pveproxy-ssl.pem aside so that pveproxy uses the default certificate of {node}"
    aim: restore
    on: "{node}"
    command: "mv --backup=numbered /etc/pve/local/pveproxy-ssl.pem /root/ && systemctl restart pveproxy"
    caution: "Browsers and API clients may not trust the default certificate."
    where: {file: [/etc/pve/local/pveproxy-ssl.pem, /etc/pve/local/pveproxy-ssl.key]}
    while: lasting
  - text: "Replace {error.fields.file} with a valid file in PEM format, then restart pveproxy"
    aim: restore
    where: {file: {not: [/etc/pve/local/pve-ssl.pem, /etc/pve/local/pve-ssl.key, /etc/pve/local/pveproxy-ssl.pem, /etc/pve/local/pveproxy-ssl.key]}}
    while: lasting
why: |
  pveproxy cannot accept connections without its certificate and key. A custom or ACME certificate (pveproxy-ssl.pem)
  takes precedence, and `pvecm updatecerts` does not repair it. The default certificate (pve-ssl.pem) is unavailable if
  pve-cluster is down or the host name was changed.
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
  - name: during a cluster join
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:10:00+00:00 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
        2026-03-14T02:10:10+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C382:clusterjoin::root@pam: OK
        2026-03-14T02:30:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T03:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the errors outlast the join
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:10:00+00:00 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
        2026-03-14T02:10:10+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C382:clusterjoin::root@pam: OK
        2026-03-14T02:10:30+00:00 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
        2026-03-14T02:11:00+00:00 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
        2026-03-14T02:30:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T03:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
