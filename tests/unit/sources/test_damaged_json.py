"""The complete records of a damaged JSON document are kept."""

from pveforensics.sources.saved_text.damaged_json import find_objects


def test_a_number_with_thousands_of_digits_loses_no_record():
    records, _ = find_objects(
        f'[{{"message": "first", "pid": {"7" * 6000}}}, {{"message": "second", "pid": 8}}, {{"mess'
    )
    assert [record["message"] for record in records] == ["first", "second"]
    assert records[1]["pid"] == 8
