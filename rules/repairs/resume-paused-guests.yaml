id: resume-paused-guests
steps:
  - role: change
    text: Resume the VMs that QEMU paused after an I/O error.
    on: "{node}"
    command: "qm resume {vmid}"
    each: paused
