"""A page under a default name never takes the place of somebody's work, and a repeated run leaves no copies."""

import pytest
from support.command_line import run

REPORT = "site-postmortem.html"
COROSYNC_CONF = """totem {{
  cluster_name: {customer}
}}
nodelist {{
  node {{
    name: {customer}1
    nodeid: 1
    ring0_addr: 192.0.2.1
  }}
  node {{
    name: {customer}2
    nodeid: 2
    ring0_addr: 192.0.2.2
  }}
}}
"""
SAVED_BRIEF = (
    '<!doctype html>\n<html lang="en">\n<head>\n<meta name="generator" content="pveforensics">\n'
    '<title xmlns="http://www.w3.org/1999/xhtml">A power cut.</title>\n<style></style>\n'
)
SAVED_PAGE = (
    '<!doctype html>\n<html lang="en"><head>\n<meta name="generator" content="pveforensics">\n'
    '<meta name="pveforensics-format" content="pveforensics.page/1"><title>A power cut.</title>\n<style></style>\n'
)


@pytest.fixture
def desk(tmp_path, without_browser):  # noqa: ARG001 - a fixture cannot have the mark usefixtures
    """A directory with the bundles of two customers, which have the same name."""
    for customer in ("heron", "stork"):
        site = tmp_path / customer / "site"
        site.mkdir(parents=True)
        lines = (f"2026-03-14T0{hour}:17:01+00:00 {customer}1 pveproxy[90]: worker 7 started\n" for hour in range(9))
        (site / "syslog").write_text("".join(lines))
        (site / "corosync.conf").write_text(COROSYNC_CONF.format(customer=customer))
    return tmp_path


def pages(directory):
    return {path.name: path.read_text() for path in directory.glob("*.html")}


def succeed(*arguments, cwd):
    done = run(*arguments, cwd=cwd)
    assert done.returncode == 0, done.stderr
    return done


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("analyze {}/site", "site-postmortem"),
        ("analyze {}/site --redact", "redacted-postmortem"),
        ("whatif {}/site --open", "site-whatif"),
        ("compare {0}/site {0}/site --open", "site-compare"),
    ],
)
def test_the_page_of_another_input_is_kept_and_that_of_the_same_input_is_replaced(desk, command, name):
    succeed(*command.format("heron").split(), "--now", "2026-03-15T00:00Z", cwd=desk)
    (first,) = pages(desk).values()
    done = succeed(*command.format("stork").split(), "--now", "2026-03-15T00:00Z", cwd=desk)
    assert f"The earlier {name}.html was kept as {name}-1.html." in done.stderr
    assert pages(desk)[f"{name}-1.html"] == first != pages(desk)[f"{name}.html"]
    done = succeed(*command.format("stork").split(), "--now", "2026-03-16T00:00Z", cwd=desk)
    assert "was kept" not in done.stderr
    assert pages(desk).keys() == {f"{name}.html", f"{name}-1.html"}


@pytest.mark.parametrize(
    ("earlier", "later", "is_kept"),
    [
        ("--cause UPS", "", True),
        ("--cause UPS", "--cause Switch", True),
        ("--note Called", "--fix Cable", True),
        ("--outage heron1 --at 03:00", "--outage heron1 --at 05:00", True),
        ("--outage heron1 --at 03:00 --ended 03:10", "--outage heron1 --at 03:00", True),
        ("--since 04:00", "", True),
        ("--cause UPS", "--cause UPS --fix Battery", False),
        ("", "--outage heron1 --at 03:00", True),
        ("", "--cause UPS", False),
    ],
)
def test_a_report_is_kept_if_the_new_one_lacks_something_that_was_typed(desk, earlier, later, is_kept):
    succeed("analyze", "heron/site", *earlier.split(), cwd=desk)
    first = pages(desk)[REPORT]
    succeed("analyze", "heron/site", *later.split(), cwd=desk)
    assert pages(desk).get("site-postmortem-1.html") == (first if is_kept else None)


def test_render_keeps_a_statement_that_the_json_report_lacks(desk):
    succeed("analyze", "heron/site", "--json", "site.json", cwd=desk)
    succeed("render", "site.json", "--cause", "The UPS failed.", cwd=desk)
    assert pages(desk).keys() == {REPORT}
    succeed("render", "site.json", cwd=desk)
    assert [name for name, page in pages(desk).items() if "The UPS failed" in page] == ["site-postmortem-1.html"]


def test_edited_and_unknown_files_get_the_next_free_number(desk):
    succeed("analyze", "heron/site", cwd=desk)
    earlier = [pages(desk)[REPORT].replace("Incident report", "Our report"), SAVED_BRIEF, "<p>Written by hand.</p>"]
    for text in earlier:
        (desk / REPORT).write_text(text)
        succeed("analyze", "heron/site", cwd=desk)
    assert [pages(desk)[f"site-postmortem-{number}.html"] for number in (1, 2, 3)] == earlier


@pytest.mark.parametrize("command", ["analyze .", "whatif . --open"])
def test_a_page_within_its_input_leaves_no_copies(desk, command):
    for _ in range(3):
        succeed(*command.split(), cwd=desk / "heron/site")
    assert len(pages(desk / "heron/site")) == 1


def test_a_name_that_was_typed_is_replaced(desk):
    for customer in ("heron", "stork"):
        succeed("analyze", f"{customer}/site", "--cause", customer, "-o", REPORT, "--brief", "brief.html", cwd=desk)
    assert {name: "heron" in page for name, page in pages(desk).items()} == {REPORT: False, "brief.html": False}


@pytest.mark.parametrize("option", ["-o", "--brief", "--markdown"])
@pytest.mark.parametrize("saved", [SAVED_BRIEF, SAVED_PAGE], ids=["of 0.11.0", "with its format"])
def test_a_page_that_was_saved_from_the_editor_is_never_replaced(desk, option, saved):
    (desk / "incident-brief.html").write_text(saved)
    done = run("analyze", "heron/site", option, "incident-brief.html", cwd=desk)
    assert (done.returncode, pages(desk)) == (2, {"incident-brief.html": saved})
    assert "saved from the editor" in done.stderr


@pytest.mark.parametrize("options", [[], ["--all"]])
def test_a_timeline_replaces_its_own_csv(desk, options):
    for customer in ("heron", "stork"):
        succeed("timeline", f"{customer}/site", "--all", "-o", "lines.csv", cwd=desk)
    succeed("timeline", "heron/site", *options, "-o", "lines.csv", cwd=desk)
    assert "stork" not in (desk / "lines.csv").read_text()
