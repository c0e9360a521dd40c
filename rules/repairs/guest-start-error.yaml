id: guest-start-error
stage: guests
restores: "running:{guest}"
goal: Fix the error that keeps {label} from starting.
goal_many: Fix the errors that keep {subjects} from starting.
steps:
  - role: change
    text: "{fix}.[[ The related command is `{look}`.]][[ {warning}]]"
    each: fixes
examples:
  - name: virtualization is disabled
    files:
      alpha/terminal.txt: |
        root@alpha:~# qm start 140
        KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.
    expect: {commands: [qm start 140], says: [firmware]}
