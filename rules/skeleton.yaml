# TODO Name the source file or manual page that this rule is based on.
# All keys are described in docs/development/writing-rules.md. For an example, run `pveforensics rules show self-fence`.
id: $id
class: $class_
criticality: medium  # info, low, medium, high or catastrophic
confidence: 0.97     # from 0 to 1; lower it if the steps only suggest the finding
# Sentences can use the placeholders $words.
title: "TODO State in one clause what happened on {node}"
summary: "TODO Describe what happened on {node} at {it.at} and name the evidence."
why: "TODO Explain what is lost or at risk if no action is taken."
course: event  # event (a point in time), outage (the logs show when it ends) or fault (persists until it is repaired)
severity_reason: "TODO what is at stake"  # completes "Severity: medium, because ..."
check: "TODO Name of the check"  # a noun phrase for "Checks passed" and "Checks not run"
# component: ceph  # The check applies only if the bundle shows this component.
# headline:  # If this key is omitted, the report uses the title.
#   says: "lost quorum"  # follows the node's name
#   since: "has had no quorum"  # for an outage or fault that is ongoing
#   now: "has no quorum"
#   recovered: "regained quorum"
#   reason: "the node[[ {elsewhere}]] lost quorum"  # follows "because" in the headline of another finding
# impact: {effect: down, text: "Failed to start"}  # what happens to the guests that the finding names
#   It can also state `harm: damages_data` or `interrupts: backups`, which decide the impact level.
# intermittent: true  # The period of the finding contains several separate occurrences.
# proof: [it]  # the steps whose lines are quoted first
find:  # The rule is evaluated for each match of the first step. All other required steps must also match.
  - {as: it, event: $event}
  # - {as: it, state: config.cache}  # The first step can also match a state or command output.
  # - {as: it, snapshot: df, rows: {mount: "/"}}
  # - {as: lost, state: node.inquorate, between: [it.at - 2m, it.at + 1m]}
  # - {as: quiet, absence: {event: $event, on: other, between: [it.at, it.at + 5m]}}
merge: 60s  # Occurrences within this interval are merged into one finding.
diagnose:
  - {on: "{node}", text: "TODO Describe what to check first", command: "pvecm status", expect: "TODO Describe the expected output"}
fix:
  - {text: "TODO Describe the fix", aim: restore}  # The other aims are `protect_data`, `prevent` and `diagnose`.
  # Add `follows_check: true` if the fix depends on the result of the check.
  # Add `reaches: "{node}"` if the command connects to that node, for example through SSH.
examples:  # Each example is a small bundle that consists of logs by node, files by path, or the files of a `base`.
  - name: the event is logged
    lines:
      alpha: |
        $sample
    expect: {fires: {nodes: [alpha]}}
  - name: the event is not logged  # Add a similar line that must not trigger the rule.
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:00:20 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:20:00 alpha pvestatd[1500]: status update time (7.1 seconds)
        Mar 14 02:30:00 alpha CRON[2301]: (root) CMD (true)
    expect: {fires: false}
  - name: a cluster configuration without logs
    base: three-nodes
    expect: {could_not_check: true}
