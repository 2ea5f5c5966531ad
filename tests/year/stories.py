"""Turns a row into the steps of a booking. The seed supplies the names, payments and changes, which the row lacks."""

import itertools
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from random import Random

import parties
import steps
from hotel import DEPOSIT, EVENING, FLEXIBLE, MORNING, SAVER, Stay
from parties import BOOKING_COM, BUSINESS_SEGMENTS, OTHER_PORTAL, Company, Group
from portal_cases import Dealer
from rows import DAY, NIGHTS_MAX, Row
from steps import Booking, Channel, Step, Timed

FIRST_NAMES = ["Ana", "João", "Zoë", "Łukasz", "Mei", "Søren", "Amélie", "Jürgen", "Olga", "Seán", "Yuki", "Omar"]
LAST_NAMES = ["Silva", "Müller", "O'Brien", "García", "Dubois", "Rossi", "Nowak", "Tanaka", "van Dijk", "Smith"]
CHANGES_MAX = 3
DINNER_PRICE = 2400
BANQUET_PRICE = 150_000
COMPANY_PAYMENT_DAYS = 14
GOODWILL = 750
DISPUTED = 1100
BANK_FEE = 150
NOT_COLLECTED = 1000
# One in so many of the portals' bookings is delivered over the API.
DELIVERED_EVERY = 8


@dataclass(frozen=True)
class Story:
    booking: Booking
    steps: list[Timed]
    """In order. The first is `Request`, `Book` or `Import`."""


def write(rows: list[Row], seed: int, opening: date) -> list[Story]:
    """The hotel starts to use the server on the day `opening`, and imports the bookings that were made before."""
    groups = parties.groups(rows, seed, opening)
    written, numbers = (_story(row, groups.get(row.number), seed, opening) for row in rows), itertools.count()
    dealer = Dealer(opening)
    return [_with_portal(one, next(numbers), dealer) if one.booking.channel == "portal" else one for one in written]


def without_invoices(story: Story) -> Story:
    kept = [timed for timed in story.steps if not isinstance(timed[1], steps.Invoice | steps.CorrectInvoice)]
    return replace(story, steps=kept)


def _with_portal(story: Story, number: int, dealer: Dealer) -> Story:
    """Beds24 shows only the latest state of a booking. After a restore, the server could not see two steps of the lost day."""
    days = [now.date() for now, step in story.steps if isinstance(step, steps.PORTAL_STEPS)]
    if number % DELIVERED_EVERY and len(days) == len(set(days)):
        return Story(*dealer.deal(replace(story.booking, portal=BOOKING_COM), story.steps))
    return replace(story, booking=replace(story.booking, portal=OTHER_PORTAL))


def _story(row: Row, group: Group | None, seed: int, opening: date) -> Story:
    # A generator for each row, so that a booking's story depends on no rows but those of its group.
    random = Random(f"{seed} {row.number}")
    ages = [random.randint(2, 12) for _ in range(row.children)] + [1] * row.babies
    stay = Stay(row.room_type, row.arrival, row.arrival + row.nights * DAY, row.adults, tuple(sorted(ages)))
    cancelled_on = min(max(row.status_date, row.booked_on), row.arrival) if row.status == "Canceled" else None
    booking = _booking(row, group, cancelled_on or row.arrival, random, is_imported=row.booked_on < opening)
    if booking.channel == "import" or booking.is_listed:
        # A spreadsheet has no ages.
        stay = replace(stay, children=(8,) * len(ages))
    wish = random.choice(_wishes(row, booking))
    if wish == "agreed price":
        booking = replace(booking, agreed_price=row.adr)

    if booking.channel == "import":
        status = _status_before(opening, row, stay, cancelled_on)
        story: list[Timed] = [(_at(opening, MORNING), steps.Import(stay, status))]
        if status not in ("confirmed", "checked_in"):
            return Story(booking, story)
    elif group:
        story = [(_pick_up_time(booking, group, cancelled_on or row.arrival, random), steps.Book(stay))]
    elif wish in ("option", "deposit"):
        story = [(_at(row.booked_on, random.choice([MORNING, EVENING])), steps.Book(stay))]
        if cancelled_on:
            return Story(replace(booking, option_until=cancelled_on), story)
        if wish == "option":
            booking = replace(booking, option_until=row.booked_on + DAY)
            story.append((_at(row.booked_on + DAY, MORNING), steps.AcceptOption()))
        else:
            # On the second day it is overdue.
            booking = replace(booking, deposit_due_on=row.booked_on)
            story.append((_at(row.booked_on + min(row.lead_time, 2) * DAY, MORNING), steps.PayDeposit()))
    else:
        story = _until_arrival(row, booking, stay, cancelled_on - DAY if cancelled_on else row.arrival, random)

    if cancelled_on:
        story.append((max(_at(cancelled_on, random.choice([MORNING, EVENING])), story[-1][0]), steps.Cancel()))
    elif row.status == "No-Show":
        # The desk does not always record it on the same evening.
        delay = random.choice([0, 0, 1, 2])
        story.append((_at(row.arrival + delay * DAY, MORNING if delay else EVENING), steps.NoShow()))
    else:
        is_invoiced_early = booking.terms is DEPOSIT and len(story) == 1 and random.random() < 0.2
        if wish == "second room":
            story += _second_room(stay, story[-1][0])
        visit = _visit(row, booking, stay, random, keeps_dates=wish in ("second room", "late entry"))
        story += (timed for timed in visit if timed[0].date() >= opening)
        story.sort(key=lambda timed: timed[0])
        if is_invoiced_early:
            story = _with_early_invoice(story)
        elif wish == "late entry":
            story = _entered_late(stay, story, _at(row.arrival + random.choice([1, 1, 2, 3, 7]) * DAY, MORNING))
        story += _erasure(booking, stay, story, random)
        story = _with_aftermath(booking, stay, story, random)
        story = _with_mistake_in_payment(booking, story, random)
        if wish == "deposit":
            # After an early departure, the deposit can exceed the bill.
            story = _after_check_out(story, steps.PayBack())
        elif (
            wish not in ("option", "late entry") and booking.channel == "desk" and not group and random.random() < 0.15
        ):
            story = _with_wrong_cancellation(story)
    owes_fee = booking.channel == "desk" and row.status == "No-Show" and booking.company_pays == "nothing"
    if booking.card == steps.DECLINED_LATER or owes_fee:
        story.append((story[-1][0] + 3 * DAY, steps.WaiveFees()))
    if booking.channel == "import":
        story += [(story[-1][0] + DAY, steps.PayBack())] * booking.is_paid_elsewhere
        story += [(story[-1][0] + 2 * DAY, steps.Invoice(payment_days=None))] * (not cancelled_on)
    elif booking.channel == "portal" and _left_on(story) < stay.check_out:
        story.append((story[-1][0] + random.choice([1, 2]) * DAY, steps.AnswerPortal(random.choice([0, 50, 100]))))
    return Story(replace(booking, has_own_bill=_has_own_bill(booking, story)), story)


def _has_own_bill(booking: Booking, story: list[Timed]) -> bool:
    """Only in a plain stay, because the other steps are sent for the booker."""
    is_single = booking.channel == "desk" and not booking.group and booking.name not in steps.REGULARS
    is_as_offered = booking.agreed_price is None and not booking.has_parking
    plain = (steps.Book, steps.Change, steps.CheckIn, steps.Post, steps.MoveToCompany, steps.CheckOut, steps.Pay)
    is_plain = all(isinstance(step, plain) for _, step in story)
    return booking.company_pays == "room" and is_single and is_as_offered and is_plain


def _at(day: date, hour: time) -> datetime:
    return datetime.combine(day, hour)


def _left_on(story: list[Timed]) -> date:
    return next((now.date() for now, step in story if isinstance(step, steps.CheckOut)), date.min)


def _booking(row: Row, group: Group | None, last_day: date, random: Random, is_imported: bool) -> Booking:
    """`last_day` is that of the cancellation or the arrival."""
    company = None if is_imported else group.organiser if group else parties.company_of(row)
    channel = "import" if is_imported else _channel(row, company, random)
    is_listed = group is not None and group.listed_on <= last_day and random.random() < 0.6
    name, mailbox = f"{random.choice(FIRST_NAMES)} {random.choice(LAST_NAMES)}", f"row-{row.number}"
    if channel == "import":
        # With so few names, imports would resemble portals' bookings by chance, and those would wait for staff.
        name += "son"
    if group:
        # A rooming list is refused if the block has one of its names already.
        name += f" {row.number}"
    elif company and company.pays != "nothing" and row.market_segment in BUSINESS_SEGMENTS and random.random() < 0.3:
        name = random.choice(list(steps.REGULARS))
        mailbox = steps.REGULARS[name].replace(" ", ".")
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
        name=name,
        email=f"{mailbox}@guest.example",
        card=card,
        agreed_price=row.adr if has_own_price else 0 if row.market_segment == "Complementary" else None,
        is_paid_elsewhere=is_prepaid and has_own_price,
        has_parking=row.parking_spaces > 0 and not has_own_price and not is_listed,
        company=company,
        group=group,
        is_listed=is_listed,
    )


def _channel(row: Row, company: Company | None, random: Random) -> Channel:
    match row.market_segment:
        case "Online TA":
            return "portal"
        case "Offline TA/TO" if not company or company.pays == "nothing":
            return "partner"
        case "Direct" if random.random() < 0.6:
            return "website"
        case _:
            return "desk"


def _wishes(row: Row, booking: Booking) -> list[str]:
    """The things that a private guest may ask of the desk."""
    wishes = []
    if booking.channel == "desk" and not booking.company and booking.agreed_price is None:
        comes = row.status == "Check-Out"
        wishes += ["option"] * (row.status == "Canceled" or (comes and row.lead_time > 0))
        wishes += ["deposit"] * (comes and row.lead_time > 0)
        wishes += ["second room"] * (comes and row.nights > 1 and not booking.has_parking)
        wishes += ["late entry"] * 3 * (comes and row.lead_time < 3 and not row.booking_changes)
        wishes += ["agreed price"]
    return [*wishes, *wishes, "nothing"]


def _pick_up_time(booking: Booking, group: Group, last_day: date, random: Random) -> datetime:
    if booking.is_listed:
        return _at(group.listed_on, EVENING)
    days = (min(last_day, group.last_day) - group.booked_on).days
    return _at(group.booked_on + random.randint(0, days) * DAY, random.choice([MORNING, EVENING]))


def _second_room(first: Stay, added_at: datetime) -> list[Timed]:
    """A friend comes for the second night."""
    stay = Stay(first.room_type, first.check_in + DAY, first.check_in + 2 * DAY, adults=1, children=())
    return [
        (added_at, steps.InSecondRoom(steps.Book(stay))),
        (_at(stay.check_in, EVENING), steps.InSecondRoom(steps.CheckIn())),
        (_at(stay.check_in, EVENING), steps.InSecondRoom(steps.Post("Room service", DINNER_PRICE, by_door=True))),
        (_at(stay.check_out, MORNING), steps.InSecondRoom(steps.CheckOut(waives_fee=False))),
    ]


def _with_early_invoice(story: list[Timed]) -> list[Timed]:
    """The guest asks for one when they book. It may be outdated by their departure, so the desk replaces it then."""
    booked, *rest = (timed for timed in story if not isinstance(timed[1], steps.Invoice))
    story = [booked, (booked[0], steps.Invoice(payment_days=None)), *rest]
    return _after_check_out(story, steps.CorrectInvoice())


def _entered_late(stay: Stay, story: list[Timed], entered_at: datetime) -> list[Timed]:
    """The night porter has let the guest in without a booking. A stay that is over is only checked out."""
    is_over = entered_at.date() > stay.check_out
    missed = (steps.Post, steps.Tip, steps.Register, *[steps.CheckIn] * is_over)
    return [(max(now, entered_at), step) for now, step in story if now > entered_at or not isinstance(step, missed)]


def _erasure(booking: Booking, stay: Stay, story: list[Timed], random: Random) -> list[Timed]:
    """Money that is on its way or owed would be a reason to refuse it. So it comes after the night's comparison has seen the last
    payment, and never after an early departure, whose refund follows later."""
    is_kept = booking.name in steps.REGULARS or booking.channel == "import"
    if is_kept or _left_on(story) < stay.check_out or random.random() >= 0.06:
        return []
    return [(_at(story[-1][0].date() + DAY, MORNING), steps.Erase())]


def _with_aftermath(booking: Booking, stay: Stay, story: list[Timed], random: Random) -> list[Timed]:
    """Money that moves after the departure, when the days of the stay are closed."""
    left_at, last = story[-1]
    is_invoiced_early = any(isinstance(step, steps.Invoice) and now < left_at for now, step in story)
    if not isinstance(last, steps.Pay) or left_at.date() < stay.check_out or is_invoiced_early:
        return story
    if last.method != "saved_card" and (not booking.card or booking.terms is FLEXIBLE):
        if booking.company_pays == "nothing" and random.random() < 0.05:
            return [*story[:-1], (left_at + random.choice([2, 20, 45]) * DAY, steps.Pay("bank_transfer"))]
        return story
    # A refund would lower an agent's commission.
    kinds = ["won", "lost"] + ([] if booking.company else ["refund", "refund", "at the bank"])
    kind, later = random.choice(kinds), left_at + random.choice([1, 1, 1, 12]) * DAY
    if random.random() < (0.8 if booking.company else 0.3):
        return story
    if kind not in ("won", "lost"):
        # The odd cents of a discount on all nights follow the order of their lines, which a change can mix.
        is_changed = any(isinstance(step, steps.Change) for _, step in story)
        refund = steps.Refund(GOODWILL, at_bank=kind == "at the bank" and not is_changed)
        return [*story, (later, refund), (later + DAY, steps.CorrectInvoice())]
    decided_at = later + random.choice([1, 1, 25]) * DAY
    story = [*story, (later, steps.Dispute(DISPUTED)), (decided_at, steps.DecideDispute(is_won=kind == "won"))]
    return story if kind == "won" else [*story, (decided_at + 2 * DAY, steps.Pay("bank_transfer"))]


def _with_mistake_in_payment(booking: Booking, story: list[Timed], random: Random) -> list[Timed]:
    """The last payment goes wrong, and the desk puts that right."""
    *before, (now, last) = story
    if booking.card or not isinstance(last, steps.Pay) or random.random() >= 0.25:
        return story
    endings: list[list[Timed]] = [
        [(now, steps.Pay("bank_transfer", deducted=BANK_FEE)), (now, steps.WriteOff("bank_fee"))],
        [(now + DAY, steps.WriteOff("bad_debt"))],
    ]
    if last.method != "bank_transfer":
        endings += [
            [(now, steps.Pay("cash")), (now, steps.Void(random.choice(["card_terminal", "mb_way"])))],
            [(now, steps.Pay("card_terminal")), (now, steps.Void(right_method=None)), (now, last)],
        ]
    if not booking.is_paid_elsewhere:
        endings.append([(now, steps.Pay("bank_transfer")), (now, steps.PayAgain()), (now + DAY, steps.PayBack())])
    return before + random.choice(endings)


def _after_check_out(story: list[Timed], step: Step) -> list[Timed]:
    index = next(index for index, (_, own) in enumerate(story) if isinstance(own, steps.CheckOut))
    return [*story[: index + 1], (story[index][0], step), *story[index + 1 :]]


def _with_wrong_cancellation(story: list[Timed]) -> list[Timed]:
    """The desk cancels the new booking, and notices it in the next shift or at the booking's next step."""
    booked, following, *rest = story
    noticed_at = min(booked[0] + timedelta(hours=12), following[0])
    return [booked, (booked[0], steps.Cancel()), (noticed_at, steps.Reinstate()), following, *rest]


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
    is_fixed = booking.agreed_price == 0 or (booking.channel == "desk" and booking.agreed_price is not None)
    count = 0 if is_fixed else min(row.booking_changes, CHANGES_MAX, len(days))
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


def _visit(row: Row, booking: Booking, stay: Stay, random: Random, keeps_dates: bool) -> Iterator[Timed]:
    yield _at(stay.check_in, EVENING), steps.CheckIn()
    if booking.channel != "import" and random.random() < 0.1:
        yield _at(stay.check_in, EVENING), steps.Register()
    has_collected = booking.channel == "portal" and booking.is_paid_elsewhere and row.adr > NOT_COLLECTED
    if has_collected and random.random() < 0.25:
        yield _at(stay.check_in, EVENING), steps.CorrectCollected(NOT_COLLECTED)
    is_entertaining = booking.company_pays == "room" and random.random() < 0.2
    has_dinner = row.meal in ("HB", "FB") or is_entertaining
    if has_dinner:
        dinner = steps.Post("Dinner", DINNER_PRICE * stay.adults, by_door=True)
        yield _at(stay.check_in, EVENING), dinner
        if is_entertaining:
            yield _at(stay.check_in, EVENING), steps.MoveToCompany(dinner)
    # Most guests leave as booked, some a night early, and some stay on without a word.
    weights = [88, 6 * (row.nights > 1), 6 * (row.nights < NIGHTS_MAX)]
    extra_nights = 0 if keeps_dates else random.choices([0, -1, 1], weights)[0]
    departure = _at(stay.check_out + extra_nights * DAY, MORNING)
    if random.random() < 0.25:
        yield _at(departure.date() - DAY, EVENING), steps.Post("Minibar", random.randint(250, 2500))
    has_guarantee = booking.card is not None and booking.terms is FLEXIBLE
    has_banquet = has_guarantee and random.random() < 0.25
    if has_banquet:
        yield _at(departure.date() - DAY, EVENING), steps.Post("Banquet", BANQUET_PRICE)
    # The card covers the agreed stay, and incidentals up to the price of a night.
    is_card_charged = has_guarantee and not has_banquet and not has_dinner and extra_nights <= 0
    if not is_card_charged and booking.company_pays != "all" and random.random() < 0.1:
        yield departure, steps.Tip(random.randint(100, 1000))
    if extra_nights > 0:
        yield departure, steps.CheckOutUnbilled()
        yield departure, steps.Extend()
    yield departure, steps.CheckOut(waives_fee=booking.terms is FLEXIBLE or random.random() < 0.5)
    # A firm without an account gets an invoice for each stay.
    if row.market_segment in BUSINESS_SEGMENTS and booking.company_pays == "nothing":
        yield departure, steps.Invoice(COMPANY_PAYMENT_DAYS)
        yield departure + random.randint(1, COMPANY_PAYMENT_DAYS) * DAY, steps.Pay("bank_transfer")
        return
    if random.random() < 0.3:
        yield departure, steps.Invoice(payment_days=None)
    if has_banquet:
        yield departure, steps.Overcharge()
    if is_card_charged:
        yield departure, steps.Pay("saved_card")
        return
    if random.random() < 0.08:
        yield departure, steps.RedeemVoucher()
    yield departure, steps.Pay(random.choice(["cash", "cash", "card_terminal", "card_terminal", "mb_way"]))
