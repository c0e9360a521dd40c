from nodelog import boot, log, told

from pveforensics.history.nodes import services

SEGV = "systemd: pvestatd.service: Main process exited, code=killed, status=11/SEGV"
FAILED = "systemd: pvestatd.service: Failed with result 'signal'."
STARTED = "systemd: Started pvestatd.service - PVE Status Daemon."
PVESTATD = "service:pvestatd@alpha"


def test_crash_without_restart_stays_down():
    [(start, end, fields)] = told(services.track(log((100, SEGV), (100, FAILED))), PVESTATD, "down")
    assert (start, end, fields["ended"], fields["restarted"]) == (100, None, "crash", "no")


def test_restart_ends_it():
    [(start, end, fields)] = told(services.track(log((100, SEGV), (160, STARTED))), PVESTATD, "down")
    assert (start, end, fields["restarted"]) == (100, 160, "yes")


def test_restart_loop_is_one_outage_that_was_given_up():
    exited = "systemd: pve-cluster.service: Main process exited, code=exited, status=255/EXCEPTION"
    limit = "systemd: pve-cluster.service: Start request repeated too quickly."
    started = "systemd: Started pve-cluster.service - The Proxmox VE cluster filesystem."
    lines = [(100, exited), (101, started), (102, exited), (103, started), (104, exited), (104, limit)]
    [(start, end, fields)] = told(services.track(log(*lines)), "service:pve-cluster@alpha", "down")
    assert (start, end, fields["ended"], fields["restarts"]) == (100, None, "start_limit", "2")


def test_a_start_limit_keeps_the_exit_status_and_result_of_the_failure():
    lines = [
        (100, "systemd: pve-cluster.service: Main process exited, code=exited, status=255/EXCEPTION"),
        (100, "systemd: pve-cluster.service: Failed with result 'exit-code'."),
        (101, "systemd: pve-cluster.service: Start request repeated too quickly."),
        (101, "systemd: pve-cluster.service: Failed with result 'start-limit-hit'."),
    ]
    [(_, _, fields)] = told(services.track(log(*lines)), "service:pve-cluster@alpha", "down")
    assert (fields["ended"], fields["status"], fields["result"]) == ("start_limit", "255", "exit-code")


def test_a_main_process_that_ends_again_days_later_had_run_between():
    day = 86_400
    found = told(services.track(log((100, SEGV), (100, FAILED), (day, SEGV), (9 * day, SEGV))), PVESTATD, "down")
    assert [(start, end, fields["closed_by"]) for start, end, fields in found] == [
        (100, 100, "again"),
        (day, day, "again"),
        (9 * day, None, ""),
    ]


def test_a_service_killed_because_it_did_not_stop_has_not_crashed():
    late = "systemd: pve-cluster.service: State 'stop-sigterm' timed out. Killing."
    killed = "systemd: pve-cluster.service: Main process exited, code=killed, status=9/KILL"
    [(_, _, fields)] = told(services.track(log((100, late), (100, killed))), "service:pve-cluster@alpha", "down")
    assert fields["ended"] == "hang"


def test_a_second_pmxcfs_that_gives_up_is_not_a_failure():
    refused = "pmxcfs: [main] crit: unable to acquire pmxcfs lock: Resource temporarily unavailable"
    assert services.track(log((100, refused))) == ()


def test_a_failure_carries_the_daemon_s_own_words():
    words = "pmxcfs: [main] crit: fuse_mount error: File exists"
    [(_, _, fields)] = told(services.track(log((100, words))), "service:pve-cluster@alpha", "down")
    assert fields["reason"] == "fuse_mount error: File exists"


def test_a_daemon_that_logs_again_has_been_restarted():
    [(_, end, fields)] = told(
        services.track(log((100, SEGV), (900, "pvestatd: status update time (7.100 seconds)"))), PVESTATD, "down"
    )
    assert (end, fields["closed_by"]) == (900, "alive")


def test_crash_in_user_space_names_its_daemon():
    trap = "kernel: traps: pvestatd[2220] general protection fault ip:5a604c85ee3a sp:7fff60e65990 error:0 in perl[5a604c767000+195000]"
    assert [end for _, end, _ in told(services.track(log((None, trap))), PVESTATD, "down")] == [None]
    assert services.track(log((100, trap.replace("pvestatd[", "mysqld[")))) == ()


def test_manual_stops_reloads_and_benign_exits_are_not_failures():
    stopping = "systemd: Stopping pvestatd.service - PVE Status Daemon..."
    term = "systemd: pvestatd.service: Main process exited, code=killed, status=15/TERM"
    hurried = "systemd: pvestatd.service: Main process exited, code=exited, status=143/n/a"
    reload_helper = "systemd: pveproxy.service: Control process exited, code=exited, status=1/FAILURE"
    assert services.track(log((100, stopping), (101, term), (101, FAILED))) == ()
    assert services.track(log((100, stopping), (101, hurried))) == ()
    assert services.track(log((100, reload_helper))) == ()


def test_a_service_that_ends_with_its_node_has_not_failed():
    assert services.track(log((100, SEGV), (100, FAILED), boots=[boot("alpha", 0, 150, "clean", 300)])) == ()


def test_units_that_do_not_matter_and_corosync_are_left_alone():
    for unit in ("user@1000", "session-3", "101.scope", "corosync", "apt-daily"):
        name = unit if "." in unit else f"{unit}.service"
        assert services.track(log((100, f"systemd: {name}: Failed with result 'exit-code'."))) == ()


def test_a_base_service_is_distinguished_from_a_proxmox_daemon():
    [(_, _, fields)] = told(
        services.track(log((100, "systemd: chrony.service: Failed with result 'exit-code'."))),
        "service:chrony@alpha",
        "down",
    )
    assert fields["own"] == ""


SKIPPED = "pve-ha-lrm: temporary inconsistent cluster state (cfs restart?), skip round"
SENT = "pmxcfs: [dcdb] crit: cpg_send_message failed: 9"
PMXCFS = "service:pve-cluster@alpha"


def test_round_after_round_skipped_is_a_stuck_cluster_file_system():
    [(start, end, fields)] = told(
        services.track(log(*((when, SKIPPED) for when in (100, 120, 140)))), PMXCFS, "blocked"
    )
    assert (start, end, fields["count"]) == (100, 140, "3")
    assert services.track(log((100, SKIPPED))) == ()


def test_without_quorum_or_corosync_it_is_a_consequence():
    lost, gained = (
        "corosync:   [QUORUM] This node is within the non-primary component and will NOT provide any services.",
        ("corosync:   [QUORUM] This node is within the primary component and will provide service."),
    )
    lines = [(50, lost), *((when, SENT) for when in (100, 101, 102, 103)), (200, gained)]
    assert services.track(log(*lines)) == ()
    assert told(services.track(log((50, gained), *((when, SENT) for when in (100, 101, 102)))), PMXCFS, "blocked")


def test_sync_heals_it():
    synced = "pmxcfs: [dcdb] notice: all data is up to date"
    [(_, end, fields)] = told(
        services.track(log(*((when, SENT) for when in (100, 101, 102)), (103, synced))), PMXCFS, "blocked"
    )
    assert (end, fields["closed_by"]) == (103, "synced")


def test_refusals_during_a_restart_are_ignored_but_a_minute_of_them_counts():
    refused = "pvestatd: ipcc_send_rec[1] failed: Connection refused"
    assert services.track(log(*((when, refused) for when in (100, 101, 102)))) == ()
    [(start, _, fields)] = told(
        services.track(log(*((when, refused) for when in (100, 110, 120, 160)))), PMXCFS, "blocked"
    )
    assert (start, fields["how"]) == (100, "refused")


def test_silence_after_a_database_error_is_not_a_recovery():
    error = "pmxcfs: [database] crit: commit transaction failed: database or disk is full#010"
    [(_, _, fields)] = told(services.track(log((100, error))), PMXCFS, "blocked")
    assert fields["closed_by"] == ""
