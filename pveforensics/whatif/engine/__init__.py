"""A model of the Proxmox HA stack, with one module per subject. `whatif.play` is its entry point."""
