"""The requests that concern no single booking: companies, blocks, rooming lists, the cash count, and the closing of a month."""

from collections import defaultdict

from auberge import models

import hotel
import steps
from channels import as_csv
from installation import Installation
from ledger import Account, Entry
from operations import ADDRESS
from parties import Company, Group
from receivables import Bill
from rows import DAY
from waiting import Failure

# A list can have 200 lines, and gets a wrong one first.
LISTED_ROOMS_MAX = 199


def add_company(site: Installation, company: Company) -> None:
    terms = {
        "name": company.name,
        "kind": company.kind,
        "pays": company.pays,
        "payment_days": company.payment_days,
        "commission_percent": company.commission_percent,
        "promo_code": company.code,
    }
    created = site.desk.properties.create_company(site.id, models.CompanyCreate.model_validate(terms | ADDRESS))
    site.companies[company] = created.id


def open_block(site: Installation, group: Group) -> None:
    rooms = [
        {
            "rate_plan_id": site.rate_plan_id(code, hotel.FLEXIBLE),
            "check_in": group.arrival,
            "check_out": check_out,
            "count": count,
        }
        | ({"amount": group.prices[code]} if code in group.prices else {})
        for (code, check_out), count in group.rooms.items()
    ]
    block = {
        "name": group.name,
        "status": "definite",
        "cut_off": group.last_day + group.is_released * DAY,
        "company_id": site.companies[group.organiser],
        "company_pays": group.pays,
        "rooms": rooms,
    }
    site.blocks[group] = site.desk.properties.create_block(site.id, models.BlockCreate.model_validate(block)).id


def release_block(site: Installation, group: Group) -> None:
    site.desk.properties.release_block(site.id, site.blocks[group])


def send_rooming_lists(site: Installation, entries: list[Entry]) -> None:
    lists = defaultdict(list)
    for entry in entries:
        booking = entry.after.booking
        if isinstance(entry.step, steps.Book) and booking.group and booking.is_listed:
            lists[booking.group].append(entry.after)
    for group, accounts in lists.items():
        for first in range(0, len(accounts), LISTED_ROOMS_MAX):
            _send_list(site, group, accounts[first : first + LISTED_ROOMS_MAX])


def send_bill(site: Installation, bill: Bill) -> None:
    api, company = site.desk.properties, site.companies[bill.company]
    if bill.invoice:
        invoice = api.create_company_invoice(site.id, company, models.CompanyInvoiceCreate(until=bill.day))
        site.invoices[bill.company, bill.day] = invoice.id
    if bill.transfer:
        invoices = [site.invoices[bill.company, day] for day in bill.settles]
        transfer = models.CompanyPaymentCreate(amount=hotel.euros(bill.transfer), invoice_ids=invoices)
        api.create_company_payment(site.id, company, transfer)
    for day, kind, amount in bill.write_offs:
        items, invoice_id = api.get_company_account(site.id, company).open_items, site.invoices[bill.company, day]
        number = next(one.number for one in items if one.invoice_id == invoice_id)
        write_off = {"entry_number": number, "kind": kind, "amount": hotel.euros(amount)}
        api.create_company_write_off(site.id, company, models.CompanyWriteOffCreate.model_validate(write_off))


def count_cash(site: Installation, counted: int) -> None:
    site.cashier.post("cash-book/entries", {"kind": "count", "amount": {"amount": counted, "currency": "EUR"}})


def _send_list(site: Installation, group: Group, accounts: list[Account]) -> None:
    def send(lines: list[dict[str, object]]) -> models.RoomingListResult:
        file = models.RoomingList(csv=as_csv(lines))
        return site.desk.properties.import_rooming_list(site.id, site.blocks[group], file)

    lines = [_line(account) for account in accounts]
    wrong = send([*lines, lines[0] | {"name": "Nobody", "room_type": "Palace"}])
    if wrong.imported or [error.line for error in wrong.errors] != [len(lines) + 2]:
        raise Failure(f"{group}: a rooming list whose last line is wrong has the result {wrong}")
    result = send(lines)
    if not result.imported:
        raise Failure(f"{group}: the rooming list is refused: {result.errors[:5]}")
    for account, id_ in zip(accounts, result.reservation_ids, strict=True):
        site.remember(account.booking.reference, id_)


def _line(account: Account) -> dict[str, object]:
    stay = account.stay
    return {
        "name": account.booking.name,
        "email": account.booking.email,
        "check_in": stay.check_in,
        "check_out": stay.check_out,
        "room_type": hotel.room_type_name(stay.room_type),
        "adults": stay.adults,
        "children": len(stay.children),
    }
