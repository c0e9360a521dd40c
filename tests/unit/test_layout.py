"""A directory of the package is small enough that a reader can find a module by scanning its names."""

from collections import Counter

from support.package_sources import PACKAGE, SOURCES

MOST_MODULES = 45


def test_no_directory_has_too_many_modules():
    modules = Counter(path.parent.relative_to(PACKAGE).as_posix() for path in SOURCES)
    assert {directory: count for directory, count in modules.items() if count > MOST_MODULES} == {}
