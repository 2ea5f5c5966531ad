"""Sends the ledger's entries to the server. A timer needs no request, and neither does a payment of 0."""

import contextlib
from collections.abc import Iterator

from auberge import ProblemCode, ProblemError, models

import steps
from channels import CHANNELS, Desk
from hotel import euros
from installation import Installation
from ledger import Account, Entry
from waiting import Failure, attempts, wait_for

BUYER = {"address": "Avenida da Liberdade 10", "postcode": "1250-144", "city": "Lisbon", "country": "PT"}


def send(site: Installation, entry: Entry) -> None:
    before, after, booking = entry.before, entry.after, entry.after.booking
    channel, desk = CHANNELS[booking.channel], site.desk.reservations
    if isinstance(entry.step, steps.Book):
        site.remember(booking.reference, channel.book(site, after))
        return
    id_, payment = site.ids[booking.reference], euros(after.paid - before.paid)
    match entry.step:
        case steps.Change():
            channel.change(site, after, id_)
        case steps.Cancel():
            channel.cancel(site, after, id_)
        case steps.NoShow():
            with _repeatable(site, id_, after):
                desk.no_show(id_)
        case steps.WaiveFees():
            desk.waive_fees(id_)
        case steps.CheckIn():
            with _repeatable(site, id_, after):
                desk.check_in(id_)
        case steps.Post(description, amount):
            # A guest has at most one check of each kind. The till sends it twice, as after a lost connection.
            check = models.FolioLineCreate(
                description=description, amount=amount, tax_percent=23, reference=f"{booking.reference} {description}"
            )
            for _ in range(2):
                site.till.reservations.create_folio_line(id_, check)
        case steps.CheckOutUnbilled():
            with _refused("overstayed", "the guest was checked out with a night that is not on the folio"):
                desk.check_out(id_, models.ReservationCheckOut())
        case steps.Extend():
            Desk().change(site, after, id_)
        case steps.CheckOut(waives_fee):
            request = models.ReservationCheckOut()
            if waives_fee and after.departure < before.departure:
                request.penalty = euros(0)
            with _repeatable(site, id_, after):
                desk.check_out(id_, request)
        case steps.Invoice(payment_days) if after.invoices != before.invoices:
            invoice = models.InvoiceCreate(buyer=models.Buyer(name=booking.name, **BUYER))
            if payment_days:
                invoice.payment_days = payment_days
            desk.create_invoice(id_, invoice)
        case steps.Overcharge():
            with _refused(ProblemCode.NOT_PAYABLE, "the saved card was charged more than the guest has agreed to"):
                desk.charge_saved_card(id_, models.SavedCardCharge(amount=euros(after.balance)))
        case steps.Pay("saved_card") if payment.amount:
            wait_for("the end of the reconciliation", lambda: _charge(site, id_, payment))
        case steps.Pay(method) if payment.amount:
            site.desk.payments.create(models.PaymentCreate(reservation_id=id_, payment_method=method, amount=payment))


def _charge(site: Installation, id_: str, amount: models.Money) -> bool:
    """After a restore, staff is told to try again when the payments have been compared with the bank."""
    try:
        site.desk.reservations.charge_saved_card(id_, models.SavedCardCharge(amount=amount))
    except ProblemError as error:
        if "compared with the bank" not in str(error):
            raise
        return False
    return True


def wait_for_bank(site: Installation, entry: Entry, patience: float) -> None:
    """The bank answers later, and the next step must not overtake it. The night's comparison reports an answer that is wrong."""
    before, after = entry.before, entry.after
    is_card_saved = isinstance(entry.step, steps.Book) and after.booking.card
    if is_card_saved or (before.paid_by_card, before.is_payment_requested) != (
        after.paid_by_card,
        after.is_payment_requested,
    ):
        for _ in attempts(patience):
            found = site.desk.reservations.get(site.ids[after.booking.reference])
            state = (found.status, found.balance.amount, found.payment.request is not None)
            if state == (after.status, after.balance, after.is_payment_requested):
                return


@contextlib.contextmanager
def _repeatable(site: Installation, id_: str, after: Account) -> Iterator[None]:
    """For requests without an idempotency key: the repeat of one whose response was lost is refused."""
    try:
        yield
    except ProblemError as error:
        if error.code != ProblemCode.WRONG_STATUS or site.desk.reservations.get(id_).status != after.status:
            raise


@contextlib.contextmanager
def _refused(code: str, otherwise: str) -> Iterator[None]:
    try:
        yield
    except ProblemError as error:
        if error.code != code:
            raise
    else:
        raise Failure(otherwise)
