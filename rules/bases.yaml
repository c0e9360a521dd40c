# Base configurations for rule examples. An example selects one with `base: NAME`.
# A file in the example replaces the base file that has the same path.
- name: three-nodes
  files:
    alpha/etc/pve/corosync.conf: |
      totem {
        cluster_name: demo
        config_version: 3
        version: 2
      }
      nodelist {
        node {
          name: alpha
          nodeid: 1
          ring0_addr: 192.0.2.11
        }
        node {
          name: beta
          nodeid: 2
          ring0_addr: 192.0.2.12
        }
        node {
          name: gamma
          nodeid: 3
          ring0_addr: 192.0.2.13
        }
      }
      quorum {
        provider: corosync_votequorum
      }
    alpha/etc/pve/storage.cfg: |
      zfspool: local-zfs
        pool rpool/data
        content images,rootdir
      nfs: nas
        server 192.0.2.50
        export /pool
        content images,iso
      dir: local
        path /var/lib/vz
        content iso
- name: guest-on-zfs
  base: three-nodes
  files:
    alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
      cores: 2
      memory: 2048
      name: web
      scsi0: local-zfs:vm-100-disk-0,size=32G
- name: ha-guest-on-zfs
  base: guest-on-zfs
  files:
    alpha/etc/pve/replication.cfg: |
      # no jobs
    alpha/etc/pve/ha/resources.cfg: |
      vm: 100
        state started
- name: replicated-ha-guest
  base: ha-guest-on-zfs
  files:
    alpha/etc/pve/replication.cfg: |
      local: 100-0
        target beta
        source alpha
- name: recovered-onto-replica
  base: three-nodes
  files:
    beta/var/log/syslog: |
      Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
      Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
      Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
      Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
      Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
    alpha/etc/pve/ha/resources.cfg: |
      vm: 100
        state started
    alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
      name: web
      scsi0: local-zfs:vm-100-disk-0,size=32G
    alpha/etc/pve/replication.cfg: |
      local: 100-0
        target beta
        source alpha
- name: failed-on-replica
  base: recovered-onto-replica
  files:
    beta/var/log/syslog: |
      Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
      Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
      Mar 14 01:10:50 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
      Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
      Mar 14 01:12:00 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
      Mar 14 01:12:09 beta pve-ha-lrm[2300]: unable to start service vm:100
      Mar 14 01:12:40 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'
- name: lost-node
  base: three-nodes
  files:
    beta/var/log/syslog: |
      Mar 14 02:00:00 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
      Mar 14 02:00:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
      Mar 14 02:10:00 beta corosync[1532]:   [TOTEM ] A new membership (2.30) was formed. Members left: 1
      Mar 14 02:10:00 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
      Mar 14 02:10:00 beta corosync[1532]:   [QUORUM] Members[2]: 2 3
      Mar 14 03:17:01 beta CRON[2201]: (root) CMD (true)
    alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
      memory: 2048
      onboot: 1
      scsi0: nas:100/vm-100-disk-0.qcow2,size=32G
- name: guest-on-nas
  base: three-nodes
  files:
    alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
      cores: 2
      memory: 2048
      name: web
      scsi0: nas:100/vm-100-disk-0.qcow2,size=32G
- name: ha-guest-on-nas
  base: guest-on-nas
  files:
    alpha/etc/pve/ha/resources.cfg: |
      vm: 100
        state started
- name: corosync-of-three-nodes
  files:
    alpha/etc/corosync/corosync.conf: |
      totem {
        cluster_name: demo
        config_version: 3
        version: 2
      }
      nodelist {
        node {
          name: alpha
          nodeid: 1
          ring0_addr: 192.0.2.11
        }
        node {
          name: beta
          nodeid: 2
          ring0_addr: 192.0.2.12
        }
        node {
          name: gamma
          nodeid: 3
          ring0_addr: 192.0.2.13
        }
      }
      quorum {
        provider: corosync_votequorum
      }
- name: two-nodes
  files:
    alpha/etc/pve/corosync.conf: |
      totem {
        cluster_name: demo
        config_version: 3
        version: 2
      }
      nodelist {
        node {
          name: alpha
          nodeid: 1
          quorum_votes: 1
          ring0_addr: 192.0.2.11
        }
        node {
          name: beta
          nodeid: 2
          quorum_votes: 1
          ring0_addr: 192.0.2.12
        }
      }
      quorum {
        provider: corosync_votequorum
      }
