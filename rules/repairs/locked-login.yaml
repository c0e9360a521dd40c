id: locked-login
rules: [login-locked]
subject: "{lock.fields.needs}"
stage: services
goal: Restore the login[[ of {lock.fields.account}]], unless it was blocked intentionally. Use an SSH key or the console.
cautions:
  - text: The console refuses this account too. Without an SSH key or another administrator, boot a rescue system.
    when: lock.fields.problem=password_locked|system_expired|pam_module
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a disabled account and an empty ticket key were tested.
  stopped_when: the key had been replaced
steps:
  - role: check
    when: lock.fields.problem=refused
    text: Check the reason for the refusals.
    on: "{node}"
    command: journalctl -u pvedaemon -g 'authentication failure' -n 5 --no-pager
    expect: "`Authentication failure`, which means a wrong password."
    otherwise: Stop, and fix what the message names.
  - role: check
    when: lock.fields.problem=pam_edit
    text: Check that a second root shell is open on {node}, because a mistake in a PAM file can block every login.
    expect: the shell stays open until a new login has succeeded.
    otherwise: Open one, and repeat this check.
  - role: change
    when: lock.fields.problem=pam_edit
    text: Undo the last edit of {lock.fields.file}. For a `common-` file, `pam-auth-update --force` restores the default.
    on: "{node}"
  - role: change
    when: lock.fields.problem=locked
    text: Reset the count of failed logins. If the console refuses you too, wait for the lock to expire (10 minutes by default).
    on: "{node}"
    command: faillock --user {lock.fields.login} --reset
  - role: change
    when: lock.fields.problem=password_locked|password_expired|refused
    text: Set a new password.
    on: "{node}"
    command: passwd {lock.fields.login}
  - role: change
    when: lock.fields.problem=system_expired
    text: Remove the expiry date of the system account.
    on: "{node}"
    command: chage --expiredate -1 {lock.fields.login}
  - role: change
    when: lock.fields.problem=disabled
    text: Enable the account.
    on: "{node}"
    command: pveum user modify {lock.fields.account} --enable 1
  - role: change
    when: lock.fields.problem=expired
    text: Remove the expiry date of the account.
    on: "{node}"
    command: pveum user modify {lock.fields.account} --expire 0
  - role: change
    when: lock.fields.problem=second_factor
    text: Unlock the second factor. If somebody else entered the codes, they have the password, so change that first.
    on: "{node}"
    command: pveum user tfa unlock {lock.fields.account}
  - role: check
    when: lock.fields.problem=clock
    text: Check that {node} runs no HA guests, because a step of the clock can then reset it.
    on: "{node}"
    command: ha-manager status
    expect: no service is listed on {node}.
    otherwise: Migrate those guests to another node, and repeat this check.
  - role: change
    when: lock.fields.problem=clock
    text: Correct the clock with `chronyc makestep`.
    on: "{node}"
  - role: change
    when: lock.fields.problem=pam_module
    text: Install {lock.fields.expected}, or remove line {lock.fields.number} of {lock.fields.file} and adjust any `success=` jump over it. Keep this session open, and check that a wrong password is still refused.
    on: "{node}"
  - role: check
    when: lock.fields.problem=ticket_key
    text: Check that a key is still unusable.
    on: "{node}"
    command: openssl pkey -pubout -in /etc/pve/priv/authkey.key | cmp - /etc/pve/authkey.pub && openssl pkey -noout -in /etc/pve/pve-www.key
    expect: an error or a difference.
    otherwise: Stop, because new keys would needlessly log out all users.
  - role: change
    when: lock.fields.problem=ticket_key
    text: Replace the keys that sign tickets. All users of the cluster must then log in again.
    on: "{node}"
    command: ["mv --backup=numbered /etc/pve/authkey.pub /etc/pve/priv/authkey.key /etc/pve/pve-www.key /root/", "pvecm updatecerts", "systemctl restart pvedaemon pveproxy"]
  - role: change
    when: [lock.fields.problem=ticket_key, returning_node]
    text: Restart the API services of the other nodes too, because their workers have cached the old key.
    on: every other node
    command: systemctl restart pvedaemon pveproxy
  - role: verify
    text: Log in to the web interface[[ as {lock.fields.account}]].
    expect: the login succeeds.
examples:
  - name: root was disabled
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[372]: authentication failure; rhost=::ffff:10.0.0.9 user=root@pam msg=user 'root@pam' is disabled
    expect: {commands: [pveum user modify root@pam --enable 1]}
