# Guests: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds:
    - guest.start_failed
    - guest.start_refused
    - guest.qemu_error
    - guest.hookscript_failed
    - guest.container_start_failed
  verdict: trouble
  diagnose: [failed-tasks, guests]
  rules: [guest-start-failed]
- kinds: [guest.container_mount_failed]
  verdict: trouble
  diagnose: [failed-tasks, guests]
  rules: [container-mount-failed]
- kinds: [guest.device_missing]
  verdict: trouble
  diagnose: [pci, failed-tasks]
  rules: [guest-start-failed]
- kinds: [guest.bridge_missing]
  verdict: trouble
  diagnose: [interfaces, network-conf]
  rules: [guest-start-failed]
- kinds: [guest.container_hook_said]
  verdict: depends
  when: It is harmless if the container started.
  diagnose: [failed-tasks]
- kinds: [guest.qmp_error]
  where: {cmd: [guest-ping, guest-fsfreeze-freeze, guest-fsfreeze-status, guest-network-get-interfaces, guest-get-osinfo]}
  means: A command to the QEMU guest agent failed, usually because the agent did not respond.
  verdict: depends
  when: >-
    It is usually harmless if the agent is not installed or the guest is starting. Without the agent, a backup is only
    crash-consistent.
  diagnose: [guests]
- kinds: [guest.agent_silent]
  verdict: depends
  when: >-
    It is usually harmless if the agent is not installed or the guest is starting. Without the agent, a backup is only
    crash-consistent.
  diagnose: [guests]
- kinds: [guest.qmp_timeout, guest.qmp_error]
  verdict: depends
  when: >-
    An isolated message can occur while the VM starts, stops or is backed up. If it continues, the VM is hung, often
    because of its storage.
  diagnose: [guests, storages]
  rules: [guest-not-answering]
- kinds: [guest.files_held, guest.killed, guest.stop_failed]
  verdict: trouble
  diagnose: [guests, failed-tasks]
- kinds: [guest.cleanup_error]
  verdict: depends
  when: It is harmless if the VM stopped and starts again normally.
  diagnose: [guests]
- kinds: [guest.restarting]
  verdict: harmless
- kinds: [guest.process_ended, guest.cleanup]
  verdict: depends
  when: It is normal when the VM was shut down, stopped or migrated. It matters if nobody requested that.
  diagnose: [guests]
- kinds: [guest.setting_ignored]
  verdict: trouble
  diagnose: [guest-configs]
