"""The web interface is out while it lacks a service, its workers fail or its certificate does, and at no other time."""

import tempfile
from pathlib import Path

import pytest
from support.bundles.collected_state import PACK
from support.bundles.daemon_logs import DaemonLog, hung, stopped
from support.checks.case_facts import found_status, marked_rows, time_of_day
from support.checks.invariants import find_contradictions
from support.simulations.cluster_simulation import write_tree

from pveforensics.model import Options
from pveforensics.pipeline import analyze

EPISODES = Path(__file__).parents[2] / "drills" / "episodes"
LOADED = "pveproxy[80]: Using '/etc/pve/local/pveproxy-ssl.pem' as certificate for the web interface."
LOGIN = "pvedaemon[71]: <root@pam> successful auth for user 'ada@pve'"
NO_KEY = "pveproxy[81]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key)"
NO_LOG = "pveproxy[81]: unable to open log file '/var/log/pveproxy/access.log' - No such file or directory"
EDIT_OF_HOSTS = "sudo[7]: ada : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/sed -i s/oak/elm/ /etc/hosts"
SYNTAX_ERROR = 'syntax error at /usr/share/perl5/PVE/Storage.pm line 538, near "my "'
NO_MODULE = (
    "Can't locate PVE/Cmd.pm in @INC (you may need to install the PVE::Cmd module)"
    " at /usr/share/perl5/PVE/Storage.pm line 19."
)
UNRESOLVED = (
    "pmxcfs[50]: [main] crit: Unable to resolve node name 'oak' to a non-loopback IP address"
    " - missing entry in '/etc/hosts' or DNS?"
)


def case_of(log, dpkg=""):
    files = log.files() | ({"oak/var/log/dpkg.log": dpkg} if dpkg else {})
    with tempfile.TemporaryDirectory() as folder:
        write_tree({path: text.encode() for path, text in files.items()}, Path(folder))
        case = analyze([folder], PACK, Options())
    assert not find_contradictions(case)
    return case


def web_rows(case):
    rows = (row for row in case.outages if row.kind == "web")
    return [(row.effect, time_of_day(row.stopped_at or row.start), time_of_day(row.end)) for row in rows]


def triggers(case):
    return [time_of_day(row.at) for row in marked_rows(case, "trigger")]


def restart(log, second, *lines):
    log.stop(second, "pveproxy")
    log.say(second + 2, *lines)
    log.start(second, "pveproxy")


@pytest.mark.parametrize(
    ("unit", "effect"), [("pveproxy", "down"), ("pvedaemon", "failing"), ("pve-cluster", "failing"), ("pvestatd", "")]
)
def test_the_web_interface_is_out_with_the_services_that_it_needs(unit, effect):
    assert web_rows(case_of(stopped(unit))) == ([(effect, "10:00:00", "10:05:02")] if effect else [])


@pytest.mark.parametrize(("unit", "effects"), [("pveproxy", ["hung"]), ("pvedaemon", ["hung"]), ("pvestatd", [])])
def test_the_web_interface_hangs_with_the_services_that_it_needs(unit, effects):
    assert [effect for effect, _, _ in web_rows(case_of(hung(unit)))] == effects


def test_overlapping_blockers_are_one_period():
    log = stopped("pvedaemon")
    log.stop(200, "pveproxy")
    log.start(600, "pveproxy")
    assert web_rows(case_of(log)) == [("down", "10:00:00", "10:10:02")]


@pytest.mark.parametrize(("back_s", "has_row"), [(310, False), (1200, True)])
def test_a_unit_that_lacked_pmxcfs_has_a_row_only_if_it_stayed_down(back_s, has_row):
    log = DaemonLog()
    log.kill(0, "pve-cluster")
    log.say(5, "systemd[1]: pvestatd.service: Failed with result 'exit-code'.")
    log.start(300, "pve-cluster")
    log.start(back_s, "pvestatd")
    assert any(row.subject == "service:pvestatd@oak" for row in case_of(log).outages) == has_row


def reload(log, second, *lines):
    log.say(second, "pveproxy[79]: send HUP to 70", *lines, "pveproxy[70]: restarting server")


def retried_certificate(*lines):
    log = DaemonLog()
    restart(log, 0, LOADED)
    log.say(60, *lines)
    restart(log, 120, LOADED)
    return log


def test_a_certificate_that_is_retried_and_removed_without_a_login_has_likely_failed():
    log = retried_certificate()
    restart(log, 300)
    case = case_of(log)
    assert web_rows(case) == [("failing", "10:00:02", "10:05:02")]
    assert [row.basis for row in case.outages] == ["inferred"]


def installed_once(second=0):
    log = DaemonLog()
    restart(log, second, LOADED)
    return log


@pytest.mark.parametrize("log", [retried_certificate(), installed_once(1700)], ids=["retried", "just installed"])
def test_a_suspect_certificate_prevents_an_all_clear(log):
    case = case_of(log)
    assert (found_status(case), web_rows(case)) == ("unknown", [])


def used_for_a_login():
    return retried_certificate(LOGIN)


def used_with_a_wrong_password():
    return retried_certificate(
        "pvedaemon[71]: authentication failure; rhost=::ffff:192.0.2.9 user=ada@pve msg=invalid credentials"
    )


def used_and_removed():
    log = used_for_a_login()
    restart(log, 300)
    return log


def tried_once_without_a_login():
    log = installed_once()
    restart(log, 90)
    return log


def just_uploaded_through_the_api():
    log = DaemonLog()
    reload(log, 1700, LOADED)
    return log


def uploaded_and_restarted():
    log = DaemonLog()
    reload(log, 0, LOADED)
    restart(log, 30, LOADED)
    return log


def restarted_again_much_later():
    log = installed_once()
    restart(log, 1500, LOADED)
    return log


def used_by_an_open_session():
    log = retried_certificate()
    log.task(60, 65, "vncproxy")
    return log


def ordered_through_acme():
    log = retried_certificate()
    log.task(-40, 5, "acmenewcert")
    return log


def removed_after_long_use():
    log = DaemonLog(without="pveproxy")
    log.say(-3590, LOADED)
    log.start(-3592, "pveproxy")
    restart(log, 0, LOADED)
    restart(log, 120, LOADED)
    restart(log, 300)
    return log


@pytest.mark.parametrize(
    "compose",
    [
        installed_once,
        used_for_a_login,
        used_with_a_wrong_password,
        used_and_removed,
        tried_once_without_a_login,
        just_uploaded_through_the_api,
        uploaded_and_restarted,
        restarted_again_much_later,
        used_by_an_open_session,
        ordered_through_acme,
        removed_after_long_use,
    ],
)
def test_a_working_certificate_is_no_failure(compose):
    case = case_of(compose())
    assert (found_status(case), web_rows(case)) == ("no_failure", [])


def failing_workers(error, until_s):
    log = DaemonLog()
    for second in range(0, until_s, 5):
        log.say(second, error)
    return log


@pytest.mark.parametrize("error", [NO_KEY, NO_LOG])
def test_workers_that_outlast_their_respawn_end_the_outage(error):
    log = failing_workers(error, 120)
    restart(log, 120)
    case = case_of(log)
    assert (case.summary.status, web_rows(case)) == ("recovered", [("failing", "10:00:00", "10:02:02")])


def test_workers_that_fail_after_a_restart_keep_the_outage_open():
    log = failing_workers(NO_LOG, 1800)
    restart(log, 120)
    assert case_of(log).summary.status == "ongoing"


def test_a_restart_within_a_minute_of_errors_ends_nothing():
    log = failing_workers(NO_LOG, 170)
    restart(log, 130)
    restart(log, 170)
    assert web_rows(case_of(log)) == [("failing", "10:00:00", "10:02:52")]


def test_a_login_ends_errors_that_stopped_just_before_the_end_of_the_log():
    log = failing_workers(NO_LOG, 1780)
    log.say(1790, LOGIN)
    assert case_of(log).summary.status == "recovered"


def test_a_restart_at_the_end_of_the_log_shows_no_recovery():
    log = failing_workers(NO_LOG, 1795)
    restart(log, 1795)
    assert case_of(log).summary.status != "recovered"


@pytest.mark.parametrize(
    ("error", "has_started_since", "expected"),
    [
        pytest.param(UNRESOLVED, False, ["09:40:00"], id="the error names the file"),
        pytest.param(UNRESOLVED, True, [], id="it has worked since"),
        pytest.param("pmxcfs[50]: [main] crit: fuse_mount error: File exists", False, [], id="another error"),
    ],
)
def test_an_edit_is_the_trigger_only_if_the_first_start_after_it_names_it(error, has_started_since, expected):
    log = DaemonLog()
    log.say(-1200, EDIT_OF_HOSTS)
    if has_started_since:
        log.stop(-900, "pve-cluster")
        log.start(-900, "pve-cluster")
    log.say(0, error, "systemd[1]: pve-cluster.service: Failed with result 'exit-code'.")
    log.start(300, "pve-cluster")
    assert triggers(case_of(log)) == expected


def without_proxy(error):
    log = DaemonLog()
    log.say(0, f"pveproxy[90]: {error}", "systemd[1]: pveproxy.service: Failed with result 'exit-code'.")
    log.start(300, "pveproxy")
    return log


@pytest.mark.parametrize(("error", "expected"), [(SYNTAX_ERROR, ["09:40:00"]), (NO_MODULE, [])])
def test_the_file_in_which_perl_noticed_an_error_is_a_bystander(error, expected):
    log = without_proxy(error)
    log.say(-1200, EDIT_OF_HOSTS.replace("/etc/hosts", "/usr/share/perl5/PVE/Storage.pm"))
    assert triggers(case_of(log)) == expected


@pytest.mark.parametrize(
    ("package", "error", "expected"),
    [
        ("libpve-common-perl", NO_MODULE, ["09:50:00"]),
        ("libpve-common-perl", SYNTAX_ERROR, []),
        ("libpve-common-perl", NO_MODULE.replace("PVE/Cmd", "JSON").replace("PVE::Cmd", "JSON"), []),
        ("corosync", NO_MODULE, []),
    ],
)
def test_an_unfinished_upgrade_explains_only_a_module_that_it_can_contain(package, error, expected):
    log = without_proxy(error)
    day = log.files()["oak/var/log/syslog"][:10]
    dpkg = f"{day} 09:50:00 upgrade {package}:all 9.1 9.2\n{day} 09:50:01 status half-installed {package}:all 9.1\n"
    assert triggers(case_of(log, dpkg)) == expected


@pytest.mark.parametrize(("package", "expected"), [("libjson-perl", ["09:50:00"]), ("libyaml-perl", [])])
def test_only_the_removal_of_the_missing_module_is_the_trigger(package, expected):
    log = without_proxy(
        "Can't locate JSON.pm in @INC (you may need to install the JSON module) at /usr/bin/pveproxy line 9."
    )
    day = log.files()["oak/var/log/syslog"][:10]
    dpkg = (
        f"{day} 09:50:00 remove {package}:all 4.1-1 <none>\n{day} 09:50:01 status not-installed {package}:all <none>\n"
    )
    assert triggers(case_of(log, dpkg)) == expected


@pytest.mark.parametrize(
    ("episode", "rows", "trigger"),
    [
        ("customers-1/38", [("down", "18:18:20", "18:24:49")], []),
        ("customers-3/28", [("failing", "16:38:39", "16:40:04")], []),
        ("customers-4/30", [("down", "05:01:39", "05:05:33")], ["05:00:52"]),
        ("customers-4/33", [("failing", "06:03:40", "06:05:27")], ["06:03:29"]),
    ],
)
def test_recorded_outages_have_one_period_and_their_origin(episode, rows, trigger):
    case = analyze([str(next(EPISODES.glob(f"{episode}-*/cluster.tgz")))], PACK, Options(jobs=1))
    assert (web_rows(case), triggers(case)) == (rows, trigger)
