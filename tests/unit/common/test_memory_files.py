"""Files in memory, also with a Python that lacks `os.memfd_create`."""

import errno
import os
import sys
from pathlib import Path

import pytest

from pveforensics.common.memory_files import open_memory_file

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux has files in memory")


@pytest.fixture(params=["this build", "portable build"], autouse=True)
def python_build(request, monkeypatch):
    if request.param == "portable build":
        monkeypatch.delattr(os, "memfd_create", raising=False)


def test_the_content_stays_in_memory_and_out_of_other_programs():
    with open_memory_file("output") as file:
        file.write(b"text")
        file.seek(0)
        assert file.read() == b"text"
        assert Path(f"/proc/self/fd/{file.fileno()}").readlink().name.startswith("memfd:output")
        assert not os.get_inheritable(file.fileno())


def test_a_refusal_of_the_system_is_an_os_error():
    with pytest.raises(OSError, match=os.strerror(errno.EINVAL)):
        open_memory_file("too long" * 100)
