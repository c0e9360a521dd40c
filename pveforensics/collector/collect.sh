#!/bin/sh
# pveforensics collect @VERSION@: collects the evidence of a Proxmox VE node (6 to 9) into an archive. Run it as root.
# With --cluster, it collects all nodes of the cluster over ssh.
#
# The script runs only queries and takes no cluster lock. It writes the archive and a temporary directory, which it removes afterward.
# It works without quorum and does not activate, mount or import any storage. Every command has a time limit. A command that
# hangs in the kernel is left running.
#
# Secrets stay on the node. Only known files are copied from /etc/pve, and priv/ and config.db are never included.
# Recognized passwords, keys, tokens and notes are masked, in logs too. A log that cannot be masked goes into *.PRIVATE.tgz.
#
# For tests, PVEFORENSICS_ROOT sets a prefix for every path.

# A shell that reads this script from a pipe has no file to send to the other nodes. The program is therefore kept as text,
# which the last line runs on this node and --cluster sends to the others.
program() {
    cat <<'END_OF_PROGRAM'
@PROGRAM@
END_OF_PROGRAM
}

eval "$(program)"
