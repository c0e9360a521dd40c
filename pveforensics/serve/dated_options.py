"""Puts dates in place of days such as `yesterday` in the options of a case, so that a later analysis keeps them."""

from pveforensics.clocks.dating.typed_notes import split_note
from pveforensics.clocks.dating.typed_times import read_time
from pveforensics.clocks.dating.window import has_relative_day, parse_incident_time, present_of
from pveforensics.model import Case, WallClock
from pveforensics.model.wording import local_time
from pveforensics.serve.case_options import read_offset, times_of_outage, zone_name
from pveforensics.serve.record import CaseOptions
from pveforensics.summary.annotations import date_note
from pveforensics.timebase import Instant, load_zone, parse_moment


def date_options(chosen: CaseOptions, case: Case) -> dict[str, str]:
    """Return the new value of each option that has such a day, by the name of its field."""
    at, ended = times_of_outage(chosen)
    times = {
        "at": (at, case.options.at),
        "ended": (ended, case.options.ended),
        "logs_since": (chosen.logs_since, case.options.since),
        "logs_until": (chosen.logs_until, case.options.until),
    }
    dated = {
        name: _with_date(text, parse_moment(moment), case.summary.clock)
        for name, (text, moment) in times.items()
        if text and moment and has_relative_day(text)
    }
    if chosen.outage_timezone:  # That field goes on stating it.
        zone = f" {zone_name(chosen.outage_timezone)}"
        dated |= {name: dated[name].removesuffix(zone) for name in ("at", "ended") if name in dated}
    notes = tuple(_date_note(note, case) for note in chosen.note_list)
    return dated if notes == chosen.note_list else dated | {"notes": "\n".join(notes)}


def _with_date(text: str, moment: Instant, clock: WallClock) -> str:
    """Return a time that has a relative day with the date of its `moment` instead, in the zone that was typed."""
    typed, *_ = read_time(text)
    local, suffix = local_time(moment, clock), ""
    if zone := load_zone(read_offset(typed.zone) or typed.zone):
        local, suffix = moment.as_datetime().astimezone(zone), f" {zone_name(typed.zone)}"
    elif typed.zone or typed.utc_time:
        local, suffix = moment.as_datetime(), " UTC"
    if not (typed.has_clock or suffix):
        return f"{local:%Y-%m-%d}"
    return f"{local:%Y-%m-%d %H:%M:%S}".removesuffix(":00") + suffix


def find_day_outside_logs(chosen: CaseOptions, case: Case) -> Instant | None:
    """Return the time that `today` or `yesterday` means to the sender, if the analysis has taken another day.

    The command line then counts from the end of the logs. Whoever fills in the form may not know when that is.
    """
    at, _ = times_of_outage(chosen)
    if not (at and case.options.at and any(typed.days_back is not None for typed in read_time(at))):
        return None
    meant = parse_incident_time(at, present_of(case.options), case.summary.clock)
    return None if meant == parse_moment(case.options.at) else meant


def _date_note(note: str, case: Case) -> str:
    tried: list[str] = []

    def date(time: str) -> Instant:
        tried.append(time)
        return date_note(case, time)

    at, text = split_note(note, date)
    return f"{_with_date(tried[-1], at, case.summary.clock)}: {text}" if at and has_relative_day(tried[-1]) else note
