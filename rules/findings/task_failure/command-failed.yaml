id: command-failed
class: task_failure
title: "{run.fields.command} failed[[ on {node}]]"
summary: "{run.fields.command} failed[[ on {node}]][[: “{run.fields.reason}”]]."
headline:
  subject: "{run.fields.command}"
  says: "failed[[ on {node}]]"
  detail: "[[{run.fields.reason}]]"
phrases:
  run.fields.command: {"": "A command", "*": "The command `{run.fields.command}`"}
error: {text: "{run.fields.reason}", said_by: "{run.fields.said_by}"}
check:
  name: "Failed commands in a terminal session"
  fallback: true
course: event
criticality: low
severity_reason: "a failed command normally leaves the node and its guests running"
confidence: 0.95
confidence_when:
  - {add: -0.2, because: "the failure is inferred from output that the command does not normally print", when: {snapshot: shell_failure, where: {shown_by: unknown_output, command: "{run.fields.command}"}, on: same}}
per: node
find:
  - {as: run, snapshot: shell_failure, where: {about: ""}, on: same}
diagnose:
  - text: "Check which steps of the command were completed before it failed"
    where: {reason: {lacks: "systemctl start corosync-qdevice"}}
  - text: "Check why corosync-qdevice did not start on the node whose address is in the error"
    on: "every node"
    command: "journalctl -u corosync-qdevice -n 50 --no-pager"
    where: {reason: {contains: "systemctl start corosync-qdevice"}}
avoid: []
fix:
  - text: "Fix the error of corosync-qdevice, and check that the QDevice provides its vote before you reboot any node"
    aim: restore
    on: "any node"
    command: "pvecm status"
    expect: "`Total votes` equals `Expected votes`. The QDevice is already in the cluster configuration, so it must be removed before the setup can be repeated."
    where: {reason: {contains: "systemctl start corosync-qdevice"}}
why: |
  A command that fails may have been carried out only in part.
not_to_confuse:
  - "A command that succeeded on a later attempt that is not in the saved session."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a pool cannot be imported
    files:
      alpha/session.txt: |
        root@alpha:~# zpool import tank
        cannot import 'tank': no such pool available
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a hint follows the error
    files:
      alpha/session.txt: |
        root@alpha:~# systemctl restart pveproxy
        Job for pveproxy.service failed because the control process exited with error code.
        See "systemctl status pveproxy.service" for details.
    expect: {fires: {count: 1}}
  - name: the second try succeeds on another node only
    files:
      alpha/session.txt: |
        root@beta:~# zpool import tank
        cannot import 'tank': no such pool available
        root@alpha:~# zpool import tank
    expect: {fires: {nodes: [beta], count: 1}}
  - name: the second try succeeds
    files:
      alpha/session.txt: |
        root@alpha:~# zpool import tank
        cannot import 'tank': pool was previously in use from another system.
        root@alpha:~# zpool import -f tank
    expect: {could_not_check: true}
  - name: a log without a session
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
