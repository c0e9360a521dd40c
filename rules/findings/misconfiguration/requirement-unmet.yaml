id: requirement-unmet
class: misconfiguration
title: "{need.fields.user_kind} {need.fields.effect} because {need.fields.thing} {need.fields.problem}"
summary: "{need.fields.basis} {need.fields.thing} {need.fields.problem}.[[ It is needed for `{need.fields.option}` in line {need.fields.file_line} of {need.fields.file}.]]"
phrases:
  need.fields.unapplied: {"*": "The bridge is only in the pending network configuration (/etc/network/interfaces.new), which has not been applied."}
  need.fields.basis:
    shown: "The collected state[[ of {need.fields.host}]] shows that"
    stated: The error of a failed task states that
    suspected: No other reference can explain the failed start, so it is likely that
  need.fields.thing:
    "*": "{need.fields.thing} {need.fields.resource}"
    bind: "the bind mount source {need.fields.resource}"
    cicustom: "the cloud-init snippet {need.fields.resource}"
    cpu: the host
    dataset: "ZFS dataset {need.fields.resource}"
    device: "the device {need.fields.resource}[[ for {need.fields.mount}]]"
    filesystem: "the file system on {need.fields.resource}"
    guest: "guest {need.fields.resource}[[, which {need.fields.file} still lists,]]"
    guest_file: "{need.fields.resource} in the container"
    hookscript: "the hook script {need.fields.resource}"
    id_file: "/etc/{need.fields.resource}"
    idmap: the ID map
    image: "the disk image {need.fields.resource}"
    iso: "the ISO image {need.fields.resource}"
    kvm: "the KVM virtualization device {need.fields.resource}"
    mapping: "the resource mapping {need.fields.resource}"
    memory: "the host's memory"
    mount: "{need.fields.resource}[[ (storage {need.fields.storage})]]"
    node: "node {need.fields.resource}[[, which {need.fields.file} still lists,]]"
    path: "{need.fields.resource}"
    pci: "PCI device {need.fields.resource}"
    pool: "ZFS pool {need.fields.resource}"
    setting: "the setting “{need.fields.resource}[[: {need.fields.expected}]]”"
    tag: "bridge {need.fields.resource}"
    thinpool: "thin pool {need.fields.resource}"
    usb: "USB device {need.fields.resource}"
    vg: "volume group {need.fields.resource}"
    vnet: "VNet {need.fields.resource}"
    zone: "SDN zone {need.fields.resource}"
  need.fields.problem:
    "*": is not usable
    above_cores: exceeds the cores of the VM
    bad_superblock: "cannot be mounted (bad superblock or option)"
    cannot_run: cannot be run
    commented_out: is commented out in fstab
    cpu_type: "does not support the CPU type[[ {need.fields.expected}]][[ ({need.fields.actual})]]"
    damaged: is damaged
    damaged_volume: is damaged
    device_absent: "lacks its device[[ {need.fields.actual}]]"
    disabled: is disabled
    has_symlink: names a path with a symbolic link
    immutable: is immutable (chattr +i)
    in_use: "is in use[[ by {need.fields.actual}]]"
    inactive: is configured but not active
    inconsistent: has a damaged file system
    insufficient: "has only {need.fields.actual}[[ instead of the configured {need.fields.expected}]]"
    invalid: is invalid
    invalid_mtu: has an MTU that does not fit its bridge
    mapped_twice: "assigns ID {need.fields.actual} twice"
    memory_conflict: conflicts with the memory settings
    mismatch: "has {need.fields.actual}[[ instead of {need.fields.expected}]]"
    missing: does not exist
    needs_direct_io: conflicts with the cache mode
    needs_kvm: requires KVM, which is disabled
    needs_numa: requires NUMA, which is disabled
    needs_q35: requires the machine type q35
    no_backing_file: lacks its backing file
    no_cd_drive: needs a physical CD drive, which the node lacks
    no_device: "is an ordinary {need.fields.actual}"
    no_directory: does not name a directory
    no_hugepages: needs huge pages that the node cannot provide
    no_iommu: has no IOMMU group
    no_opengl: needs a GPU and OpenGL libraries
    no_program: names a program that cannot be run
    no_space: is full
    no_such_cpus: names CPUs that the node lacks
    no_such_nic: names a NIC that the node lacks
    no_system: contains no operating system
    not_executable: is not executable
    not_granted: "lacks the range[[ {need.fields.expected}]]"
    not_imported: is not imported
    rejected: does not work on this node
    restricted: "is configured only for {need.fields.actual}"
    script_fails: runs a command that fails
    too_few_cpus: "has too few CPUs ({need.fields.actual})[[ for {need.fields.expected} virtual cores]]"
    truncated: is larger than its image
    unknown_argument: has an argument that QEMU does not accept
    unknown_cpu: names a CPU model that does not exist
    unknown_machine: is not supported by the installed QEMU
    unknown_type: has a file system type that the kernel does not know
    unmounted: is not mounted
    unreadable: cannot be mounted (unreadable superblock)
    unusable_memory: names a memory image that QEMU cannot load
    vlan_refused: accepts no VLAN tag
    wrong_content: "does not allow the content type[[ “{need.fields.expected}”]]"
    wrong_distribution: "does not fit a container without {need.fields.actual}"
    wrong_format: has a damaged or missing header
    wrong_owner: does not fit the files of a privileged container
  need.fields.user_kind:
    guest: "{guests}"
    storage: "Storage {need.fields.user_name}"
    backup_job: "Backup job {need.fields.user_name}"
    job: "Replication job {need.fields.user_name}"
  need.fields.effect:
    no_start: cannot start
    no_next_start: will fail at the next start
    doubtful_start: may fail at the next start
    no_device: cannot use a passthrough device
    no_data: cannot see the files of a bind mount
    no_service: cannot work as configured
headline:
  subject: "{need.fields.user_kind}"
  says: "{need.fields.effect}[[ on {need.fields.host}]]"
  since: "{need.fields.effect}[[ on {need.fields.host}]]"
  now: "{need.fields.effect}[[ on {need.fields.host}]]"
  because: "{need.fields.thing} {need.fields.problem}"
  reason: "{need.fields.thing} {need.fields.problem}"
  lead: "[[{need.fields.unapplied}]][[{need.fields.emptied_at_boot} is emptied at every boot.]][[ The node does have {need.fields.alternatives}.]]"
check: {name: "Requirements of guests, storages and jobs", fallback: true}
course: fault
kind: state
criticality: medium
severity_reason: "a guest, storage or job cannot work without it"
criticality_when:
  - {to: info, because: "nothing that needs it is in use", when: {state: need.unmet, where: {needs: "{need.fields.needs}", user: "{need.fields.user}", role: dormant}, on: same}}
  - {to: info, because: "a VM that needs it has run since the node booted", when: {state: need.unmet, where: {needs: "{need.fields.needs}", user: "{need.fields.user}", role: refuted}, on: same}}
  - {to: low, because: "a VM also starts without its USB device", when: {state: need.unmet, where: {needs: "{need.fields.needs}", thing: usb, purpose: reach}, on: same}}
confidence: 0.97
confidence_when:
  - {add: -0.17, because: "the bundle does not show the fault directly", when: {state: need.unmet, where: {needs: "{need.fields.needs}", user: "{need.fields.user}", basis: suspected}, on: same}}
per: node
merge: {within: 1h, by: [needs, role, problem, user_kind, basis], subjects: any}
find:
  - {as: need, state: need.unmet, where: {reported: "no"}, on: same}
guests: "{need.fields.guest}"
why: |
  Proxmox VE checks most references of a guest only when it starts. A guest can therefore run for months after something
  that it needs was renamed or removed.
not_to_confuse:
  - "Something that the bundle does not list. Only a complete listing or an error shows that it is absent."
references:
  - https://pve.proxmox.com/pve-docs/qm.conf.5.html
  - https://pve.proxmox.com/pve-docs/pct.conf.5.html
examples:
  - name: a missing bridge and a missing image
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        ide2: local:iso/a.iso,media=cdrom
        net0: virtio=BC:24:11:00:00:01,bridge=vmbr7
    expect: {fires: {criticality: medium, count: 2}}
  - name: a template
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        ide2: local:iso/a.iso,media=cdrom
        template: 1
    expect: {fires: {criticality: info}}
  - name: the bridge exists
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        net0: virtio=BC:24:11:00:00:01,bridge=vmbr0
    expect: {fires: false}
  - name: no guest configuration
    base: three-nodes
    expect: {could_not_check: true}
