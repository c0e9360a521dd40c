id: oom-kill-in-container
title: A container reached its memory limit
rules: guest-out-of-memory
when: kill.fields.guest
sentences:
  - role: trigger
    text:
      - "{failure.at}, {failure}[[ of {kill.fields.size}]][[, and the OOM killer terminated {kill.fields.comm}]][[ of {kill.fields.guest_unit}]]."
      - "{failure}."
    link: memory limit
    replaces: consequence
  - text: "The limit has since been raised to {kill.fields.raised_to}."
  - role: unknown
    text:
      - "Whether {kill.fields.guest_unit} was started again automatically. Only the log of {guests} shows that."
      - "Whether {kill.fields.comm} was started again automatically. Only the log of {guests} shows that."
    unless: kill.fields.has_log
    replaces: unknown
examples:
  - name: the limit was raised afterward
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: memory: usage 262144kB, limit 262144kB, failcnt 20
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/lxc/201,task_memcg=/lxc/201/ns,task=celery,pid=770,uid=100000
    files:
      alpha/etc/pve/nodes/alpha/lxc/201.conf: "arch: amd64\nhostname: docs\nmemory: 512\n"
    expect: {says: [limit of 256 MiB, raised to 512 MiB]}
