"""Of many warnings, only those that a page can show have a list, unless one is asked for."""

from pveforensics import pipeline
from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.rulepack import load_pack
from pveforensics.summary import assemble
from pveforensics.summary.stored_incidents import lead_with_time

FLAP = """\
2026-03-1{0}T10:00:00+00:00 alpha kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Down
2026-03-1{0}T10:02:00+00:00 alpha kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Up 1000 Mbps Full Duplex, Flow Control: None
"""
OLDEST = "2026-03-10T10:01:00Z"


def test_an_old_warning_has_a_list_only_as_the_subject(tmp_path, monkeypatch):
    monkeypatch.setattr(assemble, "MOST_PAST_WARNINGS", 2)
    monkeypatch.setattr(assemble, "choose_paged", lambda *_: [])
    (tmp_path / "syslog").write_text("".join(map(FLAP.format, range(0, 10, 2))))
    pack = load_pack(examples=False)
    document = make_document(pipeline.analyze([str(tmp_path)], pack))
    by_time = sorted(document.summary.incidents, key=lambda incident: incident.start)
    listed = {sequence.incident for sequence in document.sequences}
    assert [incident.incident in listed for incident in by_time] == [False, False, True, True, True]
    for selected in (lead_with_time(document, OLDEST), pipeline.analyze([str(tmp_path)], pack, Options(at=OLDEST))):
        assert selected.summary.incident == by_time[0].incident
        (sequence,) = (each for each in selected.sequences if each.incident == by_time[0].incident)
        assert [row.kind for row in sequence.rows] == ["failure", "recovery"]
