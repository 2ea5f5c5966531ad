"""The expected state of each booking, by the rules in docs/domain-model.md. Nothing here comes from the server."""

from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time

import hotel
import steps
from hotel import Stay, share
from parties import Company, Group
from receivables import Bill, Receivable
from rows import DAY
from steps import Booking, Step


@dataclass
class Account:
    """One booking. Amounts are in cents."""

    booking: Booking
    stay: Stay
    status: str = "confirmed"
    status_date: date = date.min
    prices: dict[date, int] = field(default_factory=dict)
    """The nights that are charged and take a room."""
    vat: dict[date, int] = field(default_factory=dict)
    """The tax in the price of each night."""
    cancelled_prices: dict[date, int] = field(default_factory=dict)
    fees: int = 0
    incidentals: int = 0
    moved_to_company: int = 0
    """A part of the incidentals."""
    unpaid_deposit: int = 0
    card_charges: int = 0
    card_refunds: int = 0
    discounts: int = 0
    """On the nights."""
    disputed: int = 0
    """The bank keeps it until its decision."""
    charged_back: int = 0
    desk_payments: tuple[tuple[str, int], ...] = ()
    """The method and the amount of each. A refund is negative, and a voided payment is gone."""
    write_offs: tuple[tuple[str, int], ...] = ()
    """The kind and the amount of each."""
    paid_elsewhere: int = 0
    is_payment_requested: bool = False
    invoices: tuple[tuple[int, int], ...] = ()
    """The total and the days to pay of each that the desk has written, and of their credit notes."""
    on_account: int = 0
    revision: int = 0
    """Counts the changes of this account."""
    events: tuple[str, ...] = ()
    """Those of its changes of status."""
    timer: datetime | None = None
    """When the server charges or refunds the card by itself, or ends the option."""
    is_registered: bool = False
    is_erased: bool = False
    second: "Account | None" = None
    """The second room, with its own guest, status and charges. This account pays them."""

    @property
    def each_room(self) -> list["Account"]:
        return [self, self.second] if self.second else [self]

    @property
    def departure(self) -> date:
        return max(self.prices) + DAY if self.prices else self.stay.check_out

    @property
    def rooms(self) -> int:
        return sum(self.prices.values())

    @property
    def extras(self) -> int:
        return hotel.PARKING_PRICE * len(self.prices) * self.booking.has_parking

    @property
    def tourist_tax(self) -> int:
        return hotel.TOURIST_TAX * self.stay.adults * min(len(self.prices), hotel.TOURIST_TAX_NIGHTS_MAX)

    @property
    def charges(self) -> int:
        """Of all payers."""
        each = (one.rooms + one.extras + one.tourist_tax + one.fees + one.incidentals for one in self.each_room)
        return sum(each) - self.discounts

    @property
    def taxed(self) -> dict[str, tuple[int, int]]:
        """By the kind of line: the charges with their VAT, and its rate."""
        return {
            "room_night": (sum(one.rooms for one in self.each_room), hotel.VAT_PERCENT),
            "discount": (-self.discounts, hotel.VAT_PERCENT),
            "fee": (sum(one.fees for one in self.each_room), hotel.VAT_PERCENT),
            "extra": (sum(one.extras for one in self.each_room), hotel.OTHER_VAT_PERCENT),
            "incidental": (sum(one.incidentals for one in self.each_room), hotel.OTHER_VAT_PERCENT),
        }

    @property
    def roundings(self) -> int:
        """The most cents by which the VAT of one kind of line can be off: one for each night, and a few for fees and checks."""
        return len(self.stay.nights) + 3

    def until(self, day: date) -> "Account":
        """Without the later nights, and so without their extras and taxes."""
        prices = {night: price for night, price in self.prices.items() if night <= day}
        if not self.second and len(prices) == len(self.prices):
            return self
        return replace(self, prices=prices, second=self.second and self.second.until(day))

    def company_charges(self, until: date = date.max) -> int:
        """`until` is today or later, so it leaves out only nights, with their extras and taxes."""
        if self.booking.company_pays == "nothing":
            return 0
        past = self.until(until)
        return past.charges if self.booking.company_pays == "all" else past.rooms + self.fees + self.moved_to_company

    @property
    def paid_by_card(self) -> int:
        return self.card_charges - self.card_refunds

    @property
    def paid_at_desk(self) -> int:
        return sum(amount for _, amount in self.desk_payments)

    @property
    def paid(self) -> int:
        return self.paid_by_card + self.paid_at_desk + self.paid_elsewhere - self.charged_back

    @property
    def written_off(self) -> int:
        return sum(amount for _, amount in self.write_offs)

    @property
    def balance(self) -> int:
        """An option has no folio yet, and so no tourist tax."""
        if self.status == "held":
            return self.rooms + self.extras
        return self.charges - self.company_charges() - self.paid - self.written_off

    def after(self, step: Step, now: datetime) -> "Account":
        """The account after a step."""
        account = replace(self, revision=self.revision + 1)
        account._apply(step, now)
        if account.status != self.status:
            if not isinstance(step, steps.Import):
                account.status_date = now.date()
            account.events += (f"reservation.{account.status}",)
        return account

    def after_timer(self) -> "Account":
        assert self.timer
        account = replace(self, revision=self.revision + 1, timer=None)
        if self.status == "held":
            account._end("expired", 0)
            return account
        account._settle_card(self.timer)
        if not self.booking.card:
            account.is_payment_requested = self.balance >= hotel.CARD_CHARGE_MIN
        return account

    def _apply(self, step: Step, now: datetime) -> None:
        match step:
            case steps.Book(stay):
                self._book(stay, now)
            case steps.AcceptOption():
                self.status, self.timer = "confirmed", None
            case steps.PayDeposit():
                self.desk_payments += (("bank_transfer", self.unpaid_deposit),)
                self.unpaid_deposit = 0
            case steps.Change(stay):
                self._set_stay(stay, now)
            case steps.InSecondRoom(own):
                if isinstance(own, steps.Book):
                    self.second = Account(replace(self.booking, name=f"Friend of {self.booking.name}"), own.stay)
                assert self.second
                self.second = self.second.after(own, now)
            case steps.Import(stay, status):
                self._import(stay, status, now)
            case steps.Cancel() if self.booking.channel == "portal":
                # The portal states no fee, so that of the terms is kept from the money that it has collected.
                self.paid_elsewhere = min(self._fee(self.rooms, now), self.paid_elsewhere)
                self._end("cancelled", self.paid_elsewhere)
            case steps.Cancel():
                # The hotel charges nothing when it cancels.
                self._end("cancelled", self._fee(self.rooms, now) if self.booking.card else 0)
                self._settle_card(now)
            case steps.Reinstate():
                self.status, self.prices = "confirmed", self.cancelled_prices
            case steps.NoShow():
                fee = self._fee(self.rooms, now)
                self._end(
                    "no_show", fee if self.booking.card or self.booking.channel == "desk" else min(fee, self.paid)
                )
                self._settle_at_day_end(now)
            case steps.WaiveFees():
                self.fees -= self.balance
                self.is_payment_requested = False
            case steps.CheckIn():
                self.status = "checked_in"
            case steps.Post(_, amount):
                self.incidentals += amount
            case steps.MoveToCompany(check):
                self.moved_to_company += check.amount
            case steps.Register():
                self.is_registered = True
            case steps.Erase():
                self.is_erased, self.is_registered = True, False
            case steps.Extend():
                night = self.stay.check_out
                self.stay = replace(self.stay, check_out=night + DAY)
                self.prices = self.prices | {night: self._price(night)}
                self.vat = hotel.vat(self.prices, self.vat)
            case steps.CheckOut(waives_fee):
                self._check_out(waives_fee, now)
            case steps.Invoice(payment_days):
                self._invoice(payment_days or 0)
            case steps.Pay("saved_card"):
                self.card_charges += max(self.balance, 0)
            case steps.Pay(method, deducted):
                self.desk_payments += ((method, max(self.balance - deducted, 0)),)
                self.on_account = min(self.on_account, max(self.balance, 0))
            case steps.PayAgain():
                self.desk_payments += self.desk_payments[-1:]
            case steps.Void(right_method):
                *earlier, (_, amount) = self.desk_payments
                self.desk_payments = (*earlier, (right_method, amount)) if right_method else tuple(earlier)
            case steps.PayBack() if self.balance < 0:
                last_method = next(method for method, amount in reversed(self.desk_payments) if amount > 0)
                self.desk_payments += ((last_method, self.balance),)
            case steps.WriteOff(kind):
                self.write_offs += ((kind, max(self.balance, 0)),)
                self.on_account = 0
            case steps.Refund(amount):
                self.discounts += amount
                self.card_refunds += amount
            case steps.CorrectInvoice() if self.invoices:
                self.invoices += ((self.invoices[-1][0], 0), (self.charges, 0))
            case steps.Dispute(amount):
                self.disputed = amount
            case steps.DecideDispute(is_won):
                self.charged_back += 0 if is_won else self.disputed
                self.disputed = 0

    def _book(self, stay: Stay, now: datetime) -> None:
        self._set_stay(stay, now)
        if self.booking.option_until:
            self.status, self.timer = "held", datetime.combine(self.booking.option_until + DAY, time())
        if self.booking.deposit_due_on:
            self.unpaid_deposit = share(self.rooms + self.extras, hotel.TRANSFER_PERCENT)

    def _price(self, night: date) -> int:
        agreed = self.booking.group and self.booking.group.price(self.stay.room_type, night)
        return agreed or hotel.price(self.stay, self.booking.terms, night)

    def _set_stay(self, stay: Stay, now: datetime) -> None:
        terms, agreed = self.booking.terms, self.booking.agreed_price
        if self.booking.card and terms.fee_percent is not None:
            given_up = sum(price for night, price in self.prices.items() if night not in stay.nights)
            self.fees += self._fee(given_up, now)
        is_same_party_and_arrival = replace(stay, check_out=self.stay.check_out) == self.stay
        kept = {night: tax for night, tax in self.vat.items() if is_same_party_and_arrival and night < stay.check_out}
        self.stay = stay
        self.prices = {night: self._price(night) if agreed is None else agreed for night in stay.nights}
        self.vat = hotel.vat(self.prices, kept)
        if self.booking.is_paid_elsewhere:
            self.paid_elsewhere = self.rooms
        self._settle_card(now)

    def _import(self, stay: Stay, status: str, now: datetime) -> None:
        self.status = status
        if status not in ("cancelled", "no_show"):
            self._set_stay(stay, now)
        if status == "checked_out":
            self.paid_elsewhere = self.charges

    def _fee(self, given_up: int, now: datetime) -> int:
        terms = self.booking.terms
        if terms.free_days_before is not None and now < self.stay.days_before(terms.free_days_before):
            return 0
        return self.prices[self.stay.check_in] if terms.fee_percent is None else share(given_up, terms.fee_percent)

    def _end(self, status: str, fee: int) -> None:
        self.status, self.prices, self.cancelled_prices = status, {}, self.prices
        self.fees += fee

    def _check_out(self, waives_fee: bool, now: datetime) -> None:
        self.status = "checked_out"
        left = [night for night in self.prices if night >= now.date()]
        if left:
            self.fees += 0 if waives_fee else self._fee(sum(self.prices[night] for night in left), now)
            self.prices = {night: price for night, price in self.prices.items() if night not in left}
            self._settle_at_day_end(now)

    def _invoice(self, payment_days: int) -> None:
        total = self.charges - self.company_charges() - sum(total for total, _ in self.invoices)
        # A correction of an earlier invoice would be a credit note.
        if total > 0:
            self.on_account = max(self.balance, 0) if payment_days else 0
            self.invoices += ((total, payment_days if self.on_account else 0),)

    def _settle_at_day_end(self, now: datetime) -> None:
        """Until then the desk can undo a no-show or a check-out. Without a card, the guest then gets a link for the fee."""
        if self.booking.card or (self.booking.channel == "desk" and self.status == "no_show"):
            self.timer = datetime.combine(now.date() + DAY, hotel.DAY_END)

    def _settle_card(self, now: datetime) -> None:
        """Refunds an overpayment, charges the amount that the terms make due by now, and sets the timer for the rest."""
        if not self.booking.card:
            return
        self.timer = None
        if self.status == "checked_out":
            self.card_refunds += min(max(-self.balance, 0), self.paid_by_card)
            return
        terms, total = self.booking.terms, self.rooms + self.extras
        due = share(total, terms.deposit_percent)
        if terms.rest_days_before is not None and self.prices:
            rest_at = self.stay.days_before(terms.rest_days_before)
            due, self.timer = (total, None) if now >= rest_at else (due, rest_at)
        self.card_refunds += max(self.paid_by_card - total - self.fees, 0)
        missing = due + self.fees - self.paid_by_card
        if missing >= hotel.CARD_CHARGE_MIN:
            if self.booking.card == steps.DECLINED_LATER:
                self.is_payment_requested = True
            else:
                self.card_charges += missing


@dataclass(frozen=True)
class Entry:
    """A step, or a timer of the server if `step` is `None`, with its effect on the account."""

    step: Step | None
    before: Account
    after: Account


@dataclass
class Ledger:
    rooms: dict[str, int]
    """The number of rooms of each type."""
    groups: list[Group]
    first_day: date = date.max
    """That of the import."""
    today: date = date.min
    accounts: dict[str, Account] = field(default_factory=dict)
    """By reference. An account is replaced, and never changed."""
    changed: set[str] = field(default_factory=set)
    """The accounts that changed today."""
    receivables: dict[Company, Receivable] = field(default_factory=dict)
    """Of the companies that had a booking by the last closing."""
    billed: set[Company] = field(default_factory=set)
    """The companies that have got an invoice or paid today."""
    cash_missing: int = 0
    """The sum of the differences of all counts."""

    def begin(self, day: date) -> None:
        self.first_day = min(self.first_day, day)
        self.today, self.changed, self.billed = day, set(), set()

    def enter(self, booking: Booking, step: Step, now: datetime) -> Entry:
        if isinstance(step, steps.Book | steps.Import):
            self.accounts[booking.reference] = Account(booking, step.stay)
        before = self.accounts[booking.reference]
        return self._record(Entry(step, before, before.after(step, now)))

    def run_timers(self, now: datetime) -> list[Entry]:
        due = [account for account in self.accounts.values() if account.timer and account.timer <= now]
        return [self._record(Entry(None, account, account.after_timer())) for account in due]

    def close(self, is_last: bool) -> list[Bill]:
        """Each company gets an invoice for its charges until tonight, and pays as is its habit."""
        bills = []
        for company, charges in self.charges_of_companies(self.today).items():
            before = self.receivables.get(company, Receivable(company))
            self.receivables[company], bill = before.after_closing(self.today, charges, is_last)
            if bill.invoice or bill.transfer or bill.write_offs:
                bills.append(bill)
        self.billed = {bill.company for bill in bills}
        return bills

    def count_cash(self) -> int:
        """Returns the cash in the drawer, of which a coin is missing on some days."""
        payments = (payment for account in self.accounts.values() for payment in account.desk_payments)
        taken = sum(amount for method, amount in payments if method == "cash")
        if self.today.day % 3 == 0:
            self.cash_missing = min(self.cash_missing + 50, taken)
        return taken - self.cash_missing

    def charges_of_companies(self, until: date) -> Counter[Company]:
        sums: Counter[Company] = Counter()
        for account in self.accounts.values():
            if account.booking.company:
                sums[account.booking.company] += account.company_charges(until)
        return sums

    def picked_up(self, groups: list[Group]) -> dict[Group, Counter[tuple[str, date]]]:
        """By room type and night."""
        found: dict[Group, Counter[tuple[str, date]]] = {group: Counter() for group in groups}
        for one in self.accounts.values():
            if one.booking.group and one.booking.group in found:
                found[one.booking.group].update((one.stay.room_type, night) for night in one.prices)
        return found

    def blocked(self) -> Counter[tuple[str, date]]:
        """The rooms that the open blocks keep off sale."""
        picked_up = self.picked_up([group for group in self.groups if group.is_open(self.today)])
        return sum((group.nights - own for group, own in picked_up.items()), Counter())

    def _record(self, entry: Entry) -> Entry:
        reference = entry.after.booking.reference
        self.accounts[reference] = entry.after
        self.changed.add(reference)
        return entry
