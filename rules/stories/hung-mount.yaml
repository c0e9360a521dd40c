id: hung-mount
title: A storage hangs during the collection
rules: storage-hangs
sentences:
  - role: trigger
    text:
      - "{failure.at}, {failure}[[, and `{hang.fields.command}` timed out]]."
      - "When the bundle was collected, {failure}[[, and `{hang.fields.command}` timed out]]."
    at: failure
    link: did not respond
  - text: "A process that accesses a hung storage waits without an error, so the logs may not show when the hang began."
    topic: explanation
examples:
  - name: ZFS commands hang
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\nlimit\tcommands/zpool-status.txt\tzpool status: timed out after 20 s\nhangs\tcommands/zfs-list.txt\tzfs list -p: hung\n"
    expect: {says: ["By 02:20:00, a ZFS pool on alpha did not respond", timed out, waits without an error], never: process list}
