"""Turns an archive into the files that someone gets who unpacks it and then chooses all files at once."""

import os
import posixpath
import tarfile


def flatten_archive(archive, folder):
    """Write each file of an archive as `NUMBER/NAME` below `folder`, and return their paths.

    Like an upload, this keeps the name and the time of a file, and loses its directories.
    """
    paths = []
    with tarfile.open(archive) as tar:
        for number, member in enumerate(filter(tarfile.TarInfo.isfile, tar), start=1):
            path = folder / str(number) / posixpath.basename(member.name)
            path.parent.mkdir(parents=True)
            path.write_bytes(tar.extractfile(member).read())
            os.utime(path, (member.mtime, member.mtime))
            paths.append(path)
    return paths
