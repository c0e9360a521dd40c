id: perl-modules-broken
class: service_failure
title: "{broken.fields.program}[[ on {node}]] could not load its Perl modules"
summary: "{broken.fields.program}[[ on {node}]] could not load its Perl modules[[ at {broken.start}]].[[ Compilation failed in {broken.fields.file}.]][[ Perl reported: {broken.fields.why}.]] Common causes are mismatched packages and manually edited files."
check: "Perl modules of Proxmox VE"
course: fault
headline:
  subject: "{broken.fields.program}[[ on {node}]]"
  says: "could not load its Perl modules"
  since: "has been unable to load its Perl modules"
  now: "cannot load its Perl modules"
  consequence: "It cannot start or reload until the module[[ {broken.fields.file}]] compiles."
  reason: "Perl modules[[ on {elsewhere}]] failed to compile"
  weight: 6
phrases:
  broken.fields.program: {"": "A Proxmox VE program"}
criticality: high
severity_reason: "a program that cannot load its modules cannot start or reload"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: broken, state: modules.broken, on: same}
look:
  - text: "See which packages are half installed or come from different releases"
    on: "{node}"
    command: "dpkg --audit; pveversion -v; apt-get -s install -f"
    expect: "Nothing from `dpkg --audit`, and nothing under `will be REMOVED`: the upgrade can be finished."
  - text: "See who owns the module that does not compile, and whether it was changed by hand"
    on: "{node}"
    command: "dpkg -S {broken.fields.file}; dpkg --verify"
hold:
  - text: "Do not reboot {node} before the modules are repaired: guests run on, but nothing could be started afterwards"
press:
  - text: "If packages are partly installed or come from different releases, finish the upgrade"
    follows_check: true
    on: "{node}"
    caution: "This restarts corosync and the HA services; an armed node without them for a minute is reset."
    command: "dpkg --configure -a && apt-get install -f && apt-get dist-upgrade"
why: |
  All daemons of Proxmox VE share these modules. Those that run have the old ones in memory and work on; whichever starts anew does not come up.
not_to_confuse:
  - "A storage plugin of another maker that does not load: only its storage is missing."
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
