- id: chiller.warning
  kind: chiller_warning
  says: The cooling agent logged a warning.
  program: chillerd
  match: '^warning: (?P<text>.+) \(sensor \d+\)'
  source: A made-up agent.
  samples:
    - line: "Mar 14 02:10:00 alpha chillerd[77]: warning: unit=north pump=stalled (sensor 4)"
      fields: {text: unit=north pump=stalled}
  not:
    - "Mar 14 02:10:00 alpha chillerd[77]: ready"
