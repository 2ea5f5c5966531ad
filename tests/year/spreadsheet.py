"""Imports the old system's bookings from a file as a hotel keeps it, and checks that no import books anybody twice."""

import base64
import csv
import io
from collections import Counter
from collections.abc import Iterator, Sequence

from auberge import models

import hotel
from installation import Installation
from ledger import Account
from waiting import Failure

ROWS_MAX = 1990
"""The server takes 2,000, with the title and the total."""
TITLE = "Reservas do programa anterior"
HEADINGS = (
    *("Nº de reserva", "Hóspede", "E-mail", "Chegada", "Saída", "Noites", "Tipo de quarto", "Adultos", "Crianças"),
    *("Estado", "Origem", "Preço total", "Pago"),
)
FIRST_LINE = 4
"""After the title, an empty line and the headings."""


def import_past(site: Installation, accounts: list[Account]) -> None:
    """Each file is imported twice, as by a hotel that has since corrected a column."""
    files = [(part, _import(site, _old_file(part, source=""))) for part in _parts(accounts)]
    for reservation in site.desk.reservations.list(hotel_id=site.id, limit=100):
        site.remember(str(reservation.reference), reservation.id)
    for part, first in files:
        _check_lines(site, part, first, "new")
        _check_lines(site, part, _import(site, _old_file(part, source="Booking.com")), "known")


def differences_of_own_list(site: Installation) -> list[str]:
    """The server's list of all bookings, imported again, must be those very bookings."""
    headings, *rows = csv.reader(io.StringIO(site.receptionist.get("reservations.csv").content.decode("utf-8-sig")))
    found = [] if rows else ["the list of bookings is empty"]
    for first in range(0, len(rows), ROWS_MAX):
        part = rows[first : first + ROWS_MAX]
        result = _import(site, models.ReservationImport(csv=_table([headings, *part], ",")))
        for row, line in zip(part, result.line_results, strict=True):
            number = row[headings.index("booking_number")]
            if (line.outcome, line.booking_number) != ("known", number):
                found.append(f"{number}: its row in the list is imported as {line.outcome}, {line.booking_number}")
        if result.created:
            found.append(f"the list of bookings has created {result.created} more")
    print(f"the list of {len(rows)} bookings was imported again")
    return found


def _import(site: Installation, file: models.ReservationImport) -> models.ReservationImportResult:
    result = site.importer.reservations.import_all(site.id, file)
    if not result.imported:
        raise Failure(f"the import is refused: {result.errors[:5]}")
    return result


def _check_lines(site: Installation, part: list[Account], result: models.ReservationImportResult, outcome: str) -> None:
    expected: dict[int, tuple[str, str | None]] = {1: ("title", None), FIRST_LINE + len(part): ("title", None)}
    expected |= {line: (outcome, one.booking.reference) for line, one in enumerate(part, start=FIRST_LINE)}
    actual = {
        one.line: (one.outcome, one.reservation_id and site.reference(one.reservation_id))
        for one in result.line_results
    }
    for line in sorted(expected.keys() | actual.keys()):
        if actual.get(line) != expected.get(line):
            raise Failure(f"line {line} of the import is {actual.get(line)}, and must be {expected.get(line)}")
    if (result.created, result.unchanged) != ((len(part), 0) if outcome == "new" else (0, len(part))):
        raise Failure(f"of {len(part)} {outcome} rows, {result.created} are created and {result.unchanged} unchanged")
    # The first file has no value under that heading.
    if result.unread_columns != (["Origem"] if outcome == "new" else []):
        raise Failure(f"the import has not read {result.unread_columns}")


def _parts(accounts: list[Account]) -> Iterator[list[Account]]:
    """Namesakes are in one part. In two, those who share a night would be doubtful pairs."""
    by_arrival = sorted(accounts, key=lambda one: one.stay.check_in)
    parts: list[Counter[str]] = [Counter()]
    for name, count in Counter(one.booking.name for one in by_arrival).items():
        if parts[-1].total() + count > ROWS_MAX:
            parts.append(Counter())
        parts[-1][name] = count
    return ([one for one in by_arrival if one.booking.name in names] for names in parts)


def _old_file(accounts: list[Account], source: str) -> models.ReservationImport:
    """As a Portuguese spreadsheet program saves it. No 8-bit encoding has the letters of all names."""
    rows = [_row(account, source) for account in accounts]
    sums = [_amount(sum(amounts)) for amounts in zip(*map(_total_and_paid, accounts), strict=True)]
    total = ["Total", *[""] * (len(HEADINGS) - 3), *sums]
    text = _table([[TITLE], [], HEADINGS, *rows, total], ";")
    return models.ReservationImport(file=base64.b64encode(text.encode("utf-16")).decode(), date_order="dmy")


def _row(account: Account, source: str) -> list[object]:
    booking, stay = account.booking, account.stay
    dates = [f"{day:%d/%m/%Y}" for day in (stay.check_in, stay.check_out)]
    room = [len(stay.nights), hotel.room_type_name(stay.room_type), stay.adults, len(stay.children)]
    amounts = map(_amount, _total_and_paid(account))
    return [booking.reference, booking.name, booking.email, *dates, *room, account.status, source, *amounts]


def _total_and_paid(account: Account) -> tuple[int, int]:
    total = (account.booking.agreed_price or 0) * len(account.stay.nights)
    return total, min(account.paid_elsewhere, total)


def _amount(cents: int) -> str:
    """`1.234,50 €`."""
    return f"{cents // 100:,}".replace(",", ".") + f",{cents % 100:02} €"


def _table(rows: Sequence[Sequence[object]], separator: str) -> str:
    file = io.StringIO()
    csv.writer(file, delimiter=separator).writerows(rows)
    return file.getvalue()
