id: replication-cause
cautions:
  - Do not rely on the replica for a failover until its job has succeeded.
steps:
  - role: check
    when: [source, needs_log]
    text: Save and read the log of the last run before the next run overwrites it.
    on: "{source}"
    command: cp --backup=numbered /var/log/pve/replicate/{job} /root/ && tail -n 30 /var/log/pve/replicate/{job}
    expect: the log ends with an error, and the lines above it show the cause that you must remove first.
    otherwise: If the last run succeeded and is recent, stop, because no repair is needed. If it is old, start pvescheduler if that is not running, and continue.
  - role: change
    text: "{fix}.[[ The related command is `{look}`.]][[ {warning}]]"
    each: fixes
  - {include: correct-transfer, each: corrections}
  - role: check
    when: [cause=ssh_key, target]
    text: Check that pve-cluster is running, because the SSH keys are stored in /etc/pve.
    on: "{target}"
    command: systemctl is-active pve-cluster
    expect: "`active`."
    otherwise: Stop, and collect again on the console of {target}.
  - role: change
    when: [cause=ssh_key, target]
    text: If {target} was reinstalled or its SSH keys were changed intentionally, publish its keys to the cluster.
    on: "{target}"
    command: pvecm updatecerts
  - role: change
    when: cause=ssh_key
    unless: target
    text: If the replication target was reinstalled or its SSH keys were changed intentionally, publish its keys to the cluster.
    on: the target
    command: pvecm updatecerts
  - role: change
    when: cause=target_full
    text: >-
      Free up space in the full pool, usually on the target[[ {target}]]. Do not delete `__replicate_` snapshots or
      volumes of guests on other nodes, which can be the only copy of newer data.
    on: both nodes
    command: zfs list -o space -s used
