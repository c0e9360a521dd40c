"""Each observer knows one mechanism of Proxmox VE and no fault. It does not decide whether anything is over."""
