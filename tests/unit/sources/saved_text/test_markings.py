"""Lines that only look marked stay as they are."""

from pveforensics.sources.saved_text.markings import find_change


def test_a_bmc_record_with_a_hexadecimal_id_does_not_continue_the_one_before():
    row = "{:4x} | 03/14/2026 | 02:00:{:02} | Power Supply #0x51 | Presence detected | Asserted"
    assert find_change([row.format(number, number) for number in range(1, 20)]) is None
