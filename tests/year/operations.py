"""Sends the ledger's entries to the server. A timer needs no request, and neither does a payment of 0."""

import contextlib
from collections.abc import Iterator

from auberge import ProblemCode, ProblemError, models

import steps
from channels import CHANNELS, Desk, send_message
from comparisons import written
from door_lock import check_room_kept
from hotel import euros
from installation import Installation
from ledger import Account, Entry
from statements import Transfer
from waiting import Failure, attempts, wait_for

ADDRESS = {"address": "Avenida da Liberdade 10", "postcode": "1250-144", "city": "Lisbon", "country": "PT"}


def send(site: Installation, entry: Entry) -> None:
    before, after, booking = entry.before, entry.after, entry.after.booking
    channel, desk = CHANNELS[booking.channel], site.desk
    if isinstance(entry.step, steps.Book):
        site.remember(booking.reference, channel.book(site, after))
        return
    if isinstance(entry.step, steps.Request | steps.Decline):
        send_message(site, after, None)
        return
    id_, payment = site.ids[booking.reference], after.paid - before.paid
    match entry.step:
        case steps.LateMessage():
            send_message(site, after, id_)
        case steps.ChargeVirtualCard():
            by_card = models.PaymentCreate(reservation_id=id_, payment_method="card_terminal", amount=payment)
            site.desk.payments.create(by_card)
        case steps.AcceptOption():
            desk.reservations.confirm(id_, models.ReservationConfirm())
        case steps.PayDeposit():
            booked = desk.reservations.get(id_)
            deposit = Transfer(id_, booked.booking_number, booked.guest.name, payment)
            site.statements.receive(site.cashier, site.now().date(), deposit)
        case steps.InSecondRoom(step) if after.second:
            _in_second_room(site, id_, step, after.second)
        case steps.Change():
            channel.change(site, after, id_)
        case steps.Cancel():
            channel.cancel(site, after, id_)
        case steps.Reinstate():
            desk.reservations.reinstate(id_, models.CorrectionReason(reason="Cancelled the wrong booking"))
        case steps.NoShow():
            with _repeatable(site, id_, after):
                desk.front_desk.no_show(id_)
        case steps.WaiveFees():
            desk.folios.waive_fees(id_)
        case steps.CheckIn():
            with _repeatable(site, id_, after):
                desk.front_desk.check_in(id_)
        case steps.Register():
            given, family = booking.name.split(" ", 1)
            names = {"given_name": given, "family_name": family}
            person = names | {"born_on": "1980-05-17", "nationality": "PT", "home": ADDRESS}
            form = models.RegistrationForm.model_validate({"people": [person]})
            desk.stays.set_registration(id_, desk.reservations.get(id_).stays[0].id, form)
        case steps.Post() as check:
            _post(site, id_, check, after, desk.reservations.get(id_).stays[0] if check.by_door else None)
        case steps.MoveToCompany(check) if booking.company:
            line = next(one for one in desk.folios.get(id_).lines if one.reference == _reference(check, after))
            payer = models.Payer(kind="company", company_id=site.company_id(booking.company))
            desk.folios.move_lines(id_, models.FolioLinesMove(line_numbers=[line.line_number], payer=payer))
        case steps.Tip(amount):
            site.desk.folios.create_extra(id_, models.FolioExtraCreate(extra_id=site.articles["tip"], amount=amount))
        case steps.AnswerPortal() if after.fees != before.fees:
            _correct(site, id_, "fee", after.fees)
        case steps.AnswerPortal() if before.has_portal_question:
            _correct(site, id_, "collected", after.collected)
        case steps.CorrectCollected():
            _correct(site, id_, "collected", after.collected)
        case steps.CheckOutUnbilled():
            with _refused("overstayed", "the guest was checked out with a night that is not on the folio"):
                desk.front_desk.check_out(id_, models.ReservationCheckOut())
        case steps.Extend():
            Desk().change(site, after, id_)
            check_room_kept(site, id_)
        case steps.CheckOut(waives_fee):
            request = models.ReservationCheckOut()
            if waives_fee and after.departure < before.departure:
                request.fee = euros(0)
            with _repeatable(site, id_, after):
                desk.front_desk.check_out(id_, request)
        case steps.Invoice(payment_days) if after.invoices != before.invoices:
            invoice = models.InvoiceCreate(buyer=models.Buyer(name=booking.name, **ADDRESS))
            if payment_days:
                invoice.payment_days = payment_days
            _cancel_invoice_of_overstay(site, id_, after)
            desk.invoices.create(id_, invoice)
        case steps.Overcharge():
            with _refused(ProblemCode.NOT_PAYABLE, "the saved card was charged more than the guest has agreed to"):
                desk.payments.charge_saved_card(id_, models.SavedCardCharge(amount=after.balance))
        case steps.Erase():
            _erase(site, booking)
        case steps.Refund() as refund:
            _refund(site, id_, refund)
        case steps.CorrectInvoice() if after.invoices != before.invoices:
            desk.invoices.cancel(written(desk.invoices.list_for_reservation(id_))[0].id)
            _cancel_invoice_of_overstay(site, id_, after)
            desk.invoices.create(id_, models.InvoiceCreate(buyer=models.Buyer(name=booking.name, **ADDRESS)))
        case steps.Dispute(amount):
            payment_id, charge = site.bank.largest_charge(id_)
            site.bank.dispute(charge, amount)
            _wait_for_dispute(site, payment_id, "needs_response")
        case steps.DecideDispute(is_won):
            payment_id, charge = site.bank.largest_charge(id_)
            site.bank.decide(charge, is_won)
            _wait_for_dispute(site, payment_id, "won" if is_won else "lost")
        case steps.Pay("saved_card") if payment:
            wait_for("the end of the reconciliation", lambda: _charge(site, id_, payment))
        case steps.Pay(method) if payment:
            paid = models.PaymentCreate(reservation_id=id_, payment_method=method, amount=payment)
            if booking.has_own_bill:
                paid.payer = models.Payer(kind="guest", stay_id=desk.reservations.get(id_).stays[0].id)
            site.desk.payments.create(paid)
        case steps.RedeemVoucher() if payment:
            site.desk.payments.create(
                models.PaymentCreate(reservation_id=id_, payment_method="voucher", amount=payment)
            )
        case steps.PayAgain() if payment:
            transfer = models.PaymentCreate(reservation_id=id_, payment_method="bank_transfer", amount=payment)
            site.desk.payments.create(transfer)
        case steps.Void(right_method) if before.desk_payments[-1][1]:
            void = {"reason": "The wrong button"} | ({"payment_method": right_method} if right_method else {})
            site.desk.payments.void_payment(last_payment(site, id_), models.PaymentVoid.model_validate(void))
        case steps.PayBack() if after.paid_back != before.paid_back:
            _correct(site, id_, "paid_back_by_transfer", after.paid_back)
        case steps.PayBack() if payment:
            pay_back = models.RefundCreate(amount=-payment, reason="Paid too much")
            site.desk.refunds.create(last_payment(site, id_), pay_back)
        case steps.WriteOff(kind) if after.written_off != before.written_off:
            write_off = {"amount": after.written_off - before.written_off, "kind": kind}
            desk.folios.create_write_off(id_, models.WriteOffCreate.model_validate(write_off))


def _correct(site: Installation, id_: str, kind: str, amount: int) -> None:
    site.cashier.post(f"/v1/reservations/{id_}/correct-external-amount", {"kind": kind, "amount": amount})


def last_payment(site: Installation, id_: str) -> str:
    lines = site.desk.folios.get(id_).lines
    return next(str(line.payment_id) for line in reversed(lines) if line.kind == "payment")


def _cancel_invoice_of_overstay(site: Installation, id_: str, account: Account) -> None:
    """The booked nights were invoiced when their last day closed. The desk's invoice replaces a simplified one by itself, but not
    one with the address from the register."""
    if account.has_overstayed and account.is_registered:
        for one in site.desk.invoices.list_for_reservation(id_):
            if one.kind == "invoice" and one.buyer and not one.by and not one.credit_note_id:
                site.desk.invoices.cancel(one.id)


def _in_second_room(site: Installation, id_: str, step: steps.Step, room: Account) -> None:
    desk = site.desk
    if isinstance(step, steps.Book):
        added = models.StayCreate(
            offer=site.offer(site.desk, room.booking, room.stay).offer, guest_name=room.booking.name
        )
        desk.stays.add(id_, models.ReservationStaysCreate(stays=[added]))
        return
    stay = desk.reservations.get(id_).stays[1]
    match step:
        case steps.CheckIn():
            desk.stays.check_in(id_, stay.id)
        case steps.Post():
            _post(site, id_, step, room, stay)
        case steps.CheckOut():
            desk.stays.check_out(id_, stay.id, models.ReservationCheckOut())


def _post(site: Installation, id_: str, check: steps.Post, room: Account, stay: models.ReservationStay | None) -> None:
    """With a `stay`, the till is told the number of its door. It sends each check twice, as after a lost connection."""
    line = models.FolioLineCreate(
        description=check.description,
        amount=check.amount,
        tax_percent=room.posted[-1].percent,
        reference=_reference(check, room),
    )
    if stay:
        door = site.doors.get(stay.nights[0].room_id or "")
        if not door:
            raise Failure("the guest is checked in without a room")
        # The room may also have a guest who should have left.
        listed = site.till.stays.list(site.id, room_number=door)
        found = [(one.reservation_id, one.id, one.guest_name) for one in listed]
        if (id_, stay.id, room.booking.name) not in found:
            raise Failure(f"in room {door}, the till finds {found}")
        line.stay_id = stay.id
    for _ in range(2):
        site.till.folios.create_line(id_, line)


def _reference(check: steps.Post, account: Account) -> str:
    """A booking has at most one check of each kind."""
    return f"{account.booking.reference} {check.description}"


def _erase(site: Installation, booking: steps.Booking) -> None:
    """The answer counts nothing if the request had to be repeated, so the night's comparison checks the result."""
    found = list(site.desk.guests.list(site.id, q=booking.email))
    if [guest.name for guest in found] != [booking.name]:
        raise Failure(f"before the erasure, the search for {booking.email} finds {found}")
    site.erased[booking.reference] = found[0].id
    site.owner.privacy.erase_personal_data(models.PrivacyRequest(guest_id=found[0].id))


def _refund(site: Installation, id_: str, refund: steps.Refund) -> None:
    payment_id, charge = site.bank.largest_charge(id_)
    desk = site.desk
    if refund.at_bank:
        site.bank.refund(charge, refund.amount)
        wait_for("the refund on the folio", lambda: desk.folios.get(id_).balance.amount == refund.amount)
        choice = {"payment_id": payment_id, "beyond_credit": "discount", "reason": "The noise"}
        desk.folios.explain_refund(id_, models.RefundExplain.model_validate(choice))
    else:
        request = {"amount": refund.amount, "reason": "The noise", "line_numbers": [first_night(site, id_)]}
        site.desk.refunds.create(payment_id, models.RefundCreate.model_validate(request))


def first_night(site: Installation, id_: str) -> int:
    """The number of its line."""
    lines = site.desk.folios.get(id_).lines
    reversed_ = {line.reverses_line_number for line in lines}
    standing = (one for one in lines if not one.reverses_line_number and one.line_number not in reversed_)
    nights = (one for one in standing if one.kind == "room_night")
    return min(nights, key=lambda line: line.date).line_number


def _wait_for_dispute(site: Installation, payment_id: str, status: str) -> None:
    """The node that gets the bank's webhooks may be killed in the evening."""

    def statuses() -> list[str]:
        return [one["status"] for one in site.books.get(f"/v1/payments/{payment_id}").json()["disputes"]]

    wait_for(f"a dispute with the status {status}", lambda: statuses() == [status])


def _charge(site: Installation, id_: str, amount: int) -> bool:
    """After a restore, staff is told to try again when the payments have been compared with the bank."""
    try:
        site.desk.payments.charge_saved_card(id_, models.SavedCardCharge(amount=amount))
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
            state = (found.status, found.balance.amount, found.payment.open_request is not None)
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
