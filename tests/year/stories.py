"""Turns a row into the steps of a booking. The seed supplies the names, payments and changes, which the row lacks."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from random import Random

import steps
from hotel import DEPOSIT, EVENING, FLEXIBLE, MORNING, SAVER, Stay
from rows import DAY, NIGHTS_MAX, Row
from steps import Booking, Channel, Step

FIRST_NAMES = ["Ana", "João", "Zoë", "Łukasz", "Mei", "Søren", "Amélie", "Jürgen", "Olga", "Seán", "Yuki", "Omar"]
LAST_NAMES = ["Silva", "Müller", "O'Brien", "García", "Dubois", "Rossi", "Nowak", "Tanaka", "van Dijk", "Smith"]
CHANGES_MAX = 3
DINNER_PRICE = 2400
BANQUET_PRICE = 150_000
COMPANY_PAYMENT_DAYS = 14

Timed = tuple[datetime, Step]


@dataclass(frozen=True)
class Story:
    booking: Booking
    steps: list[Timed]
    """In order. The first is `Book` or `Import`."""


def write(row: Row, seed: int, opening: date) -> Story:
    """The hotel starts to use the server on the day `opening`, and imports the bookings that were made before."""
    # A generator for each row, so that a booking's story does not depend on which other rows are played.
    random = Random(f"{seed} {row.number}")
    booking = _booking(row, random, is_imported=row.booked_on < opening)
    ages = [random.randint(2, 12) for _ in range(row.children)] + [1] * row.babies
    stay = Stay(row.room_type, row.arrival, row.arrival + row.nights * DAY, row.adults, tuple(sorted(ages)))
    cancelled_on = min(max(row.status_date, row.booked_on), row.arrival) if row.status == "Canceled" else None

    if booking.channel == "import":
        # An import has no ages.
        stay = replace(stay, children=(8,) * len(ages))
        status = _status_before(opening, row, stay, cancelled_on)
        story: list[Timed] = [(_at(opening, MORNING), steps.Import(stay, status))]
        if status not in ("confirmed", "checked_in"):
            return Story(booking, story)
    else:
        story = _until_arrival(row, booking, stay, cancelled_on - DAY if cancelled_on else row.arrival, random)

    if cancelled_on:
        story.append((max(_at(cancelled_on, random.choice([MORNING, EVENING])), story[-1][0]), steps.Cancel()))
    elif row.status == "No-Show":
        # The desk does not always record it on the same evening.
        delay = random.choice([0, 0, 1, 2])
        story.append((_at(row.arrival + delay * DAY, MORNING if delay else EVENING), steps.NoShow()))
    else:
        if booking.terms is DEPOSIT and len(story) == 1 and random.random() < 0.2:
            story.append((story[0][0], steps.Invoice(payment_days=None)))
        story += (timed for timed in _visit(row, booking, stay, random) if timed[0].date() >= opening)
    if booking.card == steps.DECLINED_LATER or (booking.channel == "desk" and row.status == "No-Show"):
        story.append((story[-1][0] + 3 * DAY, steps.WaiveFees()))
    return Story(booking, story)


def _at(day: date, hour: time) -> datetime:
    return datetime.combine(day, hour)


def _booking(row: Row, random: Random, is_imported: bool) -> Booking:
    channel = "import" if is_imported else _channel(row, random)
    is_prepaid = row.deposit_type == "Non Refund" or (channel == "portal" and random.random() < 0.3)
    terms, card = FLEXIBLE, None
    if channel in ("website", "partner"):
        terms = SAVER if is_prepaid else random.choice([FLEXIBLE, DEPOSIT, DEPOSIT])
        is_declined = terms is FLEXIBLE and row.status != "Check-Out" and random.random() < 0.3
        card = steps.DECLINED_LATER if is_declined else random.choice(["pm_card_visa", "pm_card_mastercard"])
    elif channel == "portal" and is_prepaid:
        terms = SAVER
    has_own_price = channel in ("portal", "import")
    return Booking(
        reference=f"row-{row.number}",
        channel=channel,
        terms=terms,
        name=f"{random.choice(FIRST_NAMES)} {random.choice(LAST_NAMES)}",
        email=f"row-{row.number}@guest.example",
        card=card,
        agreed_price=row.adr if has_own_price else 0 if row.market_segment == "Complementary" else None,
        is_paid_elsewhere=is_prepaid and has_own_price,
        has_parking=row.parking_spaces > 0 and not has_own_price,
    )


def _channel(row: Row, random: Random) -> Channel:
    match row.market_segment:
        case "Online TA":
            return "portal"
        case "Offline TA/TO":
            return "partner"
        case "Groups" if row.deposit_type == "Non Refund":
            return "partner"
        case "Direct" if random.random() < 0.75:
            return "website"
        case _:
            return "desk"


def _status_before(opening: date, row: Row, stay: Stay, cancelled_on: date | None) -> str:
    if cancelled_on:
        return "cancelled" if cancelled_on < opening else "confirmed"
    if row.arrival >= opening:
        return "confirmed"
    if row.status == "No-Show":
        return "no_show"
    # The story may end a night early.
    return "checked_in" if stay.check_out > opening else "checked_out"


def _until_arrival(row: Row, booking: Booking, stay: Stay, last_day: date, random: Random) -> list[Timed]:
    """The booking and its changes. The row has the last stay, so the earlier ones are made up backwards."""
    booked_at = _at(row.booked_on, random.choice([MORNING, EVENING]))
    days = [row.booked_on + day * DAY for day in range(1, (last_day - row.booked_on).days + 1)]
    count = 0 if booking.agreed_price == 0 else min(row.booking_changes, CHANGES_MAX, len(days))
    changes: list[Timed] = []
    for day in sorted(random.sample(days, count), reverse=True):
        changes.insert(0, (_at(day, MORNING), steps.Change(stay)))
        stay = random.choice(list(_earlier_stays(booking, stay, _at(day, MORNING))) or [stay])
        if changes[0][1] == steps.Change(stay):
            del changes[0]
    return [(booked_at, steps.Book(stay)), *changes]


def _earlier_stays(booking: Booking, stay: Stay, now: datetime) -> Iterator[Stay]:
    """The stays from which the terms allow a change to this one."""
    free_days = booking.terms.free_days_before
    is_free = booking.channel in ("portal", "desk") or (free_days is not None and now < stay.days_before(free_days))
    if len(stay.nights) > 1:
        yield replace(stay, check_out=stay.check_out - DAY)
    if len(stay.nights) < NIGHTS_MAX and (is_free or booking.terms.fee_percent is not None):
        yield replace(stay, check_out=stay.check_out + DAY)
    if is_free:
        yield replace(stay, check_in=stay.check_in + DAY, check_out=stay.check_out + DAY)
    if stay.adults > 1:
        yield replace(stay, adults=stay.adults - 1)


def _visit(row: Row, booking: Booking, stay: Stay, random: Random) -> Iterator[Timed]:
    yield _at(stay.check_in, EVENING), steps.CheckIn()
    has_dinner = row.meal in ("HB", "FB")
    if has_dinner:
        yield _at(stay.check_in, EVENING), steps.Post("Dinner", DINNER_PRICE * stay.adults)
    # Most guests leave as booked, some a night early, and some stay on without a word.
    extra_nights = random.choices([0, -1, 1], [88, 6 * (row.nights > 1), 6 * (row.nights < NIGHTS_MAX)])[0]
    departure = _at(stay.check_out + extra_nights * DAY, MORNING)
    if random.random() < 0.25:
        yield _at(departure.date() - DAY, EVENING), steps.Post("Minibar", random.randint(250, 2500))
    has_guarantee = booking.card is not None and booking.terms is FLEXIBLE
    has_banquet = has_guarantee and random.random() < 0.25
    if has_banquet:
        yield _at(departure.date() - DAY, EVENING), steps.Post("Banquet", BANQUET_PRICE)
    if extra_nights > 0:
        yield departure, steps.CheckOutUnbilled()
        yield departure, steps.Extend()
    yield departure, steps.CheckOut(waives_fee=booking.terms is FLEXIBLE or random.random() < 0.5)
    if row.market_segment in ("Corporate", "Aviation"):
        yield departure, steps.Invoice(COMPANY_PAYMENT_DAYS)
        yield departure + random.randint(1, COMPANY_PAYMENT_DAYS) * DAY, steps.Pay("bank_transfer")
        return
    if random.random() < 0.3:
        yield departure, steps.Invoice(payment_days=None)
    if has_banquet:
        yield departure, steps.Overcharge()
    # The card covers the agreed stay, and incidentals up to the price of a night.
    if has_guarantee and not has_banquet and not has_dinner and extra_nights <= 0:
        yield departure, steps.Pay("saved_card")
    else:
        yield departure, steps.Pay("cash" if random.random() < 0.3 else "card_terminal")
