id: login-was-refused
class: service_failure
title: "{lock.fields.account} could not log in[[ to {node}]]"
summary: "{lock.fields.account} was refused at {lock.start} because {lock.fields.problem}. A login succeeded at {lock.end}."
phrases:
  lock.fields.problem:
    password_expired: "the password of the system account had expired"
    system_expired: "the system account had expired"
    locked: "pam_faillock had locked the account after several wrong passwords"
    disabled: "the account was disabled"
    expired: "the account had expired"
    second_factor: "too many wrong codes had locked the second factor"
check: {name: "Lockouts that have ended", fallback: true}
course: outage
headline:
  subject: "{lock.fields.account}"
  says: "could not log in[[ to {node}]]"
  since: "has been unable to log in[[ to {node}]]"
  now: "cannot log in[[ to {node}]]"
  recovered: "logged in again"
  because: "{lock.fields.problem}"
impact: {harm: none}
criticality: low
severity_reason: "the user has logged in since"
confidence: 0.95
per: node
find:
  - {as: lock, state: node.was_locked_out, on: same}
prevent:
  - text: "Keep a second administrator account, and test its login before you restrict {lock.fields.account}"
why: |
  The web interface shows the same error for every refused login. Only the journal has the reason.
not_to_confuse:
  - "A mistyped password, or an account that stays disabled intentionally."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveum.html
examples:
  - name: root is enabled again
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=root@pam msg=user 'root@pam' is disabled
        Mar 14 02:14:07 alpha pvedaemon[372]: <root@pam> successful auth for user 'root@pam'
    expect: {fires: {nodes: [alpha]}}
  - name: a mistyped password
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:192.0.2.9 user=root@pam msg=Authentication failure
        Mar 14 02:14:07 alpha pvedaemon[372]: <root@pam> successful auth for user 'root@pam'
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
