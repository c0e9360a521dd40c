"""The trackers of storages, disks, Ceph, replication and backups."""
