"""Chooses the rows and the days of a play, and moves them into the future."""

from argparse import Namespace
from collections import defaultdict
from dataclasses import dataclass
from datetime import date, timedelta

import rows
from rows import DAY, HORIZON_DAYS, Row

# A test clock goes at most 730 days ahead. The move by whole weeks takes up to nine of them.
PLAYED_DAYS_MAX = 720
# After the last arrival of a file, so that its guests leave, and even the slowest pay.
CLOSING_DAYS = 60


@dataclass(frozen=True)
class Selection:
    rows: list[Row]
    """With the imported past."""
    unplayable: dict[str, list[int]]
    """The numbers of the rows, by reason."""
    days: list[date]
    arrival_days: list[date]
    moved_by: timedelta


def select(options: Namespace) -> Selection:
    first: date = options.first_arrival
    last = first + (options.days - 1) * DAY
    if options.bookings:
        source = list(rows.read(options.bookings))
        chosen = _sample([row for row in source if first <= row.arrival <= last], options.every)
        if not chosen:
            raise SystemExit(f"{options.bookings} has no arrivals from {first} to {last}")
        end = last + CLOSING_DAYS * DAY
        earliest = max(first - options.booking_days * DAY, end - (PLAYED_DAYS_MAX - 1) * DAY)
        opening = min(first, max(min(row.booked_on for row in chosen), earliest))
    else:
        days, lead_time = options.past + options.days, min(options.days / 3, 40)
        source = list(rows.generate(options.seed, first - options.past * DAY, days, options.arrivals, lead_time))
        chosen, opening, end = _sample([row for row in source if row.arrival >= first], options.every), first, last
    past = _sample([row for row in source if opening - options.past * DAY <= row.arrival < opening], options.every)

    by = ((date.today() + 2 * DAY - opening).days // 7 + 1) * 7 * DAY
    playable, unplayable = [], defaultdict(list)
    for row in past + chosen:
        is_too_early = row.booked_on >= opening and row.lead_time + row.nights + 3 > HORIZON_DAYS
        if why := row.obstacle() or (is_too_early and f"booked more than {HORIZON_DAYS} days ahead"):
            unplayable[why].append(row.number)
        else:
            playable.append(row.moved(by))
    return Selection(playable, unplayable, _days(opening + by, end + by), _days(first + by, last + by), by)


def _sample(source: list[Row], every: int) -> list[Row]:
    """A group is played with all its rows or not at all."""
    groups = set(list(dict.fromkeys(row.group for row in source if row.group))[::every])
    others = set([row.number for row in source if not row.group][::every])
    return [row for row in source if row.group in groups or row.number in others]


def _days(first: date, last: date) -> list[date]:
    return [first + day * DAY for day in range((last - first).days + 1)]
