id: services-blocked
class: service_failure
title: "A requirement of {part.fields.unit}[[ on {node}]] is unmet"
summary: "{part.fields.function}[[ on {node}]] is unavailable because {part.fields.problem}.[[ The package needs {part.fields.lacks}.]][[ The apt hook {part.fields.hook} edits this file.]][[ The cycle consists of {part.fields.cycle}.]]"
phrases:
  part.fields.function:
    web_interface: The web interface
    ssh_access: SSH access
    guest_autostart: Guest autostart
    status_updates: The status of guests and storages
    scheduled_jobs: The scheduler of backups and replication
  part.fields.problem:
    package_unfinished: "package {part.fields.package}[[ {part.fields.new}]] is only partly installed"
    package_removed: "package {part.fields.package} was removed"
    file_modified: "an edit broke {part.fields.name} of package {part.fields.package}"
    file_missing: "{part.fields.name} of package {part.fields.package} is missing or empty"
    masked: "{part.fields.unit} is masked"
    disabled: "{part.fields.unit} is disabled"
    stopped: "{part.fields.unit} was stopped"
    skipped: "systemd did not start {part.fields.unit}"
    cycle: "an ordering cycle[[ through {part.fields.culprit}]] kept {part.fields.unit} from starting"
    waiting: "{part.fields.unit} is waiting for {part.fields.culprit}"
    required: "{part.fields.unit} requires {part.fields.culprit}, which failed"
    port: "{part.fields.actual} is using port {part.fields.port} of {part.fields.unit}"
    certificate: "the certificate {part.fields.name} is {part.fields.actual}"
    key: "the key of {part.fields.name} is {part.fields.actual}"
    listen: "LISTEN_IP in {part.fields.file} is {part.fields.expected}, which no interface has"
    no_directory: "the log directory {part.fields.file} is missing"
    not_writable: "pveproxy (user www-data) cannot write to {part.fields.file}"
    not_searchable: "pveproxy (user www-data) cannot enter {part.fields.file}, which has mode {part.fields.actual}"
    response: "pveproxy responds with {part.fields.actual}"
    workers: "the workers of pveproxy keep exiting[[ after an edit of {part.fields.file}]]"
    edit: "{part.fields.unit} has failed to start since {part.fields.file} was edited"
    sshd_config: "line {part.fields.number} of {part.fields.file} is invalid"
    host_keys: "the host keys in {part.fields.file} are {part.fields.actual}"
    boot_mount: "the boot stopped in emergency mode when {part.fields.expected} from /etc/fstab failed to mount"
    home: "sshd refuses keys while other users can write to {part.fields.file}"
    shell: "the login shell of root, {part.fields.file}, does not exist"
check: "Units, packages, ports and certificates of the Proxmox VE services"
course: fault
kind: state
headline:
  subject: "{part.fields.function}[[ on {node}]]"
  says: "became unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  because: "{part.fields.problem}"
  consequence: "[[The apt hook {part.fields.hook} edits it.]][[ {guests} did not start.]]"
  reason: "{part.fields.problem}[[ on {elsewhere}]]"
  weight: 20
impact: {effect: down, text: "Not started at boot", interrupts: cluster, harm: none}
criticality: high
severity_reason: "the node cannot be managed, or does not start its guests"
criticality_when:
  - {to: medium, because: "the web interface and the guests do not need this service", when: {state: node.services_blocked, where: {needs: "{part.fields.needs}", function: [status_updates, scheduled_jobs, ssh_access]}, on: same}}
confidence: 0.95
per: node
guests: "{part.fields.sids}"
find:
  - {as: part, state: node.services_blocked, on: same}
diagnose:
  - text: "Check the status and the journal of {part.fields.unit}"
    on: "{node}"
    command: "systemctl status {part.fields.unit} --no-pager"
why: |
  The Proxmox VE services depend on each other and share their packages, so one broken part can stop several of them.
  Guests that are already running are not affected.
not_to_confuse:
  - "HA services that were disabled on a node without HA."
  - "An edited file of the web interface that still works."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: the proxy is masked
    base: masked-proxy
    expect: {fires: {nodes: [alpha]}}
  - name: an unused HA service is disabled
    files:
      alpha/systemctl-status.txt: |
        * pve-ha-lrm.service - PVE Local HA Resource Manager Daemon
             Loaded: loaded (/lib/systemd/system/pve-ha-lrm.service; disabled; preset: enabled)
             Active: inactive (dead)
    expect: {fires: false}
  - name: no status output
    base: three-nodes
    expect: {could_not_check: true}
