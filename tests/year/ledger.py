"""The expected state of each booking, by the rules in docs/domain-model.md. Nothing here comes from the server."""

from dataclasses import dataclass, field, replace
from datetime import date, datetime

import hotel
import steps
from hotel import Stay, share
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
    fees: int = 0
    incidentals: int = 0
    card_charges: int = 0
    card_refunds: int = 0
    paid_at_desk: int = 0
    paid_elsewhere: int = 0
    is_payment_requested: bool = False
    invoices: tuple[tuple[int, int], ...] = ()
    """The total and the days to pay of each."""
    on_account: int = 0
    revision: int = 0
    """Counts the changes of this account."""
    events: tuple[str, ...] = ()
    """The events that must be in the feed exactly once."""
    timer: datetime | None = None
    """When the server charges or refunds the card by itself."""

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
        return self.rooms + self.extras + self.tourist_tax + self.fees + self.incidentals

    @property
    def paid_by_card(self) -> int:
        return self.card_charges - self.card_refunds

    @property
    def paid(self) -> int:
        return self.paid_by_card + self.paid_at_desk + self.paid_elsewhere

    @property
    def balance(self) -> int:
        return self.charges - self.paid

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
        account._settle_card(self.timer)
        if not self.booking.card:
            account.is_payment_requested = self.balance >= hotel.CARD_CHARGE_MIN
        return account

    def _apply(self, step: Step, now: datetime) -> None:
        match step:
            case steps.Book(stay) | steps.Change(stay):
                self._set_stay(stay, now)
            case steps.Import(stay, status):
                self._import(stay, status, now)
            case steps.Cancel():
                # A portal applies its own terms, and the hotel charges nothing when it cancels.
                self._void("cancelled", self._fee(self.rooms, now) if self.booking.card else 0)
                if self.booking.channel == "portal":
                    self.paid_elsewhere = 0
                self._settle_card(now)
            case steps.NoShow():
                fee = self._fee(self.rooms, now)
                self._void("no_show", fee if self.booking.card or self.booking.channel == "desk" else min(fee, self.paid))
                self._settle_at_day_end(now)
            case steps.WaiveFees():
                self.fees -= self.balance
                self.is_payment_requested = False
            case steps.CheckIn():
                self.status = "checked_in"
            case steps.Post(_, amount):
                self.incidentals += amount
            case steps.Extend():
                night = self.stay.check_out
                self.stay = replace(self.stay, check_out=night + DAY)
                self.prices = self.prices | {night: hotel.price(self.stay, self.booking.terms, night)}
            case steps.CheckOut(waives_fee):
                self._check_out(waives_fee, now)
            case steps.Invoice(payment_days):
                self._invoice(payment_days or 0)
            case steps.Pay("saved_card"):
                self.card_charges += max(self.balance, 0)
            case steps.Pay():
                self.paid_at_desk += max(self.balance, 0)
                self.on_account = 0

    def _set_stay(self, stay: Stay, now: datetime) -> None:
        terms, agreed = self.booking.terms, self.booking.agreed_price
        if self.booking.card and terms.fee_percent is not None:
            given_up = sum(price for night, price in self.prices.items() if night not in stay.nights)
            self.fees += self._fee(given_up, now)
        self.stay = stay
        self.prices = {night: hotel.price(stay, terms, night) if agreed is None else agreed for night in stay.nights}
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

    def _void(self, status: str, fee: int) -> None:
        self.status, self.prices = status, {}
        self.fees += fee

    def _check_out(self, waives_fee: bool, now: datetime) -> None:
        self.status = "checked_out"
        left = [night for night in self.prices if night >= now.date()]
        if left:
            self.fees += 0 if waives_fee else self._fee(sum(self.prices[night] for night in left), now)
            self.prices = {night: price for night, price in self.prices.items() if night not in left}
            self._settle_at_day_end(now)

    def _invoice(self, payment_days: int) -> None:
        total = self.charges - sum(total for total, _ in self.invoices)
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
    today: date = date.min
    accounts: dict[str, Account] = field(default_factory=dict)
    """By reference. An account is replaced, and never changed."""
    changed: set[str] = field(default_factory=set)
    """The accounts that changed today."""

    def begin(self, day: date) -> None:
        self.today, self.changed = day, set()

    def enter(self, booking: Booking, step: Step, now: datetime) -> Entry:
        if isinstance(step, steps.Book | steps.Import):
            self.accounts[booking.reference] = Account(booking, step.stay)
        before = self.accounts[booking.reference]
        return self._record(Entry(step, before, before.after(step, now)))

    def run_timers(self, now: datetime) -> list[Entry]:
        due = [account for account in self.accounts.values() if account.timer and account.timer <= now]
        return [self._record(Entry(None, account, account.after_timer())) for account in due]

    def _record(self, entry: Entry) -> Entry:
        reference = entry.after.booking.reference
        self.accounts[reference] = entry.after
        self.changed.add(reference)
        return entry
