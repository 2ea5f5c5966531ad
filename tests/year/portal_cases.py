"""Gives the stories of the bookings at Beds24 their cases: requests, partial payments, virtual cards and mishaps."""

from collections import Counter
from dataclasses import replace
from datetime import date, datetime

import steps
from hotel import MORNING, PORTAL_DEPOSIT
from rows import DAY
from steps import Booking, PortalCase, Step, Timed

DECISIVE_STEPS: dict[PortalCase, type[Step]] = {
    "confirmed request": steps.Book,
    "declined request": steps.Decline,
    "part collected by the portal": steps.CheckOut,
    "part paid at Beds24": steps.CheckOut,
    "virtual card": steps.ChargeVirtualCard,
    "cancelled by the host": steps.Cancel,
    "entered by hand": steps.LateMessage,
    "not understood": steps.Book,
}
"""A case counts as played with this step."""


class Dealer:
    """Deals the cases in turn rather than by chance, so that a short play has them all."""

    def __init__(self, opening: date) -> None:
        self._opening = opening
        self._dealt: Counter[tuple[bool, PortalCase | None]] = Counter()

    def deal(self, booking: Booking, story: list[Timed]) -> tuple[Booking, list[Timed]]:
        (booked_at, first), *rest = story
        assert isinstance(first, steps.Book)
        times = {type(step): now for now, step in story}
        is_cancelled = steps.Cancel in times
        case = min(self._possible(booking, story, times), key=lambda one: self._dealt[is_cancelled, one])
        self._dealt[is_cancelled, case] += 1
        match case:
            case "confirmed request":
                story = [(booked_at - DAY, steps.Request(first.stay)), *story]
            case "declined request":
                story = [(booked_at, steps.Request(first.stay)), (times[steps.Cancel], steps.Decline())]
            case "virtual card" if steps.CheckIn in times:
                after = story.index((times[steps.CheckIn], steps.CheckIn())) + 1
                story = [*story[:after], (times[steps.CheckIn], steps.ChargeVirtualCard()), *story[after:]]
            case "entered by hand":
                # Like an import, it must not resemble another guest's booking by chance.
                booking = replace(booking, name=f"{booking.name}sen")
                story = [story[0], (datetime.combine(booked_at.date() + DAY, MORNING), steps.LateMessage()), *rest]
        return replace(booking, case=case), story

    def _possible(
        self, booking: Booking, story: list[Timed], times: dict[type[Step], datetime]
    ) -> list[PortalCase | None]:
        stay = [step.stay for _, step in story if isinstance(step, steps.Book | steps.Change)][-1]
        booked_on, is_cancelled = times[steps.Book].date(), steps.Cancel in times
        # A night covers a deposit, so no guest who comes is owed money.
        owes_price = not booking.is_paid_elsewhere and (booking.agreed_price or 0) > PORTAL_DEPOSIT
        leaves_early = steps.CheckOut in times and times[steps.CheckOut].date() < stay.check_out
        is_plain_visit = owes_price and steps.CheckIn in times and steps.Change not in times
        conditions: dict[PortalCase | None, bool] = {
            "cancelled by the host": is_cancelled,
            "declined request": is_cancelled,
            "part paid at Beds24": owes_price,
            None: True,
            "part collected by the portal": owes_price,
            "virtual card": owes_price and not leaves_early,
            "confirmed request": booked_on > self._opening,
            # The row has no ages, so it would change the party.
            "entered by hand": is_plain_visit and booked_on < stay.check_in and not stay.children,
            "not understood": is_plain_visit,
        }
        return [case for case, is_possible in conditions.items() if is_possible]
