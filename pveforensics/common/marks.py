"""What outputs show in place of text that they leave out."""

MASK = "********"
"""Replaces a recognized secret, or a name that may be a mistyped password."""

WITHHELD = "[withheld]"
"""Replaces text that is not known to be harmless, such as the arguments of a script or the notes of a guest."""
