id: broken-package
rules: [services-blocked]
when: part.fields.problem=package_unfinished|package_removed|file_modified|file_missing
answers: [daemon-crashed, daemon-start-limit, unit-in-bad-state, perl-modules-broken, package-missing, broken-upgrade, guest-not-running]
subject: "{part.fields.needs}"
stage: quorum
goal: Repair the package {part.fields.package}[[ on {node}]].
cautions:
  - text: Do not let apt remove proxmox-ve to resolve the conflict.
    when: part.fields.problem=package_unfinished|package_removed
forbids:
  - {text: apt-get install -f, when: part.fields.problem=package_unfinished|package_removed}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only an edited file was tested, on a standalone node with a package that has no maintainer scripts.
  stopped_when: the file had been restored
steps:
  - role: check
    when: part.fields.problem=package_unfinished
    text: Check that the installation is still unfinished, and that nobody is working on it.
    on: "{node}"
    command: dpkg --audit; ps -o pid,args -C apt,apt-get,dpkg
    expect: packages are listed, but no process.
    otherwise: Wait for any process to finish, and repeat this check. If no package is listed, skip to {next_step}.
    skip_past: complete-installation
  - role: change
    name: complete-installation
    when: part.fields.problem=package_unfinished
    text: Complete the installation of {part.fields.package}[[, which needs {part.fields.lacks}]]. Move any running HA guests off the node first, because this can restart the cluster services.
    on: "{node}"
    command: ["dpkg --configure -a || true", apt-get update, apt-get --no-remove -f install]
  - role: change
    when: part.fields.problem=package_removed
    text: Install {part.fields.package} again.
    on: "{node}"
    command: apt-get --no-remove install proxmox-ve {part.fields.package}
  - role: verify
    when: part.fields.problem=package_unfinished|package_removed
    text: Verify that all packages are configured.
    on: "{node}"
    command: dpkg --audit
    expect: no output.
    otherwise: Correct the package repositories[[, or return to the previous version with `apt-get install {part.fields.package}={part.fields.old}`]].

  - role: check
    when: part.fields.problem=file_modified|file_missing
    text: Check which files of {part.fields.package} differ from the package.
    on: "{node}"
    command: dpkg --verify {part.fields.package}
    expect: "{part.fields.name} is listed. Save any other listed file whose edits you need."
    otherwise: Do not reinstall the package. Skip to {next_step}.
    skip_past: reinstall
  - role: change
    when: part.fields.hook
    text: Move the apt hook aside, because it would edit {part.fields.name} again.
    on: "{node}"
    command: mv --backup=numbered {part.fields.hook} /root/
  - role: change
    name: reinstall
    when: part.fields.problem=file_modified|file_missing
    text: Restore {part.fields.file} from its package. This discards all edits to the files of that package.
    on: "{node}"
    command: apt-get --no-remove install --reinstall {part.fields.package}
  - role: verify
    when: part.fields.problem=file_modified|file_missing
    text: Verify the file, and then reload the web interface without the browser's cache.
    on: "{node}"
    command: dpkg --verify {part.fields.package}
    expect: "{part.fields.name} is not listed."

  - {include: start-unblocked-units}
examples:
  - name: the removal of a package masked its unit
    base: masked-proxy
    files:
      alpha/pveversion.txt: |
        pve-manager: residual config
        corosync: 3.1.9-pve2
        pve-cluster: 9.0.6
        qemu-server: 9.0.16
    expect: {commands: [install proxmox-ve pve-manager, start pveproxy]}
