"""The report names a time, a node or a lasting state only as far as the logs show it."""

from pve import case

MIGRATION = """\
2026-03-14 02:10:00 starting migration of VM 101 to node 'beta' (192.0.2.2)
2026-03-14 02:10:01 starting VM 101 on remote node 'beta'
2026-03-14 02:10:03 ERROR: online migrate failure - remote command failed with exit code 255
2026-03-14 02:10:04 ERROR: migration finished with problems (duration 00:00:04)
TASK ERROR: migration problems
"""
CRASH = """\
Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
Mar 14 01:00:01 alpha sshd[2102]: Server listening on 0.0.0.0 port 22.
Mar 14 01:00:02 alpha pveproxy[2103]: worker exit
Mar 14 01:10:00 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV
Mar 14 01:10:00 alpha systemd[1]: pvestatd.service: Failed with result 'signal'.
"""


def test_a_migration_log_in_the_directory_of_its_target_names_no_source():
    titles = [each.title for each in case({"beta/task-qmigrate-101.log": MIGRATION}).findings]
    assert "The migration of VM 101 to beta failed" in titles


def test_later_kernel_lines_do_not_show_that_a_service_stayed_down():
    def is_ongoing(later):
        return bool(case({"alpha/var/log/syslog.1": CRASH, "alpha/var/log/syslog": later}).at_end.ongoing)

    assert is_ongoing("Mar 15 01:00:00 alpha CRON[2101]: (root) CMD (true)\n")
    assert not is_ongoing("Mar 15 01:00:00 alpha kernel: tap101i0: entered promiscuous mode\n")


def test_repeated_moves_end_with_the_last_one():
    move = "service 'vm:101': state changed from 'started' to 'migrate'  (node = alpha, target = beta)"
    log = "".join(f"Mar 14 01:1{minute}:00 alpha pve-ha-crm[2061]: {move}\n" for minute in range(6))
    (moved,) = [each for each in case({"alpha/var/log/syslog": log}).findings if each.rule == "moved-back-and-forth"]
    assert moved.end.seconds_since(moved.start) == 300
