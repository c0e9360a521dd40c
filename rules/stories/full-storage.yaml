id: full-storage
title: A storage or the root file system is full
rules: [share-full, root-full]
facts: storage
sentences:
  - role: trigger
    text:
      - {text: "The root file system of {nodes} was full when the bundle was collected.", when: rule=root-full}
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: [was full, ran out of space]
    topic: failure
  - text:
      - {text: "The logs and the configuration are stored there, so services fail as soon as they have to write.", when: rule=root-full}
      - {text: "ZFS never overwrites data in place, so on a full pool even changes to existing data can fail.", when: type=zfspool}
    topic: explanation
  - text: "{failed_jobs.at}, replication {failed_jobs:job|jobs} {failed_jobs} began to fail for lack of space."
examples:
  - name: a full share
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: mkdir /mnt/pve/nas/template: No space left on device at /usr/share/perl5/PVE/Storage/Plugin.pm line 1323.
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [storage nas ran out of space], never: [ZFS, was free]}
  - name: a full root file system
    files:
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   90G     0 100% /
    expect: {says: [The root file system of alpha was full, services fail]}
