"""Every shipped rule states the keys from which the report is built. In the packs of users, they are optional."""

from pveforensics.model import Course, Criticality
from pveforensics.rulepack import load_pack

RULES = load_pack((), examples=False).rules

WITHOUT_START = {
    "damaged-packets",
    "fewer-votes-than-nodes",
    "guest-firewall-closed",
    "link-disconnected",
    "link-not-agreed",
    "network-dead-on-several-nodes",
    "offline-by-status",
    "quorate-apart-by-status",
}
"""These rules read command output or a setting, which does not show when a state began. They need no `since`."""


def needs_headline(rule):
    worst = max((rule.criticality, *(each.criticality for each in rule.criticality_when)), key=lambda level: level.rank)
    is_minor_setting = rule.class_ == "misconfiguration" and worst.rank <= Criticality.MEDIUM.rank
    return worst is not Criticality.INFO and not is_minor_setting


def test_every_rule_has_a_course_a_name_and_a_reason_for_its_severity():
    keys = ("course", "check", "severity_reason")
    assert [f"{rule.id}: {key}" for rule in RULES for key in keys if not getattr(rule, key)] == []


def test_every_rule_that_can_lead_a_report_has_a_headline():
    assert [rule.id for rule in RULES if needs_headline(rule) and not rule.headline.says] == []


def test_a_headline_has_the_verb_forms_of_its_course():
    lasting = [rule for rule in RULES if rule.course in (Course.OUTAGE, Course.FAULT) and rule.headline.says]
    assert [rule.id for rule in lasting if not rule.headline.now] == []
    assert {rule.id for rule in lasting if not rule.headline.since} <= WITHOUT_START
