id: blocked-services
title: A broken unit, package, port or file stopped Proxmox VE services
rules: [services-blocked]
sentences:
  - role: trigger
    text: "[[{failure.at}, ]]{failure} because {because}."
    link: unavailable
    covers: [emergency-mode, proxy-without-certificate, proxy-without-access-log, ordering-cycle, unit-in-bad-state]
    topic: failure
  - text: "Without a working {part.fields.package}, the programs of Proxmox VE do not load."
    when: part.fields.units
    covers: [perl-modules-broken, package-missing, broken-upgrade]
  - text: "The upgrade from version {part.fields.old} was not completed[[, and the package needs {part.fields.lacks}]]."
    when: part.fields.problem=package_unfinished
  - text: "{part.fields.file} has a syntax error near line {part.fields.number}, so browsers show a blank page."
    when: part.fields.problem=file_modified
  - text: "The apt hook {part.fields.hook} edits this file after package installations."
  - text: "{part.fields.cycle} wait for each other at boot, so systemd had to skip one of them."
  - text: "Line {part.fields.number} of {part.fields.file} adds the dependency on {part.fields.other}."
  - role: effect
    text: "The {part.words.units:service|services} {part.words.units} {part.words.units:is|are} not running."
    unless: part.fields.problem=stopped
    covers: [base-service-failed, daemon-crashed, daemon-start-limit, pmxcfs-not-running, guest-not-running]
  - role: effect
    text: "The web interface therefore shows question marks."
    when: part.fields.function=status_updates
  - role: effect
    text: "Scheduled backups and replication jobs therefore do not run on the node."
    when: part.fields.function=scheduled_jobs
  - role: unknown
    text: "Why systemd skipped {part.fields.unit}. An ordering cycle is a common reason, and `systemd-analyze verify` would show it."
    when: part.fields.problem=skipped
examples:
  - name: the proxy is masked
    base: masked-proxy
    expect: {says: [because pveproxy is masked, pveproxy is not running]}
