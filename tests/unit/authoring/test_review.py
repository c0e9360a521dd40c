"""lint_pack() checks rules against their messages: every error is reported by a rule, and every step can be
satisfied.
"""

from written import HEAD

from pveforensics.authoring.lint import lint_pack

EXAMPLES = """
examples:
  - {name: fires, lines: {alpha: text}, expect: {fires: true}}
  - {name: not, lines: {alpha: text}, expect: {fires: false}}
  - {name: cannot tell, lines: {alpha: text}, expect: {could_not_check: true}}
"""


def message(name, severity, *, shown=False):
    """A signature of its own kind."""
    return f"""- id: {name}-open
  kind: {name}_open
  says: The {name} of the cabinet is open.
  match: 'the cabinet {name} is open'
  source: 'doorman:main.c'
  severity: {severity}
  timeline: {str(shown).lower()}
  samples: [{{line: 'Mar 14 02:14:06 alpha doorman[9]: the cabinet {name} is open', fields: {{}}}}]
  not: ['Mar 14 02:14:06 alpha doorman[9]: all is shut']
"""


def rule(name, step):
    return HEAD.replace("a-rule", name) + f"confidence: 0.8\nfind:\n  - {{as: x, {step}, on: same}}" + EXAMPLES


def problems(folder, signatures, rules):
    """Return the lint messages for each signature and rule."""
    (folder / "events").mkdir()
    (folder / "events" / "doorman.yaml").write_text("".join(signatures))
    place = folder / "findings" / "quorum_loss"
    place.mkdir(parents=True)
    for name, step in rules.items():
        (place / f"{name}.yaml").write_text(rule(name, step))
    return sorted(problem.message for problem in lint_pack([str(folder)]))


def test_errors_are_reported_by_a_rule_and_steps_are_satisfiable(tmp_path):
    signatures = [message("door", "err"), message("window", "notice", shown=True)]
    assert problems(tmp_path, signatures, {"a-rule": "event: door_open", "b-rule": "snapshot: zpool_status"}) == []


def test_unreported_errors_and_unsatisfiable_steps_are_listed(tmp_path):
    signatures = [
        message("door", "err", shown=True),
        message("window", "notice"),
        message("drawer", "crit", shown=True),
        message("lid", "notice", shown=True),
    ]
    rules = {"a-rule": "event: drawer_open", "b-rule": "event: lid_open", "c-rule": "snapshot: zpool_staus"}
    assert problems(tmp_path, signatures, rules) == [
        "door-open: the error event 'door_open' is unused. Add a finding that reports it or a benign message that explains it",
        "drawer-open: large logs are not searched for this error. Remove `timeline: true`",
        "snapshot: unknown snapshot kind 'zpool_staus'",
        "window-open: the event 'window_open' is unused. Set `timeline: true` if it is only meant for the timeline",
    ]


def test_an_unused_warning_needs_a_reason(tmp_path):
    (tmp_path / "events").mkdir()
    explained = message("lid", "warning", shown=True) + "  unused_because: The door is what rules use.\n"
    (tmp_path / "events" / "doorman.yaml").write_text(message("flap", "warning", shown=True) + explained)
    assert [problem.message.partition(":")[0] for problem in lint_pack([str(tmp_path)])] == ["flap-open"]
