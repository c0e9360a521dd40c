id: read-only-file-system
title: The kernel made a file system read-only
rules: filesystem-damaged
facts: failing_disk
when: read_only
sentences:
  - role: trigger
    text:
      - {text: "{read_only.at}, the kernel on {nodes} made {fs.fields.mount} read-only to prevent further damage.", unless: fs.fields.mount=/}
      - "{read_only.at}, {failure}. The kernel does this to prevent further damage."
      - "{failure}."
    link: read-only
    topic: failure
  - text: "The file system stays read-only until it is mounted again, and it needs a check before that."
    when: is_ongoing
examples:
  - name: the time is that of the remount and not of the first error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs error (device dm-4): ext4_journal_check_start:83: comm rsyslogd: Detected aborted journal
        Mar 14 02:13:16 alpha kernel: EXT4-fs (dm-4): Remounting filesystem read-only
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: ["At 02:13:16", read-only, prevent further damage], never: ["At 02:13:07"]}
