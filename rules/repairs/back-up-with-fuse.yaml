# Every mode except stop freezes the container, and then hangs on its FUSE mounts (pve-docs:pct.adoc).
id: back-up-with-fuse
steps:
  - role: change
    when: allows_fuse
    text: Back up {every_guest} in stop mode, which shuts a container down. It may have FUSE mounts, with which the other modes can leave it frozen.
  - role: change
    unless: allows_fuse
    text: Back up {every_guest} separately, in the usual mode.
