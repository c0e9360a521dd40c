id: orphan-volume
class: misconfiguration
title: "{lost.fields.target} has an orphaned copy of a disk of {lost.fields.guest}"
summary: "{lost.fields.target} has the volume {lost.fields.volume}, which is named like {lost.fields.disk} of the guest on {lost.fields.source}. No replication job updates it."
check: "Orphaned ZFS volumes of guests without HA"
component: zfs
course: fault
kind: state
impact: {effect: unknown, text: "Orphaned disk copy"}
criticality: low
severity_reason: "HA does not manage the guest, so it is not started from this copy automatically"
confidence: 0.9
per: node
merge: 0s
find:
  - {as: lost, state: volume.orphan, where: {ha: "no"}, on: same}
guests: "{lost.fields.guest}"
diagnose:
  - text: "Check the age of the volume on {lost.fields.target} and whether it has been written to"
    on: "{lost.fields.target}"
    command: "zfs list -o name,used,written,creation {lost.fields.volume}"
avoid: []
fix: []
prevent:
  - text: "If the volume is not needed, rename it on {lost.fields.target} with the prefix `old-`, and destroy it a few weeks later"
    follows_check: true
    caution: "Do this only on {lost.fields.target}, where the guest is not running."
why: |
  A volume left behind by a migration, a removed job or a restore can block the next migration or initial replication.
  If the guest is ever moved or recovered to that node, it starts with the outdated data.
not_to_confuse:
  - "Copies that pve-zsync or another tool maintains."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: no job keeps the copy
    base: guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        # no jobs
      alpha/etc/pve/ha/resources.cfg: |
        ct: 7
          state ignored
      beta/zfs-list.txt: |
        NAME                       USED  AVAIL     REFER  MOUNTPOINT
        rpool/data/vm-100-disk-0  8.12G   120G     8.01G  -
    expect: {fires: {nodes: [beta], criticality: low}}
  - name: a job keeps it
    base: replicated-ha-guest
    files:
      alpha/etc/pve/ha/resources.cfg: |
        ct: 7
          state ignored
      beta/zfs-list.txt: |
        NAME                       USED  AVAIL     REFER  MOUNTPOINT
        rpool/data/vm-100-disk-0  8.12G   120G     8.01G  -
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
