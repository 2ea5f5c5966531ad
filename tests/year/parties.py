"""The companies, agents and groups of the rows. A row has only their numbers, so their terms are made up from these."""

from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date
from random import Random
from typing import Literal

from rows import DAY, Row

Pays = Literal["all", "room", "nothing"]
Habit = Literal["prompt", "late", "short"]
"""It pays all open invoices; or waits until one is from an earlier closing; or leaves out the last euros."""

BUSINESS_SEGMENTS = ("Corporate", "Aviation")
CUT_OFF_DAYS_MAX = 14

_PAYMENT_DAYS = (14, 3, 30)
_HABITS: tuple[Habit, ...] = ("prompt", "late", "short")


@dataclass(frozen=True)
class Company:
    name: str
    kind: Literal["company", "agent", "tour_operator", "portal"]
    pays: Pays
    commission_percent: int
    payment_days: int
    habit: Habit

    def __repr__(self) -> str:
        return self.name

    @property
    def code(self) -> str:
        return self.name.upper().replace(" ", "-")


# A portal states its commission with each booking.
BOOKING_COM = Company("booking.com", "portal", "nothing", 0, 0, "prompt")
OTHER_PORTAL = Company("portal", "portal", "nothing", 0, 0, "short")


@dataclass(frozen=True, eq=False)
class Group:
    """The rows of the segment Groups with the same agent, booking day and arrival. Its block is made on the booking day."""

    name: str
    organiser: Company
    pays: Pays
    booked_on: date
    arrival: date
    listed_on: date
    """The rooming list comes on this evening."""
    last_day: date
    """Of the pick-ups. After it, the rest is on sale again."""
    is_released: bool
    """By the desk, on the evening of `last_day` and so a day before the cut-off."""
    rooms: dict[tuple[str, date], int]
    """By room type and check-out."""
    prices: dict[str, int]
    """By room type. One without a price has those of the rate plan."""

    def __repr__(self) -> str:
        return self.name

    @property
    def nights(self) -> Counter[tuple[str, date]]:
        nights: Counter[tuple[str, date]] = Counter()
        for (room_type, check_out), count in self.rooms.items():
            for night in range((check_out - self.arrival).days):
                nights[room_type, self.arrival + night * DAY] += count
        return nights

    def price(self, room_type: str, night: date) -> int | None:
        is_in_block = any(code == room_type and night < check_out for code, check_out in self.rooms)
        return self.prices.get(room_type) if is_in_block else None

    def is_open(self, evening: date) -> bool:
        return self.booked_on <= evening <= self.last_day - self.is_released * DAY


def company_of(row: Row) -> Company | None:
    firm = None if row.company is None else _firm("Company", row.company)
    agent = None if row.agent is None else _agent(row.agent)
    if row.market_segment in BUSINESS_SEGMENTS:
        return firm or agent
    return agent or firm if row.market_segment in ("Offline TA/TO", "Groups") else None


def groups(rows: list[Row], seed: int, opening: date) -> dict[int, Group]:
    """By the numbers of their rows. The old system knows no groups, so those that were booked before `opening` are none."""
    members = defaultdict(list)
    for row in rows:
        if row.group and row.booked_on >= opening:
            members[row.group].append(row)
    found = [(_group(own, Random(f"{seed} group {own[0].number}")), own) for own in members.values()]
    return {row.number: group for group, own in found for row in own}


def _firm(label: str, number: int) -> Company:
    pays: Pays = "room" if number % 2 else "all"
    return Company(f"{label} {number}", "company", pays, 0, _PAYMENT_DAYS[number % 3], _HABITS[number % 3])


def _agent(number: int) -> Company:
    """The guests of a travel agent pay the hotel, and those of a tour operator have paid the operator for the room."""
    days, habit = _PAYMENT_DAYS[number % 3], _HABITS[number % 3]
    if number % 2:
        return Company(f"Agent {number}", "agent", "nothing", 10 + number % 3, days, habit)
    return Company(f"Tour operator {number}", "tour_operator", "room", 7, days, habit)


def _group(rows: list[Row], random: Random) -> Group:
    first = rows[0]
    last_day = first.arrival - min((first.lead_time + 2) // 3, CUT_OFF_DAYS_MAX) * DAY
    rooms = Counter((row.room_type, row.arrival + row.nights * DAY) for row in rows)
    # The organiser asks for one room too many.
    rooms[next(iter(rooms))] += 1
    return Group(
        name=f"group-{first.number}",
        organiser=company_of(first) or _firm("Organiser", first.number),
        pays="room" if first.deposit_type == "Non Refund" or random.random() < 0.5 else "nothing",
        booked_on=first.booked_on,
        arrival=first.arrival,
        listed_on=first.booked_on + random.randint(0, (last_day - first.booked_on).days) * DAY,
        last_day=last_day,
        is_released=random.random() < 0.5,
        rooms=dict(rooms),
        prices={row.room_type: row.adr for row in reversed(rows) if row.adr},
    )
