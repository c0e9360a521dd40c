id: damaged-replica
title: A replica has permanent errors
rules: replica-damaged
sentences:
  - text: "ZFS could not repair data in {damage.fields.dataset}[[ on {damage.node}]], which is only a replica. The guest uses its own disk on {damage.fields.source}."
    link: could not repair
    covers: [pool-found-errors]
  - role: effect
    text: "Replication sends only changed blocks, so it does not replace the damaged ones. A failover or migration would start the guest with them."
examples:
  - name: the target lists the disk
    base: replicated-ha-guest
    files:
      beta/zpool-status.txt: |
        errors: Permanent errors have been detected in the following files:

                rpool/data/vm-100-disk-0:<0x1>
    expect: {says: [only a replica, own disk on alpha], never: lost data}
