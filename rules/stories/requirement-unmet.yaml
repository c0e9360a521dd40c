id: requirement-unmet
title: Something that a guest, storage or job needs is missing or does not fit
rules: requirement-unmet
hedges: true
sentences:
  - role: trigger
    text:
      - {text: "The next start will fail because {because}.", when: need.fields.role=next}
      - {text: "The pre-start hook did not find a path. It is likely that {because}, since the container has no other bind mount that could be missing.", when: [need.fields.basis=suspected, need.fields.problem=missing]}
      - {text: "It is likely that {because}.", when: need.fields.basis=suspected}
      - "{because}."
    topic: failure
    cite: need
  - text:
      - {text: "The bridge is only in the pending network configuration (/etc/network/interfaces.new), which has not been applied.", when: need.fields.unapplied}
      - "{need.fields.emptied_at_boot} is emptied at every boot."
      - {text: "The node does have {need.fields.candidate}.", when: need.fields.thing=device}
      - {text: "{need.fields.actual} exists and contains {need.fields.similar}.", when: need.fields.thing=bind|path|device|iso|hookscript|cicustom}
      - {text: "The same model is at {need.fields.similar}.", when: need.fields.thing=pci}
      - "The node does have {need.fields.similar}."
    unless: need.fields.thing=kvm
    cite: need
examples:
  - name: a renamed directory
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        hostname: media
        onboot: 1
        mp0: /srv/media/movies,mp=/media
      alpha/task.log: |
        TASK ERROR: startup for container '200' failed
    expect: {says: [/srv/media/movies does not exist, contains films]}
  - name: a qcow2 image without its header
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: "name: db\nonboot: 1\nscsi0: local:101/vm-101-disk-0.qcow2\n"
      alpha/task-qmstart-101.log: |
        kvm: -drive file=/var/lib/vz/images/101/vm-101-disk-0.qcow2,if=none,id=drive-scsi0: Image is not in qcow2 format
        TASK ERROR: start failed: QEMU exited with code 1
    expect: {says: [has a damaged or missing header]}
