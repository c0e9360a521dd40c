"""Records outages of a throwaway Proxmox VE cluster, and scores the reports. See tests/drills/README.md."""
