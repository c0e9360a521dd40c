"""Nothing is shown without the key, and other sites cannot use a signed-in browser."""

import json
import sys
from urllib.parse import urlsplit

import pytest
from support.uploads import BROWSER, eventually


def sign_out(client):
    return client.headers.pop("Authorization").removeprefix("Bearer ")


def test_every_address_needs_the_key(client):
    page = client.put("/secret.tgz", content=b"x").json()["page"]
    sign_out(client)
    outputs = [f"{page}/report.html", f"{page}/redacted.html"]
    reads = ["/", "/?key=wrong", "/?key=%C3%A4", "/collect.sh", "/missing", page, *outputs]
    writes = [("PUT", "/a"), ("PUT", "/out/a"), ("POST", "/cases"), ("POST", page), ("DELETE", page)]
    for method, path in [*(("GET", path) for path in reads), *writes]:
        for headers in ({}, BROWSER, {"Authorization": "Bearer wrong"}):
            answer = client.request(method, path, headers=headers)
            assert answer.status_code == 401, (method, path)
            assert "secret.tgz" not in answer.text


def test_the_key_in_the_address_becomes_a_cookie(client):
    key = sign_out(client)
    answer = client.get(f"/?q=lab&key={key}", headers=BROWSER)
    assert (answer.status_code, answer.headers["Location"]) == (303, "/?q=lab")
    assert key not in answer.headers["Set-Cookie"]
    assert "HttpOnly" in answer.headers["Set-Cookie"]
    assert client.get("/", headers=BROWSER).status_code == 200


def test_the_sign_in_page_says_why_it_appears(client):
    page = client.put("/a", content=b"x").json()["page"]
    sign_out(client)
    assert "key is wrong" not in client.get("/", headers=BROWSER).text
    assert "key is wrong" in client.get("/?key=wrong", headers=BROWSER).text
    expired = client.post(page, data={"do": "delete"}, headers=BROWSER).text
    assert ("nothing was changed" in expired, f'action="/cases/{page.rpartition("/")[2]}"' in expired) == (True, True)


def test_signing_in_redirects_to_this_server_only(client):
    answer = client.get(f"{client.base_url}//other.example/?key={sign_out(client)}")
    assert answer.headers["Location"] == "/other.example/"


@pytest.mark.usefixtures("quick_child")
def test_behind_a_proxy_links_and_the_cookie_use_the_public_address(start):
    client = start(url="https://reports.example")
    case = client.put("/a", content=b"x", headers={"Host": "reports.example", "X-Remote-User": "desk1"}).json()
    assert (case["page"], case["by"]) == (f"https://reports.example/cases/{case['id']}", "desk1")
    assert "-u USER" in client.get("/", headers={**BROWSER, "X-Remote-User": "desk1"}).text
    assert "-u USER" not in client.get("/", headers=BROWSER).text
    assert "Secure" in client.get(f"/?key={sign_out(client)}").headers["Set-Cookie"]


def test_other_sites_and_other_host_names_are_refused(client):
    for headers in ({"Origin": "null"}, {"Origin": "http://127.0.0.1"}, {"Sec-Fetch-Site": "same-site"}):
        assert client.put("/a", content=b"x", headers=headers).status_code == 403
    for host in ("other.example", "other.example@localhost", "[", ""):
        assert client.get("/", headers={"Host": host}).status_code == 400
    assert client.put("/a", content=b"x", headers={"Origin": str(client.base_url)}).status_code == 200


def test_every_answer_has_strict_headers(client):
    report = client.put("/a", content=b"x").json()["report"]
    for path in ("/", "/missing", "/out/missing", "/collect.sh", report):
        headers = client.get(path, headers=BROWSER).headers
        assert (headers["X-Content-Type-Options"], headers["Cache-Control"]) == ("nosniff", "no-store")
        assert "frame-ancestors 'none'" in headers["Content-Security-Policy"]
        assert "Server" not in headers
    assert headers["Content-Security-Policy"].startswith("sandbox ")


@pytest.mark.parametrize("name", ["state.json", "outside.html", "bundles", "%2E%2E"])
def test_only_the_outputs_of_a_case_are_served(client, name):
    page = client.put("/a", content=b"x").json()["page"]
    assert client.get(f"{page}/{name}").status_code == 404


def test_an_outside_link_replaces_the_last_one_and_ends_with_its_time_or_its_case(client):
    case = client.put("/a", content=b"x").json()

    def new_link(duration):
        return client.post(case["page"], data={"do": "link", "for": duration}).json()["link"]

    first, second = new_link("7d"), new_link("999d")
    assert second["until"] == case["until"]
    assert client.get(first["address"]).status_code == 404
    assert client.get(second["address"], headers={"Authorization": ""}).text == "redacted.html"
    assert new_link("0") is None
    assert client.get(second["address"]).status_code == 404
    new_link("1s")
    eventually(lambda: client.get(case["page"]).json()["link"] is None)
    last = new_link("7d")
    client.delete(case["page"])
    assert client.get(last["address"]).status_code == 404


@pytest.mark.usefixtures("quick_child")
def test_a_revoked_link_stays_revoked_and_leaves_its_case(serving):
    with serving() as client:
        page = "/cases/" + client.put("/a", content=b"x").json()["id"]
        address = client.post(page, data={"do": "link"}).json()["link"]["address"]
        link = urlsplit(address).path
        assert client.get(link).status_code == 200
        assert client.post(page, data={"do": "revoke"}).json()["link"] is None
        assert client.get(link).status_code == 404
    with serving() as client:
        assert (client.get(link).status_code, client.get(f"{page}/report.html").status_code) == (404, 200)


@pytest.mark.parametrize("can_redact", [True, False])
def test_a_link_of_an_earlier_release_never_shows_its_stored_page(client, data, monkeypatch, can_redact):
    page = client.put("/a", content=b"x").json()["page"]
    address = client.post(page, data={"do": "link"}).json()["link"]["address"]
    [report] = data.glob("cases/*/redacted.html")
    report.rename(report.with_name("outside.html")).write_text("real names")
    if not can_redact:
        program = 'print(\'{"result": {"exit": 2, "reason": "real names"}}\'); input()'
        monkeypatch.setattr("pveforensics.serve.supervisor.CHILD_COMMAND", (sys.executable, "-c", program))
    answer = client.get(address, headers={"Authorization": ""})
    assert (answer.status_code, "real names" in answer.text) == (200 if can_redact else 404, False)
    assert (client.get(page).json()["link"] is not None) == can_redact


@pytest.mark.usefixtures("quick_child")
@pytest.mark.parametrize("is_from_leaky_release", [True, False])
def test_an_upgrade_writes_the_redacted_report_of_a_leaky_release_again(serving, data, is_from_leaky_release):
    with serving() as client:
        page = "/cases/" + client.put("/a", content=b"x").json()["id"]
        link = urlsplit(client.post(page, data={"do": "link"}).json()["link"]["address"]).path
    [report] = data.glob("cases/*/redacted.html")
    report.write_text("as stored")
    if is_from_leaky_release:
        state = json.loads(report.with_name("state.json").read_text())
        del state["redaction"]
        report.with_name("state.json").write_text(json.dumps(state))
    with serving() as client:
        assert client.get(link).text == ("redacted.html" if is_from_leaky_release else "as stored")
