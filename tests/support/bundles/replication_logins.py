"""Composes the logins that replication runs leave on their target, and reads the states that follow from them."""

import json
from pathlib import Path

from pveforensics.case.document import document_json, make_document
from support.bundles.pve import EPOCH

EPISODES = Path(__file__).parents[2] / "drills/episodes"


def states(analyzed, name):
    report = json.loads(document_json(make_document(analyzed)))
    return [state for state in report["intervals"] if state["state"] == name]


def clock(text):
    """Return the time of day in UTC of a stored time."""
    return text[11:19]


def stamp(second):
    return f"2026-03-14T{1 + second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}+00:00"


def logins(first, count, pause=2, address="192.0.2.11"):
    for second in range(first, first + count * pause, pause):
        yield second, f"sshd[{1000 + second}]: Accepted publickey for root from {address} port 4002 ssh2: RSA SHA256:a"
        yield second + 1, f"sshd[{1000 + second}]: pam_unix(sshd:session): session closed for user root"


def task(first, last, kind, vmid, node="alpha"):
    upid = f"UPID:{node}:00001000:00002000:{EPOCH + first:08X}:{kind}:{vmid}:root@pam:"
    yield first, f"pvedaemon[9]: <root@pam> starting task {upid}"
    yield last, f"pvedaemon[9]: <root@pam> end task {upid} OK"


def log(node, lines, until):
    frame = [
        (0, "systemd[1]: Started x.service."),
        (1, "pvestatd[5]: starting server"),
        (until, "CRON[2]: (root) CMD (x)"),
    ]
    return "".join(f"{stamp(second)} {node} {text}\n" for second, text in sorted((*frame, *lines)))
