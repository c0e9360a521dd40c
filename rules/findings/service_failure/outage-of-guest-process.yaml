id: outage-of-guest-process
class: service_failure
title: "A process of {guests} was killed"
summary: "A process of {guests}[[ on {node}]] was killed[[ at {outage.start}]]."
check: {name: "Other killed processes of containers", fallback: true}
course: event
headline:
  subject: "A process of {guests}"
  says: "was killed"
  nodes_after: "on"
criticality: low
severity_reason: "a service in a running container may have stopped"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.guest, where: {aspect: processes}}
end: outage.start
guests: "{outage.fields.guests}"
diagnose:
  - text: "Read the kernel log of {node} from the start of the outage"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --since {outage.start} --no-pager | head -n 100"
why: |
  A container keeps running without the process. Only its own log shows whether the process was started again.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#pct_memory
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: the container is rebooted after the kill
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/lxc/201,task_memcg=/lxc/201/ns,task=celery,pid=770,uid=100000
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:vzreboot:201:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the container is only rebooted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:vzreboot:201:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
