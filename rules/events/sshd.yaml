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
