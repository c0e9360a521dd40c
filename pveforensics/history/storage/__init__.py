"""What happened to storages, disks and Ceph, and whom that affected."""
