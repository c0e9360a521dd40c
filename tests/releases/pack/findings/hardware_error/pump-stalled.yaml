id: pump-stalled
class: hardware_error
title: "A coolant pump of {node} stalled"
summary: "The cooling agent logged “{warning.fields.text}”."
why: The node overheats without coolant.
criticality: high
confidence: 0.9
find:
  - {as: warning, event: chiller_warning, where: {text: {contains: pump=stalled}}}
