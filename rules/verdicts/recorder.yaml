# The recorder: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [recorder.line]
  where: {state: [no-carrier, set-down, silent, lossy, dropping-large]}
  verdict: depends
  when: It is harmless if the NIC is not in use, or if the other host was shut down.
  diagnose: [interfaces, nic-errors]
  rules: [recorded-no-carrier, recorded-switch-lost, recorded-interface-down, recorded-packet-loss, recorded-large-packets-lost, recorded-peers-silent, recorded-server-silent]
- kinds: [recorder.line]
  where: {state: [hung, failing, flapping, full, lost, overdue, endangered, paused, frozen, signaled, io-error, internal-error, guest-panicked, shutdown]}
  verdict: depends
  when: It is harmless if it was planned, or if the next line about the same subject follows within seconds.
  diagnose: [journal]
  rules: [recorded-web-hang, recorded-pmxcfs-hang, recorded-storage-hang, recorded-guest-pause, recorded-guest-power-off]
- kinds: [recorder.line]
  verdict: harmless
