id: directory-server-unreachable
class: service_failure
title: "Logins through a directory server failed[[ on {node}]]"
summary: "pvedaemon[[ on {node}]] could not connect to the server of a realm[[ at {refusal.start}]]: “{refusal.fields.reason}”.[[ A login in the realm {back.fields.realm} succeeded at {back.start}.]]"
check: {name: "Connections to LDAP and Active Directory servers", fallback: true}
course: outage
intermittent: true
headline:
  subject: "Logins with directory accounts[[ on {node}]]"
  says: "failed"
  since: "have been failing"
  now: "are failing"
  recovered: "worked again"
  because: "the server of their realm could not be reached ({refusal.fields.reason})"
  mechanism: "Each login in an LDAP or Active Directory realm needs its server. The realms pam and pve do not."
  question: "Since when, and why, the server could not be reached."
criticality: medium
severity_reason: "the users of that realm could not log in"
confidence: 0.9
per: node
merge: 12h
find:
  - {as: refusal, event: auth.server_unreachable, on: same}
  # A login fails with the same words if pvedaemon cannot connect to pmxcfs.
  - as: configured
    absence: {state: [service.down, service.stopped, service.blocked], where: {unit: [pve-cluster, ""]}, on: same, between: [refusal.start - 1m, refusal.start + 1m]}
    coverage: best_effort
  - {as: back, event: auth.success, where: {realm: {not: [pam, pve, ""]}}, on: same, between: [refusal.end, refusal.end + 1d], pick: first, optional: true}
end: back.start
diagnose:
  - text: "Check that {node} can reach the directory servers, and that their service is running"
    on: "{node}"
    command: "grep -E '^(ldap|ad):|server[12]|port' /etc/pve/domains.cfg"
    expect: "the servers of each realm. Until they respond, log in with a pam or pve account."
    while: lasting
prevent:
  - text: "Give the realm a fallback server (`server2`), unless it has one"
why: |
  The web interface shows the same error for a wrong password and for a server that cannot be reached.
not_to_confuse:
  - "A wrong password, which the server itself refuses."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveum.html#pveum_authentication_realms
examples:
  - name: the server refuses connections
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@corp msg=Connection refused
        Mar 14 02:20:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@corp msg=Connection refused
        Mar 14 02:44:07 alpha pvedaemon[372]: <root@pam> successful auth for user 'ada@corp'
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: pve-cluster is down
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:10:05 alpha systemd[1]: pve-cluster.service: Main process exited, code=killed, status=11/SEGV
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=root@pam msg=Connection refused
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a wrong password
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@corp msg=Invalid credentials
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
