"""Builds the rows of an incident from typed records, and chooses by their objects which of them are listed.

`summary/sequence/` words them. The order of the rows claims nothing, so a row needs no proof that it is a cause.
"""
