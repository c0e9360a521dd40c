"""The options of a case, and analyzing its files again with others."""

import errno
import json
import re
import shutil
from pathlib import Path

import pytest
from support.uploads import BROWSER, start_hanging_case, stored_files

from pveforensics.serve.case_options import read_options, split_zones, times_of_outage

CHOSEN = {
    "ticket_number": "INC-4711",
    "timezone": "Asia/Tokyo, alpha=UTC",
    "guest": "105",
    "logs_since": "-2h",
    "logs_until": "2026-03-14 03:00",
    "ended": "02:20",
    "outage_timezone": "America/New_York",
    "outage": "shop, web:alpha",
    "at": "02:15",
    "notes": "02:20 Replaced the cable\n\nTicket 7",
    "cause": "The switch rebooted.",
    "fix": "Replaced the switch.",
    "guest_logs": "105=a",
    "accept": "- rule: one-corosync-link\n  reason: Known",
}
UPLOADS = {
    "query": lambda client, options: client.put("/a", params=options, content=b"x"),
    "form": lambda client, options: client.post("/cases", data=options, files={"bundle": ("a", b"x")}),
    "json": lambda client, options: client.post("/cases", json={"files": [{"name": "a", "size": 0}], **options}),
}


def finished(client, answer):
    return client.get(answer.json()["page"], params={"wait": 50}).json()


def analyze_again(client, case, **options):
    return client.post(case["page"], data={"do": "analyze", **options})


def test_every_kind_of_upload_passes_its_options_to_the_analysis(client):
    for upload in UPLOADS.values():
        case = finished(client, upload(client, CHOSEN))
        assert {name: case[name] for name in CHOSEN} == CHOSEN
        assert client.get(case["postmortem"]).json() == CHOSEN


def test_secrets_in_notes_are_neither_shown_nor_stored(client, data):
    secret = "Root password changed to Xk7pLq92"
    case = finished(client, UPLOADS["query"](client, {"notes": f"Ticket 7\n{secret}", "cause": secret, "fix": secret}))
    page = client.get(case["page"], headers=BROWSER).text
    assert "Root password changed to ****" in page
    (state,) = data.rglob("state.json")
    assert "Xk7pLq92" not in page + json.dumps(case) + state.read_text()


def test_an_invalid_option_is_refused_and_nothing_is_stored(client, data):
    mistakes = [
        ({"timezone": "Europe/Atlantis"}, '"Time zone of the logs" (Europe/Atlantis): The time zone is unknown.'),
        ({"timezone": "UTC, alpha="}, '"Time zone of the logs" (): The time zone is unknown.'),
        ({"outage_timezone": "Berlin"}, '"Time zone of these times" (Berlin): The time zone is unknown.'),
        ({"outage_timezone": "UTC+25"}, '"Time zone of these times" (UTC+25): The time zone is unknown.'),
        ({"timezone": "=UTC"}, '"Time zone of the logs" names no node'),
        ({"ticket_number": "7" * 501}, '"Ticket number" is longer than 500 characters.'),
        ({"ticket_number": "7" * 5000}, '"Ticket number" is longer than 500 characters.'),
        ({"guest": "a\x1bb"}, '"Limit to one guest" contains a control character.'),
        ({"notes": "Ticket 7\n25:61 Done"}, '"Notes" begins with an invalid time.'),
        ({"at": "soon"}, '"Since when" (soon): Expected a time such as'),
        ({"at": "02:15", "ended": "02:20"}, '"Until when" needs "What was out" and "Since when"'),
        ({"outage": "shop", "at": "02:15", "ended": "soon"}, '"Until when" (soon): Expected a time'),
        ({"logs_since": "soon"}, '"Start time" (soon): Expected a time'),
        (
            {"logs_since": "2026-03-15 10:00", "logs_until": "2026-03-14 10:00"},
            '"Start time" 2026-03-15 10:00 is later than "End time"',
        ),
        ({"guest_logs": "shop"}, '"Uploaded logs of guests" (shop): The value is not valid.'),
        ({"accept": "- rule: a\0"}, '"Accept file" contains a control character.'),
    ]
    for upload in UPLOADS.values():
        for options, reason in mistakes:
            answer = upload(client, options)
            assert answer.status_code == 400
            assert answer.json()["reason"].startswith(reason)
            assert answer.json()["field"] == ("logs_since" if "logs_since" in options else [*options][-1])
    too_long = UPLOADS["form"](client, {"accept": "#" * 32_001})
    assert too_long.json()["reason"] == '"Accept file" is longer than 32,000 characters.'
    assert UPLOADS["json"](client, {"guest": ["105"]}).status_code == 400
    assert stored_files(data) == []


def test_a_mistake_in_a_form_keeps_all_that_was_typed(client):
    page = client.put("/a?guest=105", content=b"x").json()["page"]
    typed = {"outage": "<shop>", "at": "soon", "guest": "", "notes": "Called the owner"}
    answers = {
        "again": client.post(page, data={"do": "analyze", **typed}, headers=BROWSER),
        "upload": client.post("/cases", data=typed, files={"bundle": ("a", b"x")}, headers=BROWSER),
    }
    for form, answer in answers.items():
        assert answer.status_code == 400
        values = dict(re.findall(f'id="{form}-\\w+" name="(\\w+)" value="(.*?)"', answer.text))
        assert (values["outage"], values["at"], values["guest"]) == ("&lt;shop&gt;", "soon", "")
        assert "Called the owner</textarea>" in answer.text
        assert re.findall(r'<input[^>]* id="([\w-]+)"[^>]* aria-invalid', answer.text) == [f"{form}-at"]
    assert client.get("/").json()["total"] == 1


def test_the_search_finds_a_date_as_the_list_shows_it_and_a_stated_guest(client):
    client.put("/a?outage=node:beta", content=b"x")
    found = ("14 Mar", "14 march 2026", "lab 14. Mar", "2026-03-14", "shop", "beta")
    for query in (*found, "4 Mar", "14 Apr", "14 Mar gamma", "(" * 2):
        assert client.get("/", params={"q": query}).json()["total"] == (query in found), query


def test_time_zones_are_separated_by_commas():
    assert split_zones("beta = +02:00, Asia/Tokyo,") == ("Asia/Tokyo", {"beta": "+02:00"})


@pytest.mark.parametrize(
    ("typed", "zone"),
    [("UTC+2", "+02:00"), ("gmt -3:30", "-03:30"), ("+0545", "+05:45"), ("CEST", "+02:00"), ("Etc/GMT+2", "Etc/GMT+2")],
)
def test_a_time_zone_can_be_an_offset(typed, zone):
    options = read_options({"timezone": f"{typed}, beta={typed}", "at": "09:15", "outage_timezone": typed})
    assert split_zones(options.timezone) == (zone, {"beta": zone})
    assert times_of_outage(options) == (f"09:15 {zone}", None)


@pytest.mark.usefixtures("quick_child")
def test_a_ticket_number_can_be_changed_and_found_after_a_restart(serving):
    with serving() as client:
        case = client.put("/a?ticket_number=1&guest=105", content=b"x").json()
        client.put("/b", content=b"x")
        assert client.post(case["page"], data={"do": "ticket"}).status_code == 400
        changed = client.post(case["page"], data={"do": "ticket", "ticket_number": " INC-4711 ", "guest": "9"}).json()
        assert (changed["ticket_number"], changed["guest"]) == ("INC-4711", "105")
    with serving() as client:
        (found,) = client.get("/?q=inc-47").json()["cases"]
        assert found["id"] == case["id"]
        assert "Ticket INC-4711" in client.get("/", headers=BROWSER).text
        assert client.post(found["page"], data={"do": "ticket", "ticket_number": ""}).json()["ticket_number"] is None


def test_a_second_analysis_is_a_case_that_ends_with_the_first(client, data):
    first = client.put("/a?ticket_number=7", content=b"x").json()
    second = finished(client, analyze_again(client, first, guest="105"))
    assert client.get(second["postmortem"]).json() == dict.fromkeys(CHOSEN) | {"ticket_number": "7", "guest": "105"}
    assert (second["source"], second["until"]) == (first["id"], first["until"])
    assert client.get(first["page"]).json() == first
    assert f'href="/cases/{second["id"]}">Analysis 2</a>: Guest 105<' in client.get(first["page"], headers=BROWSER).text

    assert analyze_again(client, first, guest="105").json()["id"] == second["id"]
    assert analyze_again(client, second, guest="").json()["id"] == first["id"]
    third = finished(client, analyze_again(client, second, timezone="UTC"))
    assert (third["source"], third["guest"]) == (first["id"], "105")

    client.delete(second["page"])
    assert [case["id"] for case in client.get("/").json()["cases"]] == [third["id"], first["id"]]
    client.delete(first["page"])
    assert stored_files(data) == []


def test_another_analysis_is_offered_the_subjects_of_the_first(client, data):
    first = client.put("/a", content=b"x").json()
    assert client.get(first["page"], headers=BROWSER).status_code == 200  # The quick child writes no valid list.
    choices = [{"subject": "vm:105", "label": "VM 105 (<shop>)", "kind": "guest"}]
    (data / "cases" / first["id"] / "subjects.json").write_text(json.dumps(choices))
    option = '<option value="vm:105">VM 105 (&lt;shop&gt;)</option>'
    assert option in client.get(first["page"], headers=BROWSER).text
    assert client.get(f"{first['page']}/subjects.json").status_code == 404


def test_files_are_copied_where_they_cannot_be_linked(client, data, monkeypatch):
    def refuse_link(*_):
        raise OSError(errno.EPERM, "Operation not permitted")

    monkeypatch.setattr(Path, "hardlink_to", refuse_link)
    second = analyze_again(client, client.put("/a", content=b"log").json(), guest="105").json()
    assert (data / "cases" / second["id"] / "bundles/file-1/a").read_bytes() == b"log"


@pytest.mark.usefixtures("quick_child")
def test_an_interrupted_deletion_leaves_no_second_analysis(serving, data):
    with serving() as client:
        first = client.put("/a", content=b"x").json()
        finished(client, analyze_again(client, first, guest="105"))
    shutil.rmtree(data / "cases" / first["id"])
    with serving() as client:
        assert client.get("/").json()["total"] == 0


def test_a_failed_case_is_corrected_in_place_and_a_running_one_is_not(client):
    failed = client.put("/a?guest=unknown", content=b"x").json()
    assert '<option value="vm:105">' in client.get(failed["page"], headers=BROWSER).text
    corrected = finished(client, analyze_again(client, failed, guest="105"))
    assert (failed["state"], corrected["state"], corrected["id"]) == ("failed", "done", failed["id"])
    path, _ = start_hanging_case(client)
    assert client.post(path, data={"do": "analyze", "guest": "105"}).status_code == 409


@pytest.mark.usefixtures("quick_child")
def test_a_case_of_an_earlier_release_has_no_options(serving, data):
    with serving() as client:
        directory = data / "cases" / client.put("/a", content=b"x").json()["id"]
    state = json.loads((directory / "state.json").read_text())
    del state["options"], state["source"], state["analysis"], state["has_named_folders"]
    (directory / "bundles/file-1").rename(directory / "bundles/0")
    (directory / "state.json").write_text(json.dumps(state))
    (directory / "jira.txt").unlink()
    with serving() as client:
        (case,) = client.get("/").json()["cases"]
        assert (case["guest"], case["complete"]) == (None, True)
        assert "jira.txt?download" in client.get(case["page"], headers=BROWSER).text
        assert client.get(case["jira"]).text == "jira.txt"
        second = finished(client, analyze_again(client, case, guest="105"))
        assert (data / "cases" / second["id"] / "bundles/0/a").read_bytes() == b"x"


@pytest.mark.usefixtures("quick_child")
def test_each_analysis_has_its_own_file_names_also_if_an_earlier_release_stored_it(serving, data):
    def list_names(client, output):
        cases = client.get("/").json()["cases"]
        return [client.get(case[output]).headers["Content-Disposition"].split('"')[1] for case in cases]

    names = [f"lab-1-2026-03-14-{part}report.html" for part in ("analysis-3-", "analysis-2-", "")]
    with serving() as client:
        first = client.put("/a", content=b"x").json()
        for guest in ("105", "106"):
            finished(client, analyze_again(client, first, guest=guest))
        assert [case["guest"] for case in client.get("/").json()["cases"]] == ["106", "105", None]
        assert list_names(client, "report") == names
        assert list_names(client, "redacted")[0] == "2026-03-14-analysis-3-redacted-report.html"
    for path in data.glob("cases/*/state.json"):
        state = json.loads(path.read_text())
        del state["analysis"]
        path.write_text(json.dumps(state))
    with serving() as client:
        assert list_names(client, "report") == names
