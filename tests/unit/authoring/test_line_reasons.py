"""`explain` uses the reason that a line states."""

import pytest

from pveforensics.authoring.line_answers import LineExplainer, load_error_checks
from pveforensics.rulepack import rule_folders
from pveforensics.rulepack.errors import error_meanings
from pveforensics.rulepack.verdicts import load_looks

FETCH = "pvestatd[9]: vault: error fetching datastores - "


@pytest.fixture(scope="module")
def explainer():
    return LineExplainer()


@pytest.mark.parametrize(
    ("line", "reason", "first_check"),
    [
        (f"{FETCH}401 Unauthorized", "password or API token", "credentials"),
        (f"{FETCH}403 Forbidden", "lacked a permission", "storage-permissions"),
        (f"{FETCH}500 Can't connect to 192.0.2.9:8007 (No route to host)", "192.0.2.9 was unreachable", "route"),
        (f"{FETCH}500 Can't connect to vault:8007 (Connection refused)", "refused the connection", "server-service"),
        (f"{FETCH}fingerprint 'AA:BB' not verified, abort!", "certificate", "fingerprint"),
        ("ERROR: Backup of VM 310 failed - VM is locked (snapshot)", "locked (snapshot)", "guest-locks"),
    ],
)
def test_the_reason_is_in_the_meaning_and_its_check_comes_first(explainer, line, reason, first_check):
    (answer,) = explainer.explain([line])
    assert reason in answer.means
    assert answer.entry.look[0].id == first_check


@pytest.mark.parametrize(
    "line",
    [
        "pveproxy[9]: ipcc_send_rec[1] failed: Connection refused",
        "pve-ha-lrm[9]: lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied",
        f"{FETCH}the kettle is empty",
    ],
)
def test_an_unknown_reason_or_an_error_of_pmxcfs_adds_no_claim(explainer, line):
    (answer,) = explainer.explain([line])
    assert answer.means == answer.signature.says


def test_the_checks_name_only_errors_and_looks_that_exist():
    errors = {name for meaning in error_meanings() for name in (meaning.id, meaning.means)}
    looks = {look.id for look in load_looks(rule_folders(()))}
    checks = load_error_checks()
    assert {name for check in checks for name in check.errors} - errors == set()
    assert {name for check in checks for name in (*check.diagnose, *check.except_with)} - looks == set()
