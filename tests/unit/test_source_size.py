"""The code that decides and words does not grow, which is how fixes for single recordings pile up."""

from support.package_sources import PACKAGE, SOURCES

PACKAGES = ("history", "outages", "incidents", "summary", "report")
MOST_LINES = 94_730
"""Lower it as you delete, and raise it only by what an issue allows. Never pack lines or move code to meet it."""


def test_the_packages_that_decide_and_word_stay_within_their_limit():
    sources = [path for path in SOURCES if path.relative_to(PACKAGE).parts[0] in PACKAGES]
    assert {path.relative_to(PACKAGE).parts[0] for path in sources} == set(PACKAGES)
    assert sum(path.read_bytes().count(b"\n") for path in sources) <= MOST_LINES
