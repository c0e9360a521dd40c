id: blocked-ssh
rules: [services-blocked]
when: part.fields.problem=sshd_config|host_keys|shell|home
answers: [base-service-failed, daemon-start-limit, unit-in-bad-state]
subject: "{part.fields.needs}"
stage: services
goal: Restore SSH access[[ to {node}]].
cautions:
  - text: The console needs this shell too. Without an open session, boot with `init=/bin/bash`.
    when: part.fields.problem=shell
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only an invalid line in sshd_config was tested.
  stopped_when: the line had been corrected
steps:
  - role: check
    when: part.fields.problem=sshd_config
    text: Check that sshd still rejects line {part.fields.number} of {part.fields.file}.
    on: "{node}"
    command: sshd -t
    expect: an error that names that line.
    otherwise: Skip to {next_step}, because the edit would disable a valid line.
    skip_past: edit-line
  - role: change
    name: edit-line
    when: part.fields.problem=sshd_config
    text: Correct line {part.fields.number} of {part.fields.file} from the console, or comment it out as shown here unless it restricts access.
    on: "{node}"
    command: sed -i.bak {part.fields.number}s/^/#/ {part.fields.file}
  - role: change
    when: part.fields.actual=unprotected
    text: Make the host keys private again.
    on: "{node}"
    command: chmod 600 /etc/ssh/ssh_host_*_key
  - role: change
    when: part.fields.actual=missing
    text: Generate the missing host keys, and publish them to the cluster.
    on: "{node}"
    command: ssh-keygen -A && pvecm updatecerts
  - role: check
    when: part.fields.problem=shell
    text: Check that the shell of root is still unusable.
    on: "{node}"
    command: grep ^root /etc/passwd; ls -lL {part.fields.file}
    expect: the line ends with {part.fields.file}, which is missing or is no shell.
    otherwise: Skip to {next_step}.
    skip_past: set-shell
  - role: change
    name: set-shell
    when: part.fields.problem=shell
    text: Give root the default shell.
    on: "{node}"
    command: usermod --shell /bin/bash root
  - role: change
    when: part.fields.problem=home
    text: Restrict {part.fields.file} to root.
    on: "{node}"
    command: chown root:root {part.fields.file} && chmod 700 {part.fields.file}
  - {include: start-unblocked-units}
  - role: verify
    text: Log in through SSH from your workstation.
    expect: the login succeeds.
examples:
  - name: the shell of root was removed
    files:
      alpha/commands/login-faults.txt: |
        ### [alpha] query login_faults ###
        # began 2026-03-14T02:20:00+0000, limit 10 s
        part=shell	path=/bin/zsh
        # ended 2026-03-14T02:20:00+0000, ok, exit 0
    expect: {commands: [usermod --shell /bin/bash root]}
