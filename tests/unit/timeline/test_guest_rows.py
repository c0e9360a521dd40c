"""The timeline of one guest."""

import pytest

from pveforensics.model import Options
from pveforensics.rulepack import load_pack
from pveforensics.timeline.selection import TimelineRequest
from pveforensics.timeline.stream import open_timeline

LOG = """\
2026-03-14T07:30:00+00:00 beta kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0,global_oom,task_memcg=/qemu.slice/1050.scope,task=kvm,pid=105,uid=0
2026-03-14T07:30:00+00:00 beta kernel: Out of memory: Killed process 105 (kvm) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
2026-03-14T07:40:00+00:00 beta pvedaemon[2100]: VM 1050 started with PID 5120.
2026-03-14T07:41:00+00:00 beta pvedaemon[2100]: VM 105 started with PID 5121.
2026-03-14T07:42:00+00:00 beta hook[7]: warming the cache of VM 105
"""


@pytest.mark.parametrize(
    ("guest", "every_line", "lines"),
    [("105", False, [4]), ("105", True, [4, 5]), ("1050", False, [1, 2, 3]), ("1050", True, [1, 2, 3])],
)
def test_the_rows_name_the_guest_or_are_cited_by_its_story(tmp_path, guest, every_line, lines):
    (tmp_path / "syslog").write_text(LOG)
    pack = load_pack((), examples=False)
    with open_timeline([str(tmp_path)], pack, TimelineRequest(every_line), Options(guest=guest)) as stream:
        assert [number for batch in stream.batches for number in batch["line"].to_pylist()] == lines
