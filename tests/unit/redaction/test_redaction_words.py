"""Which names count as ordinary words."""

from pveforensics.redaction.words import without_remarks

SOURCE = '''
def describe():
    """Return a sentence such as `osprey is down`.

    It may also name heron.
    """
    # A node such as plover has no log.
    return "line #1 is down"  # This holds for dunlin too.
'''


def test_names_in_docstrings_and_comments_do_not_become_words():
    assert without_remarks(SOURCE).split() == ["def", "describe():", "return", '"line', "#1", "is", 'down"']
