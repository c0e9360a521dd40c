"""The warnings that precede a full thin pool."""

from support.bundles import pve


def test_the_kernel_alone_shows_a_full_pool_without_an_earlier_warning():
    case = pve.case(
        pve.excerpt(
            "02:10:00 kernel: device-mapper: thin: 253:4: reached low water mark for data device: sending event.",
            "02:10:01 kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode",
        )
    )
    (full,) = [each for each in case.history.intervals if each.fields.get("how") == "full"]
    assert "warned_at" not in full.fields
    assert not [entry for entry in case.not_read if entry.is_internal_error]
