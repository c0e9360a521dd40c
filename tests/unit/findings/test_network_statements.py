"""Findings about the cluster network state only what their lines show."""

from pveforensics.case.document import document_json, make_document
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

DOWN = "[KNET  ] link: host: 2 link: 0 is down"
UP = "[KNET  ] rx: host: 2 link: 0 is up"


def document_of(folder, *lines):
    log = "".join(f"Mar 14 {time} alpha corosync[1532]:   {text}\n" for time, text in lines)
    (folder / "syslog").write_text(log)
    return make_document(analyze([str(folder)], load_pack((), examples=False)))


def test_retransmits_of_one_message_are_not_many_messages(tmp_path):
    lines = [(f"02:13:0{second}", "[TOTEM ] Retransmit List: 1a") for second in range(8)]
    assert b'"Corosync logged repeated retransmits"' in document_json(document_of(tmp_path, *lines))


def test_token_delay_has_its_own_time_and_an_earlier_pause_does_not_confirm_its_cause(tmp_path):
    pause = "[MAIN  ] Corosync main process was not scheduled for 8795.1104 ms (threshold is 2920.0000 ms)."
    document = document_of(
        tmp_path,
        ("02:12:40", f"{pause} Consider token timeout increase."),
        ("02:13:00", DOWN),
        ("02:13:01", UP),
        ("02:13:02", "[TOTEM ] Token has not been received in 2737 ms"),
    )
    (finding,) = [each for each in document.findings if each.rule == "token-late"]
    assert "delayed token at 02:13:02" in finding.summary
    assert finding.causes[0].confidence < 0.95


def test_link_that_went_down_once_is_not_unstable(tmp_path):
    text = " ".join(terminal_summary(document_of(tmp_path, ("02:13:00", DOWN))).split())
    assert "has been down since" in text
