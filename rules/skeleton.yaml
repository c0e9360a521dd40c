# TODO what the rule rests on: the source file or manual page that says so.
# All keys: docs/rules-format.md. A rule to copy from: pveforensics rules show self-fence
id: $id
class: $class_
criticality: medium  # info, low, medium, high or catastrophic
confidence: 0.7      # how sure it is if all steps hold, from 0 to 1
# Sentences may use $words.
title: "TODO what happened, in one clause, on {node}"
summary: "TODO what {node} did at {it.at}, and how that is known."
why: "TODO what is lost or at risk if nobody acts."
course: event  # event (at one time), outage (lasts, and the logs show its end) or fault (lasts until it is repaired)
severity_reason: "TODO what is at stake"  # completes "Severity: medium, because ..."
check: "TODO Name of the check"  # a noun phrase for "Checks passed" and "Checks not run"
# component: ceph  # The check applies only if the bundle shows this component.
# headline:  # Without it, the report uses the title.
#   says: "lost quorum"  # follows the node's name
#   since: "has had no quorum"  # for an outage or fault that is ongoing
#   now: "has no quorum"
#   recovered: "regained quorum"
#   reason: "the node[[ {elsewhere}]] lost quorum"  # follows "because" in the headline of another finding
# impact: {effect: down, text: "Failed to start"}  # what happens to the guests that the finding names
# intermittent: true  # The span of the finding holds several occurrences.
# proof: [it]  # the steps whose lines are quoted first
find:  # the first step is tried for each such event; the others must hold, too
  - {as: it, event: $event}
  # - {as: it, state: config.cache}  # in its place: a state that a tracker makes, or a status dump
  # - {as: it, snapshot: df, rows: {mount: "/"}}
  # - {as: lost, state: node.inquorate, between: [it.at - 2m, it.at + 1m]}
  # - {as: quiet, absence: {event: $event, on: other, between: [it.at, it.at + 5m]}}
merge: 60s  # occurrences closer than this are one finding
look:
  - {on: "{node}", text: "TODO what to look at first", command: "pvecm status", expect: "TODO what its output means"}
press:
  - {text: "TODO what to do"}  # `follows_check: true` if it depends on the look; `reaches: "{node}"` for ssh {node}
examples:  # each is a small bundle: logs by node, files by path, or the files of a `base`
  - name: it happens
    lines:
      alpha: |
        $sample
    expect: {fires: {nodes: [alpha]}}
  - name: a log without it  # better: with the line that is most easily taken for it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:00:20 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:20:00 alpha pvestatd[1500]: status update time (7.1 seconds)
        Mar 14 02:30:00 alpha CRON[2301]: (root) CMD (true)
    expect: {fires: false}
  - name: a cluster's configuration without any log
    base: three-nodes
    expect: {could_not_check: true}
