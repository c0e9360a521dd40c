"""Stores routine log lines compactly, and selects the relevant ones once the events are known.

A file with at most 1,200 routine lines has all of them restored. Of other files, these lines become events:

- Activity that started within one minute of another record in the same file. For a recurring message, only its first
  and last lines count as such records.
- Activity that started in the ten minutes before a quorum loss, fencing or boot on any node.
- All lines in the time of a ticket and the 15 minutes before it, or in the first and the last hour of a longer one.
- The first mail after such a record, and all mails around a quorum loss, fencing or boot.
- The bridge ports of guests within one minute of a network event, and after a bridge was taken down.
- Corosync retransmits in the two minutes before a cluster stack event, and all lines of a burst.
- All lines about a guest that had a lock conflict, has a lock in its configuration, or had its process terminated.
- The tasks that change the state or the node of a guest. Above 100,000 such lines, the busiest guests keep none.
- The starts of containers in the two hours after a boot.
- The last completed backup of each guest before a node went down, lost quorum or logged an event for that guest, plus
  one backup per week.
- The latest starts of backups that did not succeed, and the mounts around an error of a file system.
- The latest configuration changes of each guest, about 500 in the bundle, and the last time sources of each file.
- Logins and sudo commands, except those of an origin that has more than 200 in the file, such as another node.
  Of a node that replicates, the newest logins are kept.
- Up to 250 further tasks, configuration changes, sudo commands and outside logins in the bundle: those of the last
  day, of the 30 minutes around an error, and of the day after one. The others are counted by the hour, except for the
  tasks that a task list has.
- Starts and stops of services that have at most 200 of them in the file. This excludes monitoring agents and sessions
  that start every minute.
"""

FEW = 1_200
"""Up to this number of routine lines in a file, all are kept, because selecting would gain nothing.

A new routine signature adds to the count, so raise this with it. Otherwise, a log that was kept whole loses events.
"""

KEPT_OF_NODE = 100
"""The number of the newest logins of a node that are kept, because they are the only trace of a replication run."""
