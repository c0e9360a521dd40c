"""The version of the program."""

__version__ = "0.14.0.dev0"
