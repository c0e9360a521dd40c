id: start-needs-ticket
class: task_failure
title: "A failed start on {node} needs a ticket"
summary: "The task ended with “{task.fields.error}”."
why: This site documents every failed start.
criticality: info
confidence: 0.9
guests: "{task.fields.guest}"
find:
  - {as: task, state: task.failed, where: {how: start, error: {contains: failed}}, on: same}
