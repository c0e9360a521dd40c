id: space-for-pmxcfs
steps:
  - role: check
    text: Check that there is space for the database of pmxcfs.
    on: "{node}"
    command: df -h --output=avail,iavail /var/lib/pve-cluster
    expect: both values are above 0.
    otherwise: Free up space first, but do not delete anything in /var/lib/pve-cluster.
