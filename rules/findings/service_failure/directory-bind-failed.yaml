id: directory-bind-failed
class: service_failure
title: "Logins in the realm {refusal.fields.realm} failed"
summary: "The realm {refusal.fields.realm} could not bind to its directory server[[ at {refusal.start}]]: “{refusal.fields.reason}”.[[ A login in this realm succeeded at {back.start}.]]"
phrases:
  refusal.fields.code:
    "": "the bind to the directory server failed"
    52e: "the directory server rejected the credentials of the bind account"
    Invalid credentials: "the directory server rejected the credentials of the bind account"
check: {name: "Binds to LDAP servers", fallback: true}
course: outage
intermittent: true
headline:
  subject: "Logins in the realm {refusal.fields.realm}"
  says: "failed"
  since: "have been failing"
  now: "are failing"
  recovered: "worked again"
  because: "{refusal.fields.code}"
  mechanism: "An LDAP realm binds to its server before it checks a user's password, so correct passwords fail too."
  question: "Since when, and why, the bind failed. The log of the directory server shows both."
criticality: medium
severity_reason: "the users of that realm could not log in"
confidence: 0.9
per: cluster
merge: {within: 12h, on: any, by: [realm]}
find:
  - {as: refusal, event: auth.bind_failed}
  - {as: back, event: auth.success, where: {realm: "{refusal.fields.realm}"}, between: [refusal.end, refusal.end + 7d], pick: first, optional: true}
end: back.start
diagnose:
  - text: "Check on the directory server whether the bind account of the realm {refusal.fields.realm} is locked, has expired or has a new password"
    on: any node
    command: "grep -E '^ldap:|bind_dn' /etc/pve/domains.cfg"
    expect: "the bind account of each realm. Enter a new password under Datacenter > Permissions > Realms, as a pam or pve user."
    while: lasting
prevent:
  - text: "Update the realm {refusal.fields.realm} whenever its bind account changes"
why: |
  The web interface shows the same error for a wrong password and for a failed bind. Only the journal has the reason.
not_to_confuse:
  - "A user's wrong password, which is logged with the same error but without `ldap bind failed`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveum.html#pveum_authentication_realms
examples:
  - name: the password of the bind account has changed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@corp msg=ldap bind failed: Invalid credentials
        Mar 14 02:44:07 alpha pvedaemon[372]: <root@pam> successful auth for user 'ada@corp'
      beta: |
        Mar 14 02:20:07 beta pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.8 user=bob@corp msg=ldap bind failed: Invalid credentials
    expect: {fires: {count: 1}}
  - name: a user's wrong password
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@corp msg=Invalid credentials
        Mar 14 02:14:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@corp msg=80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 52e, v4563
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
