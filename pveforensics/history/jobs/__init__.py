"""What happened to tasks, backups and replication."""
