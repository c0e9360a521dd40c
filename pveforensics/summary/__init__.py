"""The incident summary: `summary`, `at_end`, `impact` and `story`, computed once for all outputs.

Nothing here reads a sentence. Decisions rest on the keys of findings and on tracked states, and every claim needs
positive evidence. Without that, the answer is "unknown".
"""
