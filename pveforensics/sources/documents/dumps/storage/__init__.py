"""Readers of the state of disks, pools, Ceph and replication."""
