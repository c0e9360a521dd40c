"""Outputs of several nodes in one text are read node by node; headings of other things part nothing."""

import pytest

from pveforensics.sources.documents.parts_of_nodes import parts_of_nodes


@pytest.mark.parametrize(
    "heading",
    [
        "== {} ==",
        "### {}: last -x ###",
        "=== last -x on {} ===",
        "> == {} ==",
        "===== {} (10.0.0.1) =====",
        "Node: {}",
        "{}:",
        "# {}",
        "{}.example.com",
        "{} | CHANGED | rc=0 >>",
        "[1] 09:15:02 [SUCCESS] {}",
        "+ ssh -q root@{} last -x",
        "root@mgmt:~# ssh {} last -x",
    ],
)
def test_each_node_gets_the_lines_below_its_heading_at_their_original_positions(heading):
    text = f"{heading.format('pve1')}\none\n{heading.format('pve2')}\ntwo\nFlags:\n"
    assert parts_of_nodes(text.encode()) == {"pve1": b"\none\n", "pve2": b"\n\n\ntwo\nFlags:\n"}


@pytest.mark.parametrize(
    ("one", "two"),
    [
        ("=== sda ===", "=== sdb ==="),
        ("=== nvme0n1 ===", "=== nvme1n1 ==="),
        ("enp3s0f0", "enp3s0f1"),
        ("# vm101", "# vm102"),
        ("== corosync ==", "== chrony =="),
        ("## Environment", "## Symptoms"),
        ("[alpha]", "[beta]"),
        ("alpha:", "beta:"),
        ("numa: yes", "onboot: yes"),
        ("==> syslog <==", "==> kern.log <=="),
        ("== fast ==\n  pool: fast", "== tank ==\n  pool: tank"),
        ("== data1 ==\ndata1:backup/a", "== data2 ==\ndata2:backup/b"),
        ("== pve1 ==", "== pve1 =="),
    ],
)
def test_other_headings_part_nothing(one, two):
    assert parts_of_nodes(f"{one}\ntext\n{two}\ntext\n".encode()) == {}


def test_a_session_belongs_to_whose_prompt_it_is():
    text = b"root@pve1:~# last\none\nroot@pve1:~# ssh pve2\nroot@pve2:~# last\ntwo\n"
    assert parts_of_nodes(text) == {
        "pve1": b"root@pve1:~# last\none\nroot@pve1:~# ssh pve2\n",
        "pve2": b"\n\n\nroot@pve2:~# last\ntwo\n",
    }


def test_text_that_programs_add_around_lines_is_removed():
    assert parts_of_nodes(b"pve1: one: 1\npve2: two\npve1: three\n") == {
        "pve1": b"one: 1\n\nthree\n",
        "pve2": b"\ntwo\n",
    }
    play = 'ok: [{}] => {{\n    "out.stdout_lines": [\n        "a \\"b\\"",\n        "c"\n    ]\n}}\n'
    parts = parts_of_nodes((play.format("pve1") + play.format("pve2")).encode())
    assert [part.split(b"\n")[-5:-3] for part in parts.values()] == [[b'a "b"', b"c"]] * 2


def test_a_log_above_all_headings_is_not_lost():
    parts = parts_of_nodes(b"Hello\n" + b"a line of a log\n" * 5 + b"root@pve1:~# last\none\nroot@pve2:~# last\ntwo\n")
    assert [(node, len(part.split())) for node, part in parts.items()] == [("", 26), ("pve1", 3), ("pve2", 3)]


NOTES = "Power work in rack 4\nTicket 7731\nApproved by the customer\nAll times are local\nSaved before the work\n"


@pytest.mark.parametrize("heading", ["##### {} #####", "--- {}: pvecm status ---", "Node: {}", "root@{}:~# last"])
def test_notes_may_precede_the_first_heading(heading):
    text = f"{NOTES}{heading.format('pve1')}\none\n{heading.format('pve2')}\ntwo\n"
    assert list(parts_of_nodes(text.encode())) == ["", "pve1", "pve2"]


@pytest.mark.parametrize("heading", ["{}", "{}:", "# {}"])
def test_bare_names_within_a_text_are_no_headings(heading):
    assert parts_of_nodes(f"{NOTES}{heading.format('pve1')}\none\n{heading.format('pve2')}\ntwo\n".encode()) == {}


def test_the_sections_of_notes_are_no_nodes():
    assert parts_of_nodes(f"{NOTES}=== symptom ===\none\n=== workaround ===\ntwo\n".encode()) == {}
