# Proxmox VE services: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [service.metrics_not_sent]
  verdict: depends
  when: An isolated message loses one sample. If it recurs, the metric server has gaps. Guests are not affected.
- kinds: [pvestatd_slow, storage.poll_failed]
  verdict: depends
  when: >-
    It is harmless in the first ten minutes after a boot or as an isolated message. If it recurs, a storage or a guest
    is responding slowly.
  diagnose: [storages, load]
  rules: [slow-storage]
- kinds: [service.status_error]
  verdict: trouble
  diagnose: [pvestatd-log, storages, cluster-services]
- kinds: [auth.failure]
  verdict: depends
  when: >-
    An isolated failure is usually a mistyped password. Many failures from one address indicate an attack or a client
    with outdated credentials.
  diagnose: [logins]
- kinds: [auth.locked]
  verdict: trouble
  diagnose: [logins]
  rules: [login-locked]
- kinds: [net.dhcp_lease]
  verdict: harmless
- kinds: [ssh_root_refused]
  verdict: depends
  when: It is harmless unless the address belongs to another node, which logs in as root for migration and replication.
- kinds: [ssh_root_expired]
  verdict: trouble
  diagnose: [root-expiry]
- kinds: [auth.server_unreachable, auth.bind_failed]
  verdict: trouble
  diagnose: [logins]
- kinds: [unit.run]
  where: {name: [kdump-tools-dump, emergency, rescue]}
  verdict: depends
  when: It is harmless only if an administrator caused it. Otherwise, this service runs after a crash or a failed boot.
- kinds: [session.closed, notification.sent, mail.sent, timer.run, timer.started, unit.run]
  verdict: harmless
- kinds: [session.opened]
  verdict: depends
  when: It is harmless if the login came from another node or from an administrator.
- kinds: [sudo.command]
  where: {user: ceph}
  verdict: harmless
- kinds: [sudo.command, cron.command, transient.command, transient.started, storage.unmounted, filesystem.unmounted, pool.unmounted]
  verdict: depends
  when: It is harmless if the command was intended.
- kinds: [ssh_password_login]
  verdict: depends
  when: It is harmless if you know the user and the source address.
- kinds: [service.daemon_already_running]
  verdict: depends
  when: It is harmless if the first instance is working, because the second one exits without affecting it.
  diagnose: [failed-units]
- signatures: [daemon-port-taken]
  verdict: trouble
  diagnose: [ports]
- kinds: [service.daemon_error]
  verdict: trouble
  diagnose: [failed-units, journal]
- kinds: [service.helper_error]
  verdict: trouble
  diagnose: [failed-units, journal]
  rules: [daemon-reports-error]
- kinds: [service.proxy_client_gone, service.proxy_client_problem, service.ev_error]
  verdict: depends
  when: >-
    Isolated messages are harmless, for example after a browser was closed. About ten a minute indicate hanging API
    calls.
  diagnose: [proxy-log]
- kinds: [service.proxy_error]
  verdict: trouble
  diagnose: [proxy-log, space]
- kinds: [service.proxy_certificate]
  verdict: depends
  when: It is harmless while the node creates or joins a cluster. Otherwise, the web interface is unavailable.
  diagnose: [certificate, cluster-services]
  rules: [proxy-without-certificate]
- kinds: [cert.mismatch, cert.renew_failed]
  verdict: trouble
  diagnose: [certificate, cluster-services]
- kinds: [web.page_failed]
  verdict: depends
  when: A single error is harmless. If it repeats, nobody can open the web interface.
  diagnose: [proxy-log]
- kinds: [cert.tls_error, web.peer_unreachable]
  verdict: depends
  when: >-
    It is expected while the other node or server is restarting. Otherwise, it is unreachable or its certificate is not
    accepted.
  diagnose: [quorum, proxy-log]
- kinds: [service.firewall_status]
  verdict: depends
  when: >-
    An isolated message is harmless, for example while pve-cluster restarts. If it continues, changes to the firewall
    rules are delayed.
  diagnose: [firewall, cluster-services]
- kinds: [service.firewall_not_applied, service.firewall_logger_failed]
  verdict: trouble
  diagnose: [firewall]
- kinds: [service.certificate_loaded, service.firewall_reloaded]
  verdict: harmless
- kinds: [service.module_broken]
  verdict: trouble
  diagnose: [packages, versions]
  rules: [perl-modules-broken]
- kinds: [packages.failed, packages.refused]
  verdict: trouble
  diagnose: [packages, apt-log]
  rules: [broken-upgrade]
- kinds: [service.worker]
  where: {killed: {not: ""}}
  means: A Proxmox VE daemon terminated one of its worker processes.
  verdict: depends
  when: It is expected while the daemon stops or restarts.
  diagnose: [proxy-log]
- kinds:
    - auth.success
    - service.daemon_start
    - service.daemon_stop
    - service.daemon_signal
    - service.daemon_restart
    - service.worker
    - service.scheduler_shutdown
    - cert.renewed
    - web.change
    - web.page_served
  verdict: harmless
- kinds: [mail.undelivered]
  verdict: depends
  when: Guests are not affected. It is harmless only if you do not rely on mail for alerts about failed backups, disks and fencing.
  diagnose: [notifications]
- kinds: [packages.refresh_failed]
  verdict: depends
  when: Guests are not affected, but the node receives no updates from the failing repository. It is harmless if that repository is not needed.
  diagnose: [failed-tasks]
