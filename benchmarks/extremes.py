"""Measures the costliest options and the inputs that exceed a limit, each next to a peer.

    python benchmarks/extremes.py [--only INPUT ...] [--rounds 3]

The inputs are generated in a temporary directory. The file above 8 GiB is sparse.
"""

import argparse
import io
import random
import tarfile
import tempfile
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from mass_fence import write_bundle
from node_archives import DAY_S, Cluster, FinishedTask, JournalEntry, epoch, syslog_line, task_entries, task_files
from production import DEMO, OWN, analyze
from scan import compare, measure

Commands = dict[str, list[str]]
"""The commands that are compared. The first is the peer."""


def analysis(folder: Path, bundle: Path, *arguments: str) -> list[str]:
    """Return the command that analyzes a bundle, and writes the reports to `folder`."""
    return [*analyze(OWN, bundle, str(folder)), *arguments]


def with_redaction(folder: Path, bundle: Path) -> Commands:
    """Return the analysis of a bundle without and with `--redact`."""
    return {"analyze": analysis(folder, bundle), "--redact": analysis(folder, bundle, "--redact")}


def unpack_demo(folder: Path) -> Path:
    """Return a directory with the files of the demo."""
    with tarfile.open(DEMO) as archive:
        archive.extractall(folder / "demo")
    return folder / "demo"


def many_guests(folder: Path) -> Commands:
    """Write 8 fenced nodes with 400 guests."""
    write_bundle(folder, Cluster(nodes=8, days=1), 400)
    return with_redaction(folder, folder / "cluster" / "cluster-evidence.tgz")


def many_tasks(folder: Path, count: int = 20_000) -> Commands:
    """Write the demo with a day on which one node creates, starts, stops and destroys one VM after another."""
    node, tasks = unpack_demo(folder) / "alpha", []
    for number in range(count):
        at, kind = (11 + number / count) * DAY_S, ("qmcreate", "qmstart", "qmstop", "qmdestroy")[number % 4]
        counters = f"{5000 + number:08X}:{100 * number:08X}:{epoch(at):08X}"
        tasks.append(FinishedTask(at, f"UPID:alpha:{counters}:{kind}:{1000 + number // 4}:ops@pve!ci:", "TASK OK\n"))
    log = "".join(syslog_line("alpha", entry) for entry in sorted(task_entries(tasks)))
    for path, data in (task_files(tasks) | {"var/log/syslog.1": log.encode()}).items():
        (node / path).parent.mkdir(parents=True, exist_ok=True)
        (node / path).write_bytes(data)
    return with_redaction(folder, node.parent)


def piped_lines(folder: Path) -> Commands:
    """Write 9,000 lines of failed SSH logins, and 1,000 lines of the demo."""
    draw, lines = random.Random(1), []
    for number in range(3000):
        user = "".join(draw.choices("bdgklmraeiou", k=8))
        source = f"198.18.{draw.randrange(256)}.{draw.randrange(1, 255)} port {30_000 + number}"
        messages = (
            f"Invalid user {user} from {source}",
            f"Failed password for invalid user {user} from {source} ssh2",
            f"Connection closed by invalid user {user} {source} [preauth]",
        )
        lines += (syslog_line("alpha", JournalEntry(20 * number, "sshd", 5000 + number, each)) for each in messages)
    of_demo = [
        line for path in sorted(unpack_demo(folder).rglob("syslog")) for line in path.read_text().splitlines(True)
    ]
    log = folder / "lines.log"
    log.write_text("".join(lines + of_demo[:1000]))
    return {"analyze": analysis(folder, log), "explain": ["sh", "-c", '"$@" < "$0"', str(log), *OWN, "explain"]}


def tiny_files(folder: Path) -> Commands:
    """Write an archive of 200,001 files of a few bytes, which the demo follows."""
    path = folder / "tiny.tgz"
    with tarfile.open(path, "w:gz", compresslevel=6, format=tarfile.GNU_FORMAT) as archive:
        for number in range(200_001):
            member, data = tarfile.TarInfo(f"alpha/var/cache/d{number // 1000}/f{number}.dat"), b"%x\n" % number
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
        archive.add(unpack_demo(folder), ".")
    return {"tar": ["sh", "-c", 'tar xzOf "$0" | wc -l', str(path)], "analyze": analysis(folder, path)}


def long_configuration(folder: Path) -> Commands:
    """Write the demo with a `storage.cfg` of 34 MiB."""
    bundle = unpack_demo(folder)
    with (bundle / "alpha/etc/pve/storage.cfg").open("a") as file:
        while file.tell() < 34 << 20:
            file.write(f"\ndir: store{file.tell()}\n\tpath /srv/store{file.tell()}\n\tcontent images\n")
    return {"demo": analysis(folder, DEMO), "analyze": analysis(folder, bundle)}


def huge_file(folder: Path) -> Commands:
    """Write the demo with a file of 9 GiB."""
    bundle = unpack_demo(folder)
    with (bundle / "alpha/disk.raw").open("wb") as file:
        file.truncate(9 << 30)
    return {"demo": analysis(folder, DEMO), "analyze": analysis(folder, bundle)}


INPUTS: dict[str, Callable[[Path], Commands]] = {
    write.__name__.replace("_", "-"): write
    for write in (many_guests, many_tasks, piped_lines, tiny_files, long_configuration, huge_file)
}


def main() -> None:
    """Generate each input, and print the costs relative to its peer."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", nargs="+", choices=INPUTS, default=INPUTS, metavar="INPUT", help=", ".join(INPUTS))
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as reports:
        measure(analysis(Path(reports), DEMO))  # The first run compiles the rules.
    for name in options.only:
        # A command inherits the peak memory of the process that starts it, so another one generates the input.
        with tempfile.TemporaryDirectory() as folder, ProcessPoolExecutor(1) as pool:
            commands = pool.submit(INPUTS[name], Path(folder)).result()
            print(name, flush=True)
            compare(commands, next(iter(commands)), options.rounds)


if __name__ == "__main__":
    main()
