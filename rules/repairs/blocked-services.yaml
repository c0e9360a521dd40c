id: blocked-services
rules: [services-blocked]
unless: part.fields.problem=stopped|package_unfinished|package_removed|file_modified|file_missing|sshd_config|host_keys|shell|home|boot_mount
answers: [base-service-failed, daemon-reports-error, daemon-crashed, daemon-start-limit, unit-in-bad-state, ordering-cycle, pmxcfs-not-running, proxy-without-certificate, proxy-without-access-log, guest-not-running]
subject: "{part.fields.needs}"
stage: quorum
goal: Correct the error that {part.fields.unit} logs[[ on {node}]], and then restart it.
goal_when:
  - text: "Unmask and start {part.fields.unit}[[ on {node}]], unless it was stopped for work that is still in progress."
    when: part.fields.problem=masked
  - text: "Enable and start {part.fields.unit}[[ on {node}]], unless it was stopped for work that is still in progress."
    when: part.fields.problem=disabled
  - text: "Remove {part.fields.other} from line {part.fields.number} of {part.fields.file}[[ on {node}]], and then start {part.fields.unit}."
    when: part.fields.new_line
  - text: "Remove any ordering cycle of the units[[ on {node}]], and then start {part.fields.unit}."
    when: part.fields.problem=cycle|skipped
  - text: "Fix the error of {part.fields.culprit}[[ on {node}]], and then start {part.fields.unit}."
    when: part.fields.problem=required
  - text: "Check why {part.fields.culprit} does not finish its start[[ on {node}]], because {part.fields.unit} waits for it."
    when: part.fields.problem=waiting
  - text: "Move {part.fields.actual} off port {part.fields.port}[[ on {node}]], and then start {part.fields.unit}."
    when: part.fields.problem=port
  - text: "Replace the certificate {part.fields.name} and its key[[ on {node}]], and then restart pveproxy."
    when: part.fields.problem=certificate|key
  - text: "Correct {part.fields.file}[[ on {node}]], and then restart {part.fields.unit}."
    when: part.fields.problem=edit|workers
  - text: "Correct LISTEN_IP in {part.fields.file}[[ on {node}]], and then restart pveproxy."
    when: part.fields.problem=listen
  - text: "Create {part.fields.file} for the user www-data[[ on {node}]], and then restart pveproxy."
    when: part.fields.problem=no_directory
  - text: "Give the user www-data write access to {part.fields.file}[[ on {node}]], and then restart pveproxy."
    when: part.fields.problem=not_writable
  - text: "Let all users enter {part.fields.file}[[ on {node}]], and then restart pveproxy."
    when: part.fields.problem=not_searchable
cautions:
  - text: Use the console if SSH refuses your key, because the authorized keys are in /etc/pve.
    when: part.fields.unit=pve-cluster
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a masked pve-cluster and an unusable custom key were tested.
  stopped_when: the key had been replaced, and when a replica had writes of its own
steps:
  - role: change
    when: part.fields.problem=masked|disabled
    text: Enable {part.fields.unit}, unless it was turned off for work that is still in progress.
    on: "{node}"
    command: systemctl unmask {part.fields.unit} && systemctl enable {part.fields.unit}
  - role: check
    when: part.fields.new_line
    text: Check that line {part.fields.number} of {part.fields.file} is unchanged.
    on: "{node}"
    command: sed -n {part.fields.number}p {part.fields.file}
    expect: the line has `{part.fields.other}`.
    otherwise: Skip to {next_step}, because the edit would overwrite another line.
    skip_past: edit-line
  - role: change
    name: edit-line
    when: part.fields.new_line
    text: Remove {part.fields.other} from line {part.fields.number} of {part.fields.file}, which then reads `{part.fields.new_line}`.
    on: "{node}"
    command: ["sed -i.bak {part.fields.number}c{part.fields.new_line} {part.fields.file}", systemctl daemon-reload]
  - role: check
    when: part.fields.problem=cycle|skipped
    unless: part.fields.new_line
    text: Check for an ordering cycle, which makes systemd skip a unit at every boot.
    on: "{node}"
    command: systemd-analyze verify --man=no multi-user.target
    expect: no cycle is reported.
    otherwise: Remove the `After=` or `Before=` entry of your own unit in that cycle, and run `systemctl daemon-reload`. Then repeat this check.
  - role: change
    when: part.fields.problem=required
    unless: part.fields.new_line
    text: Fix the error that `systemctl status {part.fields.culprit}` shows, and start that unit.
    on: "{node}"
  - role: check
    when: part.fields.problem=waiting
    text: Check what {part.fields.culprit} is doing.
    on: "{node}"
    command: systemctl status {part.fields.culprit} --no-pager
    expect: it is still `activating`, and is waiting for something that no guest needs.
    otherwise: Stop. Let a disk check or pool import finish, or restore what the unit is waiting for.
  - role: change
    when: part.fields.problem=waiting
    text: Cancel the start of {part.fields.culprit} from the console, so that the boot continues. Fix or disable it before the next boot.
    on: "{node}"
    command: systemctl stop {part.fields.culprit}
  - role: change
    when: part.fields.problem=port
    text: Move {part.fields.actual} to another port, or stop and disable it. `ss -tlnpe sport = {part.fields.port}` shows its PID and its unit.
    on: "{node}"

  - role: check
    when: part.fields.name=pveproxy-ssl.pem
    text: Check that the custom certificate and its key are still unusable.
    on: "{node}"
    command: "openssl x509 -noout -pubkey -in /etc/pve/local/pveproxy-ssl.pem && openssl pkey -pubout -in /etc/pve/local/pveproxy-ssl.key"
    expect: an error, a prompt for a passphrase, or two different public keys.
    otherwise: Skip to {next_step}, because the pair has been replaced since the collection.
    skip_past: move-certificate
  - role: change
    name: move-certificate
    when: part.fields.name=pveproxy-ssl.pem
    text: Move the custom certificate aside. The node uses its self-signed one until you upload a valid pair.
    on: "{node}"
    command: mv --backup=numbered /etc/pve/local/pveproxy-ssl.pem /etc/pve/local/pveproxy-ssl.key /root/
  - role: change
    when: [part.fields.name=pve-ssl.pem, part.fields.problem=key]
    unless: part.fields.actual=missing
    text: Move the unusable key aside.
    on: "{node}"
    command: mv --backup=numbered /etc/pve/local/pve-ssl.key /root/
  - role: change
    when: part.fields.name=pve-ssl.pem
    text: Generate a new certificate for the node.
    on: "{node}"
    command: pvecm updatecerts --force
  - role: change
    when: [part.fields.problem=edit|workers, part.fields.file]
    text: Correct {part.fields.file}, or move it aside as shown here, so that the defaults apply. That also lifts any access restrictions in it.
    on: "{node}"
    command: ["mv --backup=numbered {part.fields.file} /root/", "systemctl daemon-reload"]
  - role: change
    when: part.fields.problem=listen
    text: Comment out LISTEN_IP, so that pveproxy listens on all addresses. To limit that, set a current address instead.
    on: "{node}"
    command: sed -i.bak '/^LISTEN_IP/s/^/#/' {part.fields.file}
  - role: change
    when: part.fields.problem=no_directory
    text: Create the directory. If /var/log is in RAM, also add it to /etc/tmpfiles.d.
    on: "{node}"
    command: install -d -o www-data -g www-data -m 700 {part.fields.file}
  - role: change
    when: part.fields.problem=not_writable
    text: Return {part.fields.file} to www-data.
    on: "{node}"
    command: chown -R www-data:www-data {part.fields.file} && chmod -R u+rwX {part.fields.file}
  - role: change
    when: part.fields.problem=not_searchable
    text: Let all users enter {part.fields.file} again.
    on: "{node}"
    command: chmod go+rx {part.fields.file}
  - role: check
    when: part.fields.problem=response|workers
    unless: part.fields.file
    text: Check the errors of pveproxy.
    on: "{node}"
    command: journalctl -u pveproxy -n 30 --no-pager
    expect: no error that names a file or a setting.
    otherwise: The TLS settings are in /etc/default/pveproxy. Correct the error, and then continue.
  - role: change
    when: part.fields.problem=certificate|key|listen|no_directory|not_writable|not_searchable|response|workers
    unless: part.fields.startable
    text: Restart pveproxy.
    on: "{node}"
    command: systemctl restart pveproxy

  - {include: start-unblocked-units}
  - role: verify
    when: part.fields.problem=certificate|key|listen|no_directory|not_writable|not_searchable|response|workers
    text: Verify that the web interface accepts connections.
    on: "{node}"
    command: curl -sSfk -m 20 -o /dev/null https://localhost:8006/
    expect: no error.
examples:
  - name: the proxy is masked
    base: masked-proxy
    expect: {commands: [unmask pveproxy, start pveproxy, is-active]}
