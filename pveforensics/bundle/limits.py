"""Limits how much of a hostile or broken input is read."""

from __future__ import annotations

from msgspec import Struct, field

from pveforensics.bundle.progress import InputProgress

KIB, MIB, GIB = 1 << 10, 1 << 20, 1 << 30


class Limits(Struct, frozen=True):
    """The limits for one run. Sizes are in bytes. Exceeding a limit adds a `NotRead` entry that names it.

    `depth` limits nested archives and layers of compression. The first `members` entries of all inputs are always read.
    After that, up to as many logs again are read, and the walk ends after `entries` in total. After `unknown` files
    of no known kind or name, the small ones among such names are skipped.

    `total` limits all decompressed bytes, and `member` the bytes of one file. The compression `ratio` is checked only
    after a stream has produced `ratio_from` bytes, because preallocated journals and sparse files legitimately consist
    of zeros.

    Damage in compressed data loses at most `lost` bytes before it. A larger value makes decompression faster.
    """

    depth: int = 5
    members: int = 200_000
    unknown: int = 5_000
    entries: int = 2_000_000
    total: int = 64 * GIB
    member: int = 8 * GIB
    ratio: int = 2000
    ratio_from: int = 100 * MIB
    name: int = 4096
    xz_memory: int = 256 * MIB
    notes: int = 10_000
    lost: int = 4 * KIB


def size_words(size: int) -> str:
    """Format a size for use in a sentence, such as `8 GiB`, `1.5 MiB` or `512 bytes`."""
    for unit, name in ((GIB, "GiB"), (MIB, "MiB"), (KIB, "KiB")):
        if size >= unit:
            return f"{size / unit:.1f}".removesuffix(".0") + f" {name}"
    return f"{size} bytes"


class Budget(Struct):
    """How much of its limits and its input a run has used. `exhausted` names the limit that stopped it, if any."""

    limits: Limits
    expanded: int = 0
    members: int = 0
    late_members: int = 0
    unknown: int = 0
    exhausted: str = ""
    progress: InputProgress = field(default_factory=InputProgress)

    def spend(self, size: int) -> str:
        """Count decompressed bytes, and return the reason to stop or an empty string."""
        self.expanded += size
        if not self.exhausted and self.expanded > self.limits.total:
            self.exhausted = (
                f"limit: the unpacked data exceeds {size_words(self.limits.total)} in total, so the rest was not read"
            )
        return self.exhausted

    def enter(self) -> str:
        """Count one entry of an archive or directory, and return the reason to stop or an empty string."""
        self.members += 1
        if self.members > self.limits.entries:
            self._stop_after(self.limits.entries)
        return self.exhausted

    @property
    def is_crowded(self) -> bool:
        """Whether there have been so many entries that small files are skipped."""
        return self.members > self.limits.members

    def admit_late(self) -> None:
        """Count a file that is read although others are skipped, if the bundle is crowded."""
        self.late_members += self.is_crowded
        if self.late_members >= self.limits.members:
            self._stop_after(self.members)

    def _stop_after(self, count: int) -> None:
        reason = f"limit: the bundle has more than {count:,} files, so the rest was not read"
        self.exhausted = self.exhausted or reason


class ExpansionMeter(Struct):
    """Measures the compression ratio of a stream, including all layers of compression around it."""

    budget: Budget
    outer: ExpansionMeter | None = None
    out: int = 0
    ratio: float = 1.0

    def add(self, size: int, consumed: int) -> str:
        """Count `size` more output bytes for `consumed` input bytes in total. Return the reason to stop, if any."""
        limits = self.budget.limits
        self.out += size
        self.ratio = self.out / max(consumed, 1) * (self.outer.ratio if self.outer else 1.0)
        if self.out > limits.ratio_from and self.ratio > limits.ratio:
            return f"limit: the compression ratio exceeds {limits.ratio:,}:1, so the rest was not read"
        return self.budget.spend(size)
