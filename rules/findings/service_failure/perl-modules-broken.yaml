id: perl-modules-broken
class: service_failure
title: "{broken.fields.program}[[ on {node}]] could not load its Perl modules"
summary: "{broken.fields.program}[[ on {node}]] could not load its Perl modules[[ at {broken.start}]].[[ Perl reported the error while it was loading {broken.fields.file}. The fault may be in a module that this file uses.]][[ Perl reported: {broken.fields.why}.]] Common causes are mismatched packages and manually edited files."
check: "Load errors of Proxmox VE Perl modules"
impact: {interrupts: cluster}
course: fault
headline:
  subject: "{broken.fields.program}[[ on {node}]]"
  says: "could not load its Perl modules"
  since: "has been unable to load its Perl modules"
  now: "cannot load its Perl modules"
  recovered: "started again"
  because: "[[{broken.fields.defect}]]"
  consequence: "[[{down.fields.unit} as a result.]]"
  lead: "[[After its reload failed at {broken.start}, {later.fields.unit} ran with its old modules until it was restarted at {later.start}.]]"
  reason: "Perl modules[[ on {elsewhere}]] failed to compile"
  weight: 6
phrases:
  broken.fields.defect: {missing: "{broken.fields.module} was missing", syntax: "{broken.fields.module} had a syntax error"}
  down.fields.unit: {pveproxy: "The web interface went down", pvedaemon: "Logins and tasks in the web interface stopped working"}
  broken.fields.program: {"": "A Proxmox VE program"}
criticality: high
severity_reason: "a program that cannot load its modules cannot start or reload"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: broken, state: modules.broken, on: same}
  - {as: down, state: service.down, where: {unit: [pveproxy, pvedaemon]}, on: same, between: [broken.start, broken.end], pick: first, optional: true}
  - as: later
    all:
      - {state: service.down, where: {unit: "{broken.fields.program}"}, on: same, between: [broken.start, broken.end]}
      - {absence: {state: service.down, where: {unit: "{broken.fields.program}"}, on: same, between: [broken.start, broken.start + 90s]}}
    optional: true
diagnose:
  - text: "Check for packages that are partly installed or come from different releases"
    on: "{node}"
    command: "dpkg --audit; pveversion -v; apt-get -s install -f"
    expect: "`dpkg --audit` prints nothing, and no package is listed under `will be REMOVED`. The upgrade can then be completed."
  - text: "Check which package owns the failing module and whether the file was modified"
    on: "{node}"
    command: "dpkg -S {broken.fields.file}; dpkg --verify"
avoid:
  - text: "Do not reboot {node} before the modules are repaired, because guests may not start afterward"
fix:
  - text: "If packages are partly installed or come from different releases, finish the upgrade"
    aim: restore
    follows_check: true
    on: "{node}"
    caution: "This can restart corosync and the HA services. A node with an armed watchdog resets if they are down for 60 seconds."
    command: "dpkg --configure -a && apt-get install -f && apt-get dist-upgrade"
    while: lasting
why: |
  Broken Perl modules do not normally affect guests that are already running.
  The Proxmox VE services share their Perl modules. Running services keep the old modules in memory, but a service that
  needs a broken module fails at its next start.
not_to_confuse:
  - "A third-party storage plugin that does not load, which affects only its own storage."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#system_software_updates
examples:
  - name: the proxy does not come up after an upgrade
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[20417]: Can't locate PVE/RRDEnv.pm in @INC (you may need to install the PVE::RRDEnv module) at /usr/share/perl5/PVE/API2/Nodes.pm line 41.
        Mar 14 02:13:07 alpha pveproxy[20417]: BEGIN failed--compilation aborted at /usr/share/perl5/PVE/API2/Nodes.pm line 41.
        Mar 14 02:13:07 alpha systemd[1]: pveproxy.service: Control process exited, code=exited, status=255/EXCEPTION
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: a warning that names a line of a module
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: Use of uninitialized value $cpu in division at /usr/share/perl5/PVE/API2/Nodes.pm line 41.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
