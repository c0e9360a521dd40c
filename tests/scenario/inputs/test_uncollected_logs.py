"""Logs that `collect` shortened or left out for their size are named as gaps."""

from support.checks.report_text import report_text

from pveforensics.case.document import make_document
from pveforensics.pipeline import analyze
from pveforensics.report.html import report_html
from pveforensics.report.terminal import terminal_answer
from pveforensics.rulepack import load_pack

MANIFEST = """# pveforensics collect 0.2.0 on {}
# began 2026-03-14T02:20:00+0000
outcome\twhat\twhy
left out\tvar/log/auth.log\tthese logs contain IP addresses and user names (use --access-logs to include them)
"""
CUT = "cut\tvar/log/syslog\tonly the newest 16 KiB were collected because the size limit was reached (--max-size)\n"
LEFT_OUT = "left out\tvar/log/syslog.1\tthe size limit was reached (--max-size)\n"


def test_the_report_names_the_logs_and_their_nodes(tmp_path):
    for node, rows in {"alpha": CUT + LEFT_OUT, "beta": LEFT_OUT, "gamma": ""}.items():
        (tmp_path / node / "collect").mkdir(parents=True)
        (tmp_path / node / "collect/manifest.tsv").write_text(MANIFEST.format(node) + rows)
        (tmp_path / node / "syslog").write_text(f"2026-03-14T02:19:00+00:00 {node} CRON[22]: (root) CMD (true)\n")
    case = analyze([str(tmp_path)], load_pack(examples=False))
    document = make_document(case)
    assert case.complete
    for output in (" ".join(terminal_answer(document).split()), report_text(report_html(document))):
        assert "The collection on alpha reached its size limit" in output
        assert "lacks the older lines of var/log/syslog, as well as var/log/syslog.1." in output
        assert "The logs of beta are incomplete" in output


def test_a_report_without_the_newest_journal_is_incomplete(tmp_path):
    rows = LEFT_OUT.replace("syslog.1", "journal/0/system.journal")
    (tmp_path / "collect").mkdir()
    (tmp_path / "collect/manifest.tsv").write_text(MANIFEST.format("alpha") + rows)
    case = analyze([str(tmp_path)], load_pack(examples=False))
    assert not case.complete
    assert "the newest log, var/log/journal/0/system.journal, was not collected" in str(case.not_read)
