"""What to do now, seen over all findings: nothing that another finding holds back, nothing that cannot work yet, the most urgent first."""

from facts import at, span

from pveforensics.findings.advice import give_advice
from pveforensics.model import Boot, Cluster, Criticality, Finding, History, Remedy


def finding(rule, class_, *remedies, node="alpha", criticality=Criticality.HIGH):
    return Finding(rule, class_, criticality, 0.9, rule, rule, nodes=(node,), start=at(0), remedies=remedies)


def advise(*findings, intervals=(), boots=()):
    return give_advice(findings, History(Cluster(), tuple(intervals), tuple(boots)))


def commands(findings):
    return [remedy.command for each in findings for remedy in each.remedies]


HOLD = Remedy("Keep the job off", "hold", "pvesr disable 100-0", forbids=("pvesr enable 100-0",))


def test_what_one_finding_holds_no_other_presses():
    held = finding("newer-data", "replication_divergence", HOLD)
    on = finding(
        "job-off",
        "misconfiguration",
        Remedy("Switch it on", command="pvesr enable 100-0"),
        Remedy("Look", "look", "pvesr status"),
    )
    again = finding("job-fails", "replication_failure", Remedy("Make the job work", acts=("pvesr enable 100-0",)))
    other = finding("other-job", "misconfiguration", Remedy("Switch it on", command="pvesr enable 100-01"))
    findings, steps = advise(held, on, again, other)
    assert commands(findings) == ["pvesr disable 100-0", "pvesr status", "pvesr enable 100-01"]
    assert "Make the job work" not in [step.remedy.text for step in steps]


def test_without_quorum_a_change_in_etc_pve_says_what_comes_first():
    locked = finding(
        "locked",
        "stuck_lock",
        Remedy("Unlock it", command="qm unlock 100", node="alpha"),
        Remedy("", "look", "qm config 100"),
    )
    (told,), _ = advise(locked, intervals=[span("node:alpha", "inquorate", 10)])
    assert "quorum" in told.remedies[0].caution
    assert told.remedies[1].caution == ""
    (told,), _ = advise(locked, intervals=[span("node:alpha", "inquorate", 10, 70)])
    assert told.remedies[0].caution == ""


def test_nothing_is_typed_on_a_node_that_is_off():
    gone = Boot("beta", at(0), at(50), "unclean")
    (told,), _ = advise(
        finding("fence", "fencing", Remedy("See", "look", "uptime", node="beta"), node="beta"), boots=[gone]
    )
    assert "beta is off" in told.remedies[0].caution
    back = Boot("beta", at(0), at(50), "unclean", next_start=at(90)), Boot("beta", at(90), at(200))
    (told,), _ = advise(
        finding("fence", "fencing", Remedy("See", "look", "uptime", node="beta"), node="beta"), boots=back
    )
    assert told.remedies[0].caution == ""


def test_a_command_is_told_in_the_form_that_the_version_knows():
    rules = Remedy("Rules", "look", "ha-manager rules config", node="alpha", pve="9")
    groups = Remedy("Groups", "look", "ha-manager groupconfig", node="alpha", pve="7 8")
    lost = finding("lost", "ha_failure", rules, groups)
    installed = span("package:pve-manager@alpha", "installed", version="9.1.6")
    (told,), _ = advise(lost, intervals=[installed])
    assert [each.command for each in told.remedies] == ["ha-manager rules config"]
    (told,), _ = advise(lost)
    assert len(told.remedies) == 2


def test_steps_come_once_and_in_the_order_of_what_is_lost_first():
    look = Remedy("Links", "look", "corosync-cfgtool -n", node="any node")
    findings = (
        finding("link", "network_failure", look, Remedy("Second link", "later")),
        finding("flap", "network_failure", look),
        finding("copy", "replication_divergence", Remedy("Save the copy", haste="overwritten")),
        finding("service", "ha_failure", Remedy("Start it")),
    )
    _, steps = advise(*findings)
    assert [(step.haste, step.remedy.text, len(step.findings)) for step in steps] == [
        ("overwritten", "Save the copy", 1),
        ("off", "Start it", 1),
        ("again", "Links", 2),
        ("again", "Second link", 1),
    ]


def test_a_look_at_several_times_is_one_step_for_the_last_of_them():
    def crash(minute, criticality=Criticality.HIGH):
        look = Remedy(
            "Read the last lines", "look", f"journalctl --until '2026-03-14 02:{minute} UTC' -n 200", node="alpha"
        )
        return finding(f"crash-{minute}", "unclean_boot", look, criticality=criticality)

    _, (step,) = advise(crash("10"), crash("40"), crash("25"))
    assert "02:40" in step.remedy.command
    assert len(step.findings) == 3
    _, (step,) = advise(crash("10", Criticality.CATASTROPHIC), crash("40"))
    assert "02:10" in step.remedy.command
