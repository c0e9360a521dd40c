id: oom-kill
title: The OOM killer terminated a process
rules: out-of-memory
facts: oom_kill
sentences:
  - role: trigger
    text:
      - "{nodes} had {memory} of memory, and its running guests were configured with {promised}."
      - {text: "{nodes} has {memory} of memory and no swap.", when: has_no_swap}
      - "{nodes} has {memory} of memory."
    link: of memory
  - text:
      - {text: "{failure.at}, {requester} requested more memory than was left on the NUMA nodes that it is bound to.", when: kill.fields.numa}
      - {text: "{failure.at}, {requester} requested more memory than {nodes} had left[[, while {victim} held {held}]].", unless: reason}
      - {text: "{failure.at}, {requester} requested more memory than {nodes} had left[[, while {victim} held {held}]].", when: promised}
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: [requested more memory, ran out of memory]
examples:
  - name: a VM is the largest process
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: rsync invoked oom-killer: gfp_mask=0x140cca(GFP_HIGHUSER_MOVABLE|__GFP_COMP), order=0, oom_score_adj=0
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom,task_memcg=/qemu.slice/101.scope,task=kvm,pid=40211,uid=0
        Mar 14 02:13:07 alpha kernel: Out of memory: Killed process 40211 (kvm) total-vm:9123456kB, anon-rss:8388608kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/proc/meminfo: |
        MemTotal:       16777216 kB
        MemAvailable:    9000000 kB
        SwapTotal:             0 kB
    expect:
      says: [alpha has 16 GiB of memory and no swap, rsync requested more memory, VM 101 held 8 GiB, terminated VM 101]
  - name: the running guests have more memory than the node
    lines:
      alpha: |
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: OK
        Mar 14 02:10:03 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001003:00003770:69B4C378:qmstart:101:root@pam: OK
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom,task_memcg=/qemu.slice/101.scope,task=kvm,pid=40211,uid=0
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 8192\n"
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: "name: db\nmemory: 12288\n"
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: "name: spare\nmemory: 4096\n"
      alpha/proc/meminfo: |
        MemTotal:       16777216 kB
        MemAvailable:    9000000 kB
        SwapTotal:             0 kB
    expect: {says: [16 GiB of memory, configured with 20 GiB]}
  - name: only the NUMA node of the VM is exhausted
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: kvm invoked oom-killer: gfp_mask=0x140cca(GFP_HIGHUSER_MOVABLE|__GFP_COMP), order=0, oom_score_adj=0
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_MEMORY_POLICY,nodemask=1,cpuset=/,mems_allowed=0-1,global_oom,task_memcg=/qemu.slice/101.scope,task=kvm,pid=40211,uid=0
        Mar 14 02:13:07 alpha kernel: Out of memory: Killed process 40211 (kvm) total-vm:9123456kB, anon-rss:8388608kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
    expect: {says: [left on the NUMA nodes], never: [than alpha had left]}
