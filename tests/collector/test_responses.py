"""Whether the web interface and the gateway respond. `ping` and `ip` are stubs, so no packet is sent."""

import gzip
import shutil
import tarfile

import pytest
from fake_node import QUIET, build

from pveforensics.sources.documents import read_document

TEN = 1773565200  # 15 March 2026, 10:00 in the log's time zone.


def requests(*entries):
    line = '::ffff:10.6.0.20 - tulip@pve [15/03/2026:{} +0100] "GET {} HTTP/1.1" {} -\n'
    return "".join(line.format(*entry.split()) for entry in entries)


FILES = {
    "var/log/pveproxy/access.log.2.gz": gzip.compress(requests("10:00:05 / 200", "10:00:09 / 500").encode()),
    "var/log/pveproxy/access.log": requests(
        "10:00:10 /api2/json/tulip 595", "10:00:11 /tulip 500", "10:01:30 / 500", "10:01:40 / 200", "99:99:99 /x 200"
    ),
}
IP = """case $* in
route) echo 'default via 192.0.2.1 dev vmbr0'; echo '10.8.0.0/24 via 192.0.2.9 dev vmbr0' ;;
'neigh show to 192.0.2.1 dev vmbr0')
    if [ -e "$TMPDIR/asked" ]; then state=SETTLED; else state=DELAY; fi
    touch "$TMPDIR/asked"
    echo "192.0.2.1 lladdr 02:00:00:00:00:01 $state" ;;
esac"""


def collect(home, files=FILES, queries="*", **stubs):
    """Return the collected files. Only the queries that match the shell pattern run, because Perl starts slowly."""
    perl = f'case $2 in {queries}) exec {shutil.which("perl")} "$@" ;; esac'
    node = build(home, files=files, stubs=QUIET | {"perl": perl} | stubs)
    with tarfile.open(node.bundle("alpha.tgz", "--command-limit", "30")) as archive:
        return {member.name: archive.extractfile(member).read() for member in archive if member.isfile()}


def rows_of(files, query, *columns):
    path = f"alpha/commands/{query}.txt"
    (dump,) = read_document(path, files[path], None).snapshots
    assert "is_cut" not in dump.fields
    return [tuple(row[column] for column in columns) for row in dump.rows if row[columns[-1]]]


def test_statuses_are_counted_by_minute_and_the_start_page_keeps_its_order(tmp_path):
    files = collect(tmp_path)
    assert rows_of(files, "web-statuses", "time", "counts") == [
        (str(TEN), "200:1 500:2 595:1"),
        (str(TEN + 60), "200:1 500:1"),
    ]
    series = [tuple(map(int, row)) for row in rows_of(files, "web-statuses", "time", "last", "status", "requests")]
    assert series == [(TEN + 5, TEN + 5, 200, 1), (TEN + 9, TEN + 90, 500, 2), (TEN + 100, TEN + 100, 200, 1)]
    assert [path for path, data in files.items() if b"tulip" in data or b"10.6.0.20" in data] == []


@pytest.mark.parametrize(
    ("exit_code", "settled", "expected"),
    [(0, "FAILED", ("yes", "DELAY")), (1, "REACHABLE", ("no", "REACHABLE")), (1, "FAILED", ("no", "FAILED"))],
)
def test_only_the_gateway_is_pinged_and_a_lost_ping_waits_for_arp(tmp_path, exit_code, settled, expected):
    ping = f'echo "$*" >>{tmp_path}/pings; exit {exit_code}'
    files = collect(tmp_path, ping=ping, ip=IP.replace("SETTLED", settled))
    assert rows_of(files, "gateway-replies", "address", "replies", "state") == [("192.0.2.1", *expected)]
    assert (tmp_path / "pings").read_text() == "-n -q -c 1 -W 1 -I vmbr0 192.0.2.1\n"


def test_the_requests_of_a_script_displace_no_others(tmp_path):
    line = '10.6.0.20 - {} [15/03/2026:10:00:00 +0100] "{} HTTP/1.1" 200 9\n'
    routine = (
        f"DELETE /api2/json/cluster/firewall/ipset/banned/10.7.{host // 250}.{host % 250}" for host in range(2500)
    )
    log = line.format("ada@pve", "PUT /api2/json/storage/nas") + "".join(
        line.format("bot@pve", each) for each in routine
    )
    listing = collect(tmp_path, {"var/log/pveproxy/access.log": log})["alpha/commands/web-changes.txt"].decode()
    assert (listing.count("user=ada@pve"), listing.count("user=bot@pve")) == (1, 200)


def polls(address, user, period_s, *silences):
    """Return the requests of a client in the half hour after 10:00, except in some periods."""
    seconds = (
        second for second in range(0, 1800, period_s) if not any(first < second < last for first, last in silences)
    )
    return [(second, address, user) for second in seconds]


BROWSER, MONITOR = ("10.6.0.20", "tulip@pve"), ("10.6.0.21", "monitor@pve!poll")


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        (polls(*BROWSER, 15, (600, 750)) + polls(*MONITOR, 60, (600, 750)), [(600, 750, 2, 15)]),
        (polls(*BROWSER, 15, (600, 750)) + polls(*MONITOR, 60), []),
        (polls(*BROWSER, 15, (600, 750)) + polls(*MONITOR, 300), []),
        (polls(*BROWSER, 15, (300, 1800)) + polls(*MONITOR, 60, (600, 900)), []),
        (polls(*BROWSER, 15, (600, 1500)) + polls(*MONITOR, 60, (600, 900)), []),
        (polls(*BROWSER, 15, (600, 750)) + polls(BROWSER[0], MONITOR[1], 60, (600, 750)), []),
        (
            polls(*BROWSER, 15, (600, 750)) + polls(*MONITOR, 60, (600, 750)) + [(680, "::ffff:127.0.0.1", "-")],
            [(600, 750, 2, 15)],
        ),
    ],
    ids=["both", "one", "not due", "one had left", "one stays away", "one machine", "local request"],
)
def test_a_pause_needs_two_clients_that_stop_and_resume_together(tmp_path, entries, expected):
    line = '{} - {} [15/03/2026:10:{:02}:{:02} +0100] "GET /api2/json/version HTTP/1.1" 200 9\n'
    log = "".join(line.format(address, user, *divmod(second, 60)) for second, address, user in sorted(entries))
    files = collect(tmp_path, {"var/log/pveproxy/access.log": log}, queries="web_pauses")
    rows = [tuple(map(int, row)) for row in rows_of(files, "web-pauses", "time", "last", "clients", "period_s")]
    assert rows == [(TEN + first, TEN + last, *clients) for first, last, *clients in expected]
    assert b"10.6.0.2" not in files["alpha/commands/web-pauses.txt"]
