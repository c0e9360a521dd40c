"""More healthy periods. They have a package of their own, because the name of their module is their kind."""

from . import healthy

__all__ = ["healthy"]
