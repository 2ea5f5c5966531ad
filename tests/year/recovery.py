"""The work of staff and guests after a restore has lost a day: they settle the findings, repeat the lost operations, and confirm
the checklist."""

from collections import Counter, defaultdict
from datetime import date
from typing import Any

from auberge import ProblemError, models

import channels
import operations
import steps
from bank import Charge
from hotel import euros, room_type_name
from installation import Installation
from ledger import Account, Entry, Ledger
from waiting import STUCK_SECS, Failure, attempts, wait_for


def rooms_on_sale_again(site: Installation, ledger: Ledger, lost: list[Entry]) -> list[str]:
    """The first availability that the server gives out, which waits for the end of the pause, must lack all known rooms."""
    known = _known_rooms(site, ledger, lost)
    last = max([ledger.today, *(night for _, night in known)])
    codes = {room_type.id: code for code, room_type in site.room_types.items()}
    nights = site.revenue_manager.calendars.get_ari(site.id, from_=ledger.today, to=last).items
    on_sale = {(codes[night.room_type_id], night.date): night.available for night in nights}
    return [
        f"{room_type_name(code)}: {rooms} are on sale for {night}, but {known[code, night]} of {ledger.rooms[code]} are booked"
        for (code, night), rooms in on_sale.items()
        if rooms > ledger.rooms[code] - known[code, night]
    ]


def _known_rooms(site: Installation, ledger: Ledger, lost: list[Entry]) -> Counter[tuple[str, date]]:
    """Those that a booking has had all through the lost period, or since it was made, if the bank or Beds24 knows it."""
    by_booking = defaultdict(list)
    for entry in lost:
        by_booking[entry.after.booking.reference].append(entry)
    known: Counter[tuple[str, date]] = Counter()
    for reference, account in ledger.accounts.items():
        own = [one for one in by_booking[reference] if not isinstance(one.step, steps.Request)]
        if not own:
            known.update((room.stay.room_type, night) for room in account.each_room for night in room.prices)
            continue
        versions = [one.after for one in own]
        is_understood = account.booking.case != "not understood"
        is_at_beds24 = reference in site.beds24.references and is_understood and not account.awaits_message
        if not isinstance(own[0].step, steps.Book):
            versions.append(own[0].before)
        elif not account.booking.card and not is_at_beds24:
            continue
        known.update(set.intersection(*({(one.stay.room_type, night) for night in one.prices} for one in versions)))
    return known


def wait_for_checklist(site: Installation) -> None:
    """Until the items that the server does by itself are done."""
    period = None
    for _ in attempts(STUCK_SECS):
        period = _lost_period(site)
        if period and period["bank_caught_up"] and period["portals_caught_up"] and not period["sales_paused"]:
            return
    raise Failure(f"the bank and the portals do not catch up: the lost period is {period}")


def confirm_checklist(site: Installation, open_day: str) -> None:
    """The manager does so on Today. The day that was open in the backup must have waited for that."""
    if (found := site.books.get("books").json()["open_day"]) > open_day:
        raise Failure(f"{open_day} was open in the backup, but all days before {found} are closed already")
    today = f"/desk/{site.id}"
    site.manager.submit(site.manager.open(today).form(f"{today}/lost-period"))
    if period := _lost_period(site):
        raise Failure(f"the checklist is confirmed, but the lost period is still {period}")


def _lost_period(site: Installation) -> Any:
    return site.receptionist.get("night-audit").json().get("lost_period")


def wait_for_reconciliation(site: Installation, before: dict[str, Charge]) -> None:
    """Until the server has recorded all that the bank has done since `before`."""

    def is_recorded(payment_id: str, charge: Charge) -> bool:
        try:
            payment = site.accountant.payments.get(payment_id)
        except ProblemError as error:
            if error.status == 404:
                return False
            raise
        return payment.status != "processing" and charge.refunded == (payment.refunded or euros(0)).amount

    for _ in attempts(STUCK_SECS):
        lost = {id_: charge for id_, charge in site.bank.charges().items() if before.get(id_) != charge}
        waiting = [charge.reservation_id for id_, charge in lost.items() if not is_recorded(id_, charge)]
        waiting += [one.reservation_id for one in site.desk.findings.list(open=True) if not one.needs_staff]
        if not waiting:
            return
    raise Failure(f"reconciliation does not record the payments of {', '.join(map(site.reference, waiting))}")


def repeat(site: Installation, ledger: Ledger, entries: list[Entry], patience: float) -> None:
    """Repeats the lost entries of one booking, except those that the server has to recover from the bank."""
    booking = entries[0].after.booking
    is_lost = isinstance(entries[0].step, steps.Book)
    is_listed = not (is_lost and booking.card) or _refund_lost_booking(site, entries[-1].after, patience)
    for entry in entries:
        match entry.step:
            case None | steps.Pay("saved_card") | steps.Overcharge():
                continue
            case steps.Dispute() | steps.DecideDispute():
                continue
            case steps.Refund() as refund:
                _repeat_discount(site, site.ids[booking.reference], refund, patience)
            case steps.Cancel() if booking.card and not is_lost:
                _wait_for_cancellation(site, entry.after, patience)
            case steps.Cancel() if booking.card and _is_no_longer_free(site, entry):
                channels.Desk().cancel(site, entry.after, site.ids[booking.reference])
            case steps.CheckIn() if entry.after.stay.check_out == ledger.today:
                # It was entered late, and now check-out time has passed. A stay that is over is only checked out.
                ledger.forget_check_in(booking.reference)
            case steps.Change() if booking.card and not is_lost:
                _repeat_change(site, entry)
            case _:
                operations.send(site, entry)
        if is_lost:
            operations.wait_for_bank(site, entry, patience)
    operations.wait_for_bank(site, Entry(None, entries[0].before, entries[-1].after), patience)
    if not is_listed:
        raise Failure("the lost booking has a card, but no finding")


def close_findings(site: Installation) -> None:
    """Those that asked for the work above. Any other stays open, and is a difference."""
    for finding in site.desk.findings.list(open=True):
        if finding.kind in ("change_lost", "cancellation_lost"):
            site.desk.findings.resolve(finding.payment_id, models.FindingResolve(note="Entered again"))


def _refund_lost_booking(site: Installation, account: Account, patience: float) -> bool:
    """The guest then books and pays again. Returns whether staff could learn from the findings all that they need."""
    reference = account.booking.reference
    is_settled = account.status == "cancelled" and not account.paid_by_card
    is_listed = is_settled or any(_unmatched(site, reference) for _ in attempts(patience))
    _refund_unmatched(site, reference)
    site.paid_again[reference] += account.card_charges
    return is_listed


def _repeat_change(site: Installation, entry: Entry) -> None:
    """Without the change, its payment or a later charge may pay for nothing. It is then refunded, and made again."""
    reference = entry.after.booking.reference
    site.paid_again[reference] += _refund_unmatched(site, reference)
    if entry.after.rooms < entry.before.rooms and _is_no_longer_free(site, entry):
        channels.Desk().change(site, entry.after, site.ids[reference])
    else:
        operations.send(site, entry)


def _is_no_longer_free(site: Installation, entry: Entry) -> bool:
    """It was free when the guest did it. Now only the desk can enter it without a fee."""
    free_days = entry.after.booking.terms.free_days_before
    is_late = free_days is not None and site.now() >= entry.before.stay.days_before(free_days)
    return is_late and entry.after.fees == entry.before.fees


def _repeat_discount(site: Installation, id_: str, refund: steps.Refund, patience: float) -> None:
    """The bank has the refund, but not the discount that went with it."""
    desk = site.desk
    wait_for("the refund to be recovered", lambda: desk.folios.get(id_).balance.amount == refund.amount, patience)
    discount = models.FolioDiscountCreate(amount=refund.amount)
    if not refund.at_bank:
        discount.line_numbers = [operations.first_night(site, id_)]
    site.desk.folios.create_discount(id_, discount)


def _wait_for_cancellation(site: Installation, account: Account, patience: float) -> None:
    id_, desk = site.ids[account.booking.reference], site.desk
    wait_for(
        "the cancellation to be recovered from the bank",
        lambda: desk.reservations.get(id_).status == "cancelled",
        patience,
    )
    if account.is_payment_requested:
        desk.payments.send_link(id_, models.PaymentLinkCreate())


def _unmatched(site: Installation, reference: str) -> list[models.Finding]:
    findings = site.desk.findings.list(open=True)
    return [one for one in findings if (one.reservation_id, one.kind) == (site.ids[reference], "booking_lost")]


def _refund_unmatched(site: Installation, reference: str) -> int:
    """Returns the amount, once the rooms that were held for the booking are on sale again."""
    refunded, findings = 0, _unmatched(site, reference)
    for finding in findings:
        if finding.amount:
            refund = site.desk.refunds.create(finding.payment_id, models.RefundCreate(reason="Lost"))
            refunded += refund.amount
        else:
            site.desk.findings.resolve(finding.payment_id, models.FindingResolve(note="Booked again"))
    if findings:
        wait_for("the end of the finding", lambda: not _unmatched(site, reference))
        site.cluster.wait_until_delivered("payments")
    return refunded
