"""Fixtures for rules and facts that are written in the test."""

import pytest
from written import HEAD, parsed

from pveforensics.findings.detect import apply_rules
from pveforensics.rulepack.load import parse_benign, parse_question, parse_rule


@pytest.fixture
def rule():
    """A rule from the lines that matter; a confidence of 0.8 unless it asks for a verdict or names its own."""

    def build(text, **head):
        base = HEAD
        for key, value in head.items():
            base = base.replace(
                next(row for row in base.splitlines() if row.startswith(f"{key}:")), f'{key}: "{value}"'
            )
        own = "" if "verdict:" in text.split("\n  - ")[1] or "confidence:" in text else "confidence: 0.8\n"
        return parsed(base + own + text, parse_rule)

    return build


@pytest.fixture
def question():
    return lambda text: parsed(text, parse_question)


@pytest.fixture
def benign():
    return lambda text: parsed(text, parse_benign)


@pytest.fixture
def verdicts():
    """Evaluate one rule."""
    return lambda rules, facts, questions=(), benign=(): apply_rules(
        rules if isinstance(rules, list) else [rules], list(questions), facts, list(benign)
    )
