"""After the play, the server is off for hours and for days while the desk works on paper, and a disk is put back without a witness.
The machine's clock moves on each time, which the ledger does not follow. So the bank and the documents are the oracle."""

import time
from datetime import datetime, timedelta

from auberge import ProblemError, models

import recovery
from documents import Documents
from hotel import DEPOSIT, MORNING, share
from installation import Installation
from operations import ADDRESS
from rows import DAY
from waiting import wait_for

OUTAGES = ((8, False), (72, False), (2, True), (72, True))
"""The hours for which the server is off, and whether it returns on an older disk."""
WATCH_SECS = 10


def differences(site: Installation, documents: Documents) -> list[str]:
    site.cluster.lose_witnesses()
    found = []
    for hours, is_disk_old in OUTAGES:
        found += _outage(site, documents, timedelta(hours=hours), is_disk_old)
        print(f"off for {hours} hours{', and back on an old disk' * is_disk_old}: {len(found)} differences")
    return found


def _outage(site: Installation, documents: Documents, length: timedelta, is_disk_old: bool) -> list[str]:
    """Two guests owe the rest of a deposit, which falls due in the outage. One of them pays it in cash."""
    cluster, today = site.cluster, site.now().date() + DAY
    site.advance(datetime.combine(today, MORNING) + timedelta(hours=5))
    (in_cash, total), (by_card, _) = (_book(site, name) for name in ("Cash", "Card"))
    cluster.wait_until_delivered("payments")
    if is_disk_old:
        cluster.take_image()
        _invoice(site, by_card)
        site.desk.payments.create(models.PaymentCreate(reservation_id=in_cash, payment_method="cash", amount=100))
    found = documents.read(site)
    charges = site.bank.charges()
    cluster.start_later(length, on_image=is_disk_old)
    site.sign_in()

    recovery.wait_for_checklist(site)
    time.sleep(WATCH_SECS)
    if site.bank.charges() != charges:
        found.append("a card was charged before staff could enter the work on paper")
    try:
        _invoice(site, in_cash)
        found.append("an invoice was issued before anybody had compared the numbers")
    except ProblemError as error:
        if error.status != 409:
            raise
    cash = site.desk.payments.create(models.PaymentCreate(reservation_id=in_cash, payment_method="cash"))
    if is_disk_old:
        site.cashier.post("lost-period/report", None)
    recovery.confirm_checklist(site, str(today))
    _invoice(site, in_cash)
    wait_for("the receipt for the cash", lambda: site.accountant.payments.get(cash.id).receipt_number)

    def charged(id_: str) -> int:
        return sum(one.amount for one in site.bank.charges().values() if one.reservation_id == id_)

    wait_for("the charge that has waited", lambda: charged(by_card) >= total)
    if (charged(in_cash), charged(by_card)) != (share(total, DEPOSIT.deposit_percent), total):
        found.append(f"of {total}, the cards were charged {charged(in_cash)} and {charged(by_card)}")
    return found + documents.read(site)


def _book(site: Installation, name: str) -> tuple[str, int]:
    """The rest is due this afternoon. Returns the reservation and its price."""
    arrival = site.now().date() + (DEPOSIT.rest_days_before or 0) * DAY
    offers = site.partner.offers.list(site.id, check_in=arrival, check_out=arrival + DAY, guests=1)
    offer = next(one for one in offers if one.rate_plan_name == DEPOSIT.name)
    guest = models.Guest(name=name, email=f"{name.lower()}@paper.example")
    booked = site.partner.reservations.create(models.ReservationCreate(offer=offer.offer, guest=guest))
    site.partner.payments.create(models.PaymentCreate(reservation_id=booked.id, payment_method="pm_card_visa"))
    wait_for("the confirmation", lambda: site.desk.reservations.get(booked.id).status == "confirmed")
    return booked.id, booked.total.amount


def _invoice(site: Installation, id_: str) -> None:
    site.desk.invoices.create(id_, models.InvoiceCreate(buyer=models.Buyer(name="Paper", **ADDRESS)))
