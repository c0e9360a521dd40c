"""Configuration risks. Each is an undated interval `config:<topic>@<node>`, and its rule supplies the text."""

from collections.abc import Sequence

from pveforensics.model import Evidence, Interval


def make_risk(topic: str, node: str, what: str, lines: Sequence[Evidence], **facts: object) -> Interval:
    """Return a configuration risk of a node, or of the whole cluster if `node` is empty.

    `facts` become the fields that the rule uses. If a file is missing, pass `present="unknown"` and a reason in `why`.
    """
    subject = f"config:{topic}@{node}" if node else f"config:{topic}"
    fields = {"what": what, "present": "yes", **{name: str(fact) for name, fact in facts.items()}}
    return Interval(subject, topic, None, None, fields, tuple(lines))
