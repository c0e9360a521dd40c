# Login messages from the SSH server. Nodes authenticate to each other with keys, so a password login indicates a person.
- id: sshd-password-login
  kind: ssh_password_login
  says: A user logged in over SSH with a password.
  program: [sshd, sshd-session]
  match: '^Accepted (?:password|keyboard-interactive/pam) for (?P<user>\S+) from (?P<address>\S+) port \d+'
  storm: true
  versions: all
  source: 'openssh/openssh-portable:auth.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha sshd[20417]: Accepted password for root from 192.0.2.80 port 51514 ssh2'
      fields:
        user: 'root'
        address: '192.0.2.80'
  not:
    - 'Mar  4 02:14:31 alpha sshd[20417]: Accepted publickey for root from 192.0.2.12 port 40022 ssh2: RSA SHA256:abc'
    - 'Mar  4 02:14:31 alpha sshd[20417]: Failed password for root from 192.0.2.80 port 51514 ssh2'

- id: sshd-root-refused
  kind: ssh_root_refused
  says: The login policy of sshd refused root.
  program: [sshd, sshd-session]
  match: '^ROOT LOGIN REFUSED FROM (?P<address>\S+) port \d+$'
  storm: true
  versions: all
  source: 'openssh/openssh-portable:auth.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha sshd-session[20417]: ROOT LOGIN REFUSED FROM 192.0.2.12 port 35680'
      fields: {address: '192.0.2.12'}
  not:
    - 'Mar  4 02:14:31 alpha sshd[20417]: Failed password for root from 192.0.2.80 port 51514 ssh2'

- id: sshd-root-not-allowed
  kind: ssh_root_refused
  says: The login policy of sshd refused root.
  program: [sshd, sshd-session]
  match: '^User root from (?P<address>\S+) not allowed because .{0,30}listed in (?P<option>(?:Allow|Deny)(?:Users|Groups))$'
  storm: true
  versions: all
  source: 'openssh/openssh-portable:auth.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha sshd[20417]: User root from 192.0.2.12 not allowed because not listed in AllowUsers'
      fields: {address: '192.0.2.12', option: AllowUsers}
    - line: "Mar  4 02:14:31 alpha sshd[20417]: User root from 192.0.2.12 not allowed because none of user's groups are listed in AllowGroups"
      fields: {address: '192.0.2.12', option: AllowGroups}
  not:
    - 'Mar  4 02:14:31 alpha sshd[20417]: User backup from 192.0.2.80 not allowed because listed in DenyUsers'

- id: sshd-root-password-expired
  kind: ssh_root_expired
  says: The password or the account of root has expired, so sshd runs no command, even after a login with a key.
  program: [sshd, sshd-session]
  match: '^pam_unix\(sshd:account\): (?:expired (?P<what>password) for user root |account root has expired)'
  storm: true
  versions: all
  source: 'linux-pam/linux-pam:modules/pam_unix/pam_unix_acct.c'
  severity: debug
  samples:
    - line: 'Mar  4 02:14:31 alpha sshd-session[1408]: pam_unix(sshd:account): expired password for user root (password aged)'
      fields: {what: password}
    - line: 'Mar  4 02:14:31 alpha sshd[1408]: pam_unix(sshd:account): account root has expired (account expired)'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha sshd[1408]: pam_unix(sshd:account): expired password for user rootless (password aged)'
