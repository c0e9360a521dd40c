id: requirement-path
rules: requirement-unmet
when: [guest, need.fields.thing=bind|path|device]
unless: [need.fields.role=dormant, need.fields.mount]
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Restore {need.fields.resource} on {node}, or correct `{need.fields.option}` of {label}.
goal_many: Restore {every_need.fields.resource} on {every_node}, or correct the configuration of {every_guest}.
table: {Guest: guest, Node: node, Option: need.fields.option, New value: need.fields.new_value}
cautions:
  - text: Do not create an empty directory in its place, because an application can take that for the deletion of its files.
    when: need.fields.thing=bind
    unless: need.fields.emptied_at_boot
steps:
  - role: check
    text: Check whether {need.fields.resource} exists.
    when: need.fields.basis=suspected
    on: "{node}"
    command: timeout -k 5 20 ls -ld {need.fields.resource}
    expect: "`No such file or directory`."
    otherwise: Stop, because the path exists. Run `pct start {vmid} --debug`, and read the lines with “produced output”.
  - role: check
    text: Check that {need.fields.candidate} is {need.fields.resource} under a new name.
    when: need.fields.candidate
    on: "{node}"
    command: timeout -k 5 20 ls -l {need.fields.candidate}
    expect: It is what the guest used before.
    otherwise: Restore {need.fields.resource}, and skip to {next_step}.
    skip_past: set-option
  - include: set-guest-option
    name: set-option
  - role: change
    text: Reconnect {need.fields.resource} or load its driver. If the device has another name now, enter that in `{need.fields.option}` of {guest}.
    when: need.fields.thing=device
    unless: [need.fields.candidate, need.fields.problem=no_device]
  - role: change
    text: Move the {need.fields.actual} {need.fields.resource} aside, and reconnect the device or reload its driver.
    when: need.fields.problem=no_device
  - role: change
    text: Restore or mount {need.fields.resource}. If it was moved, enter the new path in `{need.fields.option}` of {guest}.
    unless: [need.fields.thing=device, need.fields.candidate, need.fields.emptied_at_boot]
  - role: check
    text: Check that {need.fields.resource} was a plain directory for temporary files.
    when: need.fields.emptied_at_boot
    unless: need.fields.candidate
    expect: No disk or share is mounted there by hand, and no service creates it.
    otherwise: An application can take an empty directory for the deletion of its files. Mount it or start that service, and skip to {next_step}.
    skip_past: create-directory
  - role: change
    name: create-directory
    text: Create the directory again. If {guest} writes to it, also restore its owner.
    when: need.fields.emptied_at_boot
    unless: need.fields.candidate
    on: "{node}"
    command: mkdir -p {need.fields.resource}
  - role: change
    text: Alternatively, if {guest} no longer needs it, run `{tool} set {vmid} --delete {need.fields.option}`.
    unless: [need.fields.candidate, need.fields.option=lxc.mount.entry, need.fields.thing=path, need.fields.emptied_at_boot]
  - include: verify-guest-option
afterward:
  - text: Device numbers can change again. Prefer a stable name, such as one in /dev/serial/by-id or /dev/dri/by-path.
    when: [need.fields.thing=device, need.fields.candidate]
  - text: "The next boot removes {need.fields.resource} again. Move it to a disk, or have a file in /etc/tmpfiles.d create it."
    when: need.fields.emptied_at_boot
examples:
  - name: a renamed directory
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        hostname: media
        onboot: 1
        mp0: /srv/media/movies,mp=/srv/media/movies,ro=1
    expect: {commands: ["pct set 200 --mp0 /srv/media/films,mp=/srv/media/movies,ro=1"], never: [mkdir]}
  - name: a directory that the boot removed
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        hostname: media
        onboot: 1
        mp0: /run/share,mp=/share
    expect: {commands: ["mkdir -p /run/share"], never: [--delete]}
  - name: a disk that udisks has not mounted
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        hostname: media
        onboot: 1
        mp0: /run/media/root/photos,mp=/photos
    expect: {says: [Restore or mount /run/media/root/photos], never: [mkdir]}
  - name: a renumbered GPU
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        hostname: media
        onboot: 1
        dev0: /dev/dri/card1,gid=44
    expect: {commands: ["pct set 200 --dev0 /dev/dri/card0,gid=44"]}
