id: verify-guest-option
steps:
  # For a guest that is down, the start that follows is the verification.
  - role: verify
    text: Verify the configuration of {every_guest}.
    when: need.fields.role=risk
    on: "{node}"
    command: "{tool} config {vmid}"
    expect: It names only what {node} has.
