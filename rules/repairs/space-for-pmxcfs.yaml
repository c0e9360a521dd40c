id: space-for-pmxcfs
steps:
  - role: check
    text: Check that pmxcfs can write its database.
    on: "{node}"
    command: df -h --output=avail,iavail /var/lib/pve-cluster; findmnt -no OPTIONS -T /var/lib/pve-cluster
    expect: both values are above 0, and the options include neither `ro` nor `emergency_ro`.
    otherwise: If the file system is read-only, stop, because pmxcfs cannot start on it. If it is full, free up space, but do not delete anything in /var/lib/pve-cluster. Then repeat this check.
