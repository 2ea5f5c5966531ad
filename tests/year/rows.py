"""Bookings in the columns of the "Hotel booking demand datasets" (Antonio, de Almeida and Nunes, 2019): read or generated."""

import csv
import gzip
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from random import Random

DAY = timedelta(days=1)

# The server's defaults.
NIGHTS_MAX = 60
HORIZON_DAYS = 550

GUESTS_MAX = 6

# Of the generated rows.
SEGMENTS = {"Online TA": 24, "Offline TA/TO": 27, "Direct": 30, "Corporate": 13, "Complementary": 2}
AGENTS = (1, 2, 3, 4, 5, 7, None)
COMPANIES = (1, 1, 2, 2, 3, 4, None)


@dataclass(frozen=True)
class Row:
    """The final state of a booking for one room."""

    number: int
    """The line of the file."""
    arrival: date
    nights: int
    lead_time: int
    adults: int
    children: int
    babies: int
    meal: str
    market_segment: str
    agent: int | None
    company: int | None
    room_type: str
    booking_changes: int
    deposit_type: str
    adr: int
    """The price of a night, in cents."""
    parking_spaces: int
    status: str
    """`Check-Out`, `Canceled` or `No-Show`."""
    status_date: date

    @property
    def booked_on(self) -> date:
        return self.arrival - self.lead_time * DAY

    @property
    def group(self) -> tuple[int | None, date, date] | None:
        """The same for all rows of one group. Rows without an agent can be a group too."""
        return (self.agent, self.booked_on, self.arrival) if self.market_segment == "Groups" else None

    def moved(self, by: timedelta) -> "Row":
        return replace(self, arrival=self.arrival + by, status_date=self.status_date + by)

    def obstacle(self) -> str | None:
        """Why the row cannot be played."""
        if self.nights == 0:
            return "no night"
        if self.nights > NIGHTS_MAX:
            return f"more than {NIGHTS_MAX} nights"
        if self.adults == 0:
            return "no adult"
        if self.adults + self.children + self.babies > GUESTS_MAX:
            return f"more than {GUESTS_MAX} guests in a room"
        if self.adr < 0:
            return "a negative price"
        return None


def read(path: Path) -> Iterator[Row]:
    with gzip.open(path, "rt", newline="") if path.suffix == ".gz" else path.open(newline="") as file:
        for number, cells in enumerate(csv.DictReader(file), start=2):
            arrival = " ".join(cells[f"arrival_date_{part}"] for part in ("year", "month", "day_of_month"))
            yield Row(
                number=number,
                arrival=datetime.strptime(arrival, "%Y %B %d").date(),
                nights=int(cells["stays_in_weekend_nights"]) + int(cells["stays_in_week_nights"]),
                lead_time=int(cells["lead_time"]),
                adults=int(cells["adults"]),
                children=int(cells["children"].replace("NA", "0")),
                babies=int(cells["babies"]),
                meal=cells["meal"],
                market_segment=cells["market_segment"],
                agent=_number(cells["agent"]),
                company=_number(cells["company"]),
                room_type=cells["reserved_room_type"],
                booking_changes=int(cells["booking_changes"]),
                deposit_type=cells["deposit_type"],
                adr=int(Decimal(cells["adr"]) * 100),
                parking_spaces=int(cells["required_car_parking_spaces"]),
                status=cells["reservation_status"],
                status_date=date.fromisoformat(cells["reservation_status_date"]),
            )


def _number(cell: str) -> int | None:
    """Copies of the dataset write a missing one in different ways."""
    return int(cell) if cell.strip().isdigit() else None


def generate(seed: int, first: date, days: int, arrivals: int, mean_lead_time: float) -> Iterator[Row]:
    """So many guests arrive each day; cancellations and no-shows come on top. Rare cases are more frequent than in life."""
    random = Random(seed)

    def pick(weights: dict[str, int]) -> str:
        return random.choices(list(weights), list(weights.values()))[0]

    number = 0
    for day in range(days):
        arrival = first + day * DAY
        # A group arrives every other day.
        segments = SEGMENTS | {"Groups": 20 * (day % 2)}
        group_agent, group_lead_time = random.choice(AGENTS), random.randint(1, round(mean_lead_time) + 1)
        absent = [pick({"Canceled": 3, "No-Show": 1}) for _ in range(round(arrivals * 0.3))]
        for status in ["Check-Out"] * arrivals + absent:
            number += 1
            nights = random.choices([1, 2, 3, 4, 5, 8], [25, 30, 25, 10, 7, 3])[0]
            lead_time = min(int(random.expovariate(1 / mean_lead_time)), 365)
            segment, agent = pick(segments), random.choice(AGENTS)
            if segment == "Groups":
                agent, lead_time = group_agent, group_lead_time
            days_to_status = {"Check-Out": nights, "Canceled": -random.randint(0, lead_time), "No-Show": 0}[status]
            yield Row(
                number=number,
                arrival=arrival,
                nights=nights,
                lead_time=lead_time,
                adults=random.choices([1, 2, 3], [25, 65, 10])[0],
                children=random.choices([0, 1, 2], [85, 10, 5])[0],
                babies=int(random.random() < 0.04),
                meal=pick({"BB": 75, "SC": 15, "HB": 10}),
                market_segment=segment,
                agent=agent if segment in ("Offline TA/TO", "Groups") else None,
                company=random.choice(COMPANIES) if segment == "Corporate" else None,
                room_type=pick({"A": 65, "D": 25, "F": 10}),
                booking_changes=random.choices([0, 1, 2], [75, 18, 7])[0],
                deposit_type=pick({"No Deposit": 80, "Non Refund": 20}),
                adr=random.randint(6000, 19000),
                parking_spaces=int(random.random() < 0.1),
                status=status,
                status_date=arrival + days_to_status * DAY,
            )
