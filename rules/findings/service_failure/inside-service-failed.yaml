id: inside-service-failed
class: service_failure
title: "{svc.fields.unit} in {guests} failed"
summary: "In {guests}, {svc.fields.unit} {svc.fields.how}[[ at {svc.start}]].[[ It logged “{svc.fields.error}”.]]"
phrases:
  svc.fields.how: {restart: failed to restart, start: failed to start, ended: "{svc.fields.result}"}
  svc.fields.result: {oom-kill: was terminated by the OOM killer, core-dump: crashed, signal: was killed, timeout: timed out, watchdog: stopped responding, "*": failed}
  svc.fields.lacks_nesting: {"yes": the container likely lacks the nesting feature}
headline:
  subject: "{svc.fields.unit} in {guests}"
  says: "was down"
  many: "were down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "was running again"
  because: "[[{svc.fields.lacks_nesting}]]"
  consequence: "[[It logged “{svc.fields.error}”.]]"
  detail: "[[{svc.fields.error}]]"
  reason: "{svc.fields.unit} failed"
  mechanism: "Proxmox VE does not monitor the services inside a guest."
check: {name: "Services in the logs of guests", fallback: true}
course: outage
breaks: "guest-service:{guest}/{unit}@{node}"
impact: {effect: unknown, text: "Service down"}
criticality: medium
severity_reason: "the guest kept running without one of its services"
confidence: 0.97
per: cluster
find:
  - {as: svc, state: guest.service_down}
guests: "{svc.fields.guest}"
diagnose:
  - text: "Read the journal of {svc.fields.unit} inside {guests} for the reason"
    where: {error: ""}
fix:
  - text: "Enable the nesting feature of {guests} under Options, Features. Then restart the container"
    where: {lacks_nesting: "yes", unprivileged: "yes"}
    acts: [restart guest]
    while: lasting
    aim: restore
  - text: "Turn off the sandboxing options of {svc.fields.unit} in {guests}, or enable nesting and restart the container. Nesting exposes the node's /proc and /sys to this privileged container"
    where: {lacks_nesting: "yes", unprivileged: ""}
    acts: [restart guest]
    while: lasting
    aim: restore
  - text: "Correct the cause of the failure inside {guests}, and start {svc.fields.unit} there with `systemctl restart`"
    where: {lacks_nesting: ""}
    while: lasting
    aim: restore
prevent:
  - text: "Monitor {svc.fields.unit} in {guests}, because Proxmox VE shows the guest as running without it"
why: |
  Proxmox VE does not see the services inside a guest. This finding rests on the guest's own log, or on the output of `systemctl` in it.
references:
  - https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html#Process%20Exit%20Codes
always_tells: It reads a log that only the administrator can add, and is never listed as passed or not run.
examples:
  - name: a service fails after it had worked
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "arch: amd64\nhostname: shop\n"
      shop.log: |
        Mar 14 01:59:58 shop systemd-journald[22]: Journal started
        Mar 14 02:00:00 shop systemd[1]: Started nginx.service - A web server.
        Mar 14 02:13:07 shop nginx[90]: nginx: [emerg] unknown directive "lisen"
        Mar 14 02:13:07 shop systemd[1]: nginx.service: Main process exited, code=exited, status=1/FAILURE
        Mar 14 02:13:07 shop systemd[1]: nginx.service: Failed with result 'exit-code'.
    expect: {fires: {count: 1}}
  - name: a service fails at its only start
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "arch: amd64\nhostname: shop\n"
      shop.log: |
        Mar 14 01:59:58 shop systemd-journald[22]: Journal started
        Mar 14 02:13:07 shop nginx[90]: nginx: [emerg] unknown directive "lisen"
        Mar 14 02:13:07 shop systemd[1]: nginx.service: Main process exited, code=exited, status=1/FAILURE
        Mar 14 02:13:07 shop systemd[1]: nginx.service: Failed with result 'exit-code'.
    expect: {fires: false}
