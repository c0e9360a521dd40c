# The live check before `whatif` renames a dataset that has no job. The command fails on a node without the guest.
id: check-guest-location
steps:
  - role: check
    text: Check that the guest has not moved.
    on: "{source}"
    command: "{tool} status {vmid}"
    expect: the status command succeeds, which shows that the guest has not moved to {target}.
    otherwise: Stop, and collect again.
