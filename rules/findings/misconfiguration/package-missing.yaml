id: package-missing
class: misconfiguration
title: "Required packages[[ on {node}]] are not correctly installed"
summary: "`pveversion -v`[[ on {node}]] shows {lack.fields.packages} as not correctly installed."
check: "Required packages in pveversion"
course: fault
kind: state
headline:
  subject: "Required packages[[ on {node}]]"
  says: "were not correctly installed"
  since: "have not been correctly installed"
  now: "are not correctly installed"
  consequence: "Proxmox VE services may not start after the next reboot."
  detail: "{lack.fields.packages}"
criticality: medium
severity_reason: "Proxmox VE needs these packages to work"
confidence: 0.95
per: node
find:
  - {as: lack, state: packages.broken, where: {how: missing}, on: same}
diagnose:
  - text: "Check the state of these packages and whether they were removed"
    on: "{node}"
    command: "dpkg --audit; grep -B3 -A3 -E 'Remove|Purge' /var/log/apt/history.log | tail -n 40"
  - text: "Simulate the completion of the installation"
    on: "{node}"
    command: "apt-get -s install -f"
    expect: "no package is listed under `will be REMOVED`. The command is then safe to run without `-s`."
avoid:
  - text: "Do not reboot {node} before these packages are installed correctly"
fix:
  - text: "Migrate the guests off {node}, then complete the interrupted installation"
    aim: prevent
    on: "{node}"
    caution: "This can restart corosync and the HA services. A node with an armed watchdog resets if they are down for 60 seconds."
    command: "dpkg --configure -a && apt-get install -f"
    while: lasting
why: |
  A wrong repository or `apt autoremove` can remove parts of Proxmox VE. Running services usually keep working until
  their next start.
not_to_confuse:
  - "Optional packages that are shown as `not correctly installed` because they were never installed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#system_software_updates
examples:
  - name: the cluster file system's package is half there
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        pve-cluster: not correctly installed
        qemu-server: 8.2.1
    expect: {fires: {nodes: [alpha]}}
  - name: a package that nobody needs
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        ceph-fuse: not correctly installed
        pve-cluster: 8.0.6
        qemu-server: 8.2.1
    expect: {fires: false}
  - name: no list of versions
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
