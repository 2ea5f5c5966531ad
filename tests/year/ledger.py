"""The expected state of each booking, by the rules in docs/reference. Nothing here comes from the server."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time
from functools import cached_property

import hotel
import steps
import vat
from hotel import Stay, share
from parties import Company, Group
from receivables import Item, Posting, Receivable
from rows import DAY
from sales import Sale, of_evening
from steps import Booking, Step
from vat import Charge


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
    new_vat_from: date = date.max
    """As far as it has been re-taxed."""
    given_up: dict[date, int] = field(default_factory=dict)
    """The prices of the nights of a cancellation, a no-show or an early departure."""
    posted: tuple[Charge, ...] = ()
    """Fees, incidentals, tips and discounts."""
    unpaid_deposit: int = 0
    card_charges: int = 0
    card_refunds: int = 0
    disputed: int = 0
    """The bank keeps it until its decision."""
    charged_back: int = 0
    desk_payments: tuple[tuple[str, int], ...] = ()
    """The method and the amount of each. A refund is negative, and a voided payment is gone."""
    write_offs: tuple[tuple[str, int], ...] = ()
    """The kind and the amount of each."""
    paid_elsewhere: int = 0
    paid_back: int = 0
    """Money of the old system, by transfer. It is no longer part of `paid_elsewhere`."""
    paid_at_channel: int = 0
    """To the hotel, on the page of Beds24."""
    stated_nights: int = 0
    """By the portal, which does not learn of changes at the desk."""
    has_portal_question: bool = False
    awaits_message: bool = False
    """The desk has entered it, and Beds24 does not have it yet."""
    is_payment_requested: bool = False
    invoices: tuple[tuple[int, int], ...] = ()
    """The total and the days to pay of each that the desk has written, and of their credit notes."""
    bill_at_close: int = 0
    """The guest's highest bill at the close of a day from the departure on, if a step has followed that."""
    on_account: int = 0
    revision: int = 0
    """Counts the changes of this account."""
    events: tuple[str, ...] = ()
    """Those of its changes of status."""
    timer: datetime | None = None
    """When the server charges or refunds the card by itself, or ends the option."""
    is_registered: bool = False
    has_overstayed: bool = False
    is_erased: bool = False
    second: "Account | None" = None
    """The second room, with its own guest, status and charges. This account pays them."""

    @property
    def each_room(self) -> list["Account"]:
        return [self, self.second] if self.second else [self]

    @property
    def has_ended(self) -> bool:
        return self.status in ("checked_out", "cancelled", "no_show")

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
        each = (
            one.rooms + one.extras + one.tourist_tax + sum(line.gross for line in one.posted) for one in self.each_room
        )
        return sum(each)

    @property
    def fees(self) -> int:
        return sum(line.gross for line in self.posted if line.kind == "fee")

    @cached_property
    def lines(self) -> list[Charge]:
        """The same charges one by one, with their VAT. They are cached, so no step may read them. An option has none."""
        lines = [*self._nights(self.prices), *self.posted, *(self.second.lines if self.second else [])]
        for number, night in enumerate(self.prices):
            if self.booking.has_parking:
                lines.append(vat.other("extra", night, hotel.PARKING_PRICE, self.new_vat_from))
            if number < hotel.TOURIST_TAX_NIGHTS_MAX:
                lines.append(Charge("tax", night, hotel.TOURIST_TAX * self.stay.adults))
        return [] if self.status == "held" else lines

    @property
    def guest_lines(self) -> list[Charge]:
        return [line for line in self.lines if not self.is_of_company(line)]

    def is_of_company(self, line: Charge) -> bool:
        pays = self.booking.company_pays
        return pays == "all" or (pays == "room" and (line.kind in ("room_night", "fee") or line.is_moved))

    @property
    def lacks_invoice(self) -> bool:
        """An imported booking gets no automatic one."""
        has_ended_here = self.booking.channel == "import" and self.has_ended and self.status_date > date.min
        return has_ended_here and self.charges > sum(total for total, _ in self.invoices)

    @property
    def items(self) -> dict[Company, Item]:
        """A portal keeps its commission on a stay that does not take place as far as there is a fee. An agent earns it at check-out."""
        portal, agent = self.booking.portal, self.booking.company
        if portal:
            stated = self.booking.stated_commission * self.stated_nights
            commission = min(stated, self.fees) if self.status in ("cancelled", "no_show") else stated
            return {portal: (self.collected, commission)}
        if agent and self.status == "checked_out":
            net = sum(price - self.vat[night] for night, price in self.prices.items())
            return {agent: (0, share(net, agent.commission_percent))}
        return {}

    @property
    def company_charges(self) -> int:
        if self.booking.company_pays == "room":
            return self.rooms + sum(line.gross for line in self.posted if self.is_of_company(line))
        return self.charges if self.booking.company_pays == "all" else 0

    @property
    def collected(self) -> int:
        """By a portal. The hotel's terms make no fee from it."""
        return self.paid_elsewhere if self.booking.channel == "portal" else 0

    @property
    def stated_price(self) -> int:
        return (self.booking.agreed_price or 0) * self.stated_nights

    @property
    def due_from_virtual_card(self) -> int:
        has_card = self.booking.case == "virtual card" and not self.has_ended
        return max(self.stated_price - self.paid, 0) if has_card else 0

    @property
    def virtual_card_from(self) -> date:
        return self.stay.check_in - DAY

    @property
    def paid_by_card(self) -> int:
        return self.card_charges - self.card_refunds

    @property
    def paid_at_desk(self) -> int:
        return sum(amount for _, amount in self.desk_payments)

    @property
    def paid(self) -> int:
        return self.paid_by_card + self.paid_at_desk + self.paid_elsewhere + self.paid_at_channel - self.charged_back

    @property
    def written_off(self) -> int:
        return sum(amount for _, amount in self.write_offs)

    @property
    def balance(self) -> int:
        """An option has no folio yet, and so no tourist tax."""
        if self.status == "held":
            return self.rooms + self.extras
        return self.charges - self.company_charges - self.paid - self.written_off

    def after(self, step: Step, now: datetime) -> "Account":
        """The account after a step."""
        account = replace(self, revision=self.revision + 1)
        if now.date() > self.departure:
            account.bill_at_close = max(self.bill_at_close, self.charges - self.company_charges)
        account._apply(step, now)
        if account.status != self.status:
            if not isinstance(step, steps.Import):
                account.status_date = now.date()
            account.events += (f"reservation.{account.status}",)
        return account

    def retaxed(self, new_from: date) -> "Account":
        """An option and a cancelled booking get the new rates when they take effect."""
        if self.status not in ("confirmed", "checked_in") or self.new_vat_from == new_from:
            return self
        kept = {night: self.vat[night] for night in self.prices if night < new_from}
        second = self.second and self.second.retaxed(new_from)
        return replace(self, new_vat_from=new_from, vat=vat.of_nights(self.prices, new_from, kept, {}), second=second)

    def after_timer(self) -> "Account":
        assert self.timer
        account = replace(self, revision=self.revision + 1, timer=None)
        if self.status == "held":
            account._end("expired", 0, self.timer)
            return account
        account._settle_card(self.timer)
        if not self.booking.card:
            account.is_payment_requested = self.balance >= hotel.CARD_CHARGE_MIN
        return account

    def _apply(self, step: Step, now: datetime) -> None:
        match step:
            case steps.Book(stay):
                self._book(stay, now)
            case steps.LateMessage():
                self.awaits_message = False
            case steps.ChargeVirtualCard():
                self.desk_payments += (("card_terminal", self.due_from_virtual_card),)
            case steps.AcceptOption():
                self.status, self.timer = "confirmed", None
            case steps.PayDeposit():
                self.desk_payments += (("bank_transfer", self.unpaid_deposit),)
                self.unpaid_deposit = 0
            case steps.Change(stay):
                self._set_stay(stay, now)
            case steps.InSecondRoom(own):
                if isinstance(own, steps.Book):
                    friend = replace(self.booking, name=f"Friend of {self.booking.name}")
                    self.second = Account(friend, own.stay, new_vat_from=self.new_vat_from)
                assert self.second
                self.second = self.second.after(own, now)
            case steps.Import(stay, status):
                self._import(stay, status, now)
            case steps.Cancel() if self.booking.channel == "portal":
                # The portal states no fee, so there is none, and the guest gets all money back there. A host has no fee to ask about.
                is_by_guest = self.booking.case != "cancelled by the host"
                self.has_portal_question = is_by_guest and self._fee(self.rooms, now) > 0
                self.paid_elsewhere, self.paid_at_channel = 0, 0
                self._end("cancelled", 0, now)
            case steps.Cancel():
                # The hotel charges nothing when it cancels.
                self._end("cancelled", self._fee(self.rooms, now) if self.booking.card else 0, now)
                self._settle_card(now)
            case steps.Reinstate():
                self.status, self.prices = "confirmed", self.given_up
            case steps.NoShow():
                fee, is_owed = self._fee(self.rooms, now), self.booking.card or self.booking.channel == "desk"
                self._end("no_show", fee if is_owed else min(fee, self.paid - self.collected), now)
                self._settle_at_day_end(now)
            case steps.WaiveFees():
                self.posted += tuple(line.reversed(now.date()) for line in self.posted if line.kind == "fee")
                self.is_payment_requested = False
            case steps.CheckIn():
                self.status = "checked_in"
            case steps.Post(_, amount):
                self.posted += (vat.other("incidental", now.date(), amount, self.new_vat_from),)
            case steps.MoveToCompany():
                self.posted = (*self.posted[:-1], self.posted[-1]._replace(is_moved=True))
            case steps.Tip(amount):
                self.posted += (Charge("tip", now.date(), amount),)
            case steps.CorrectCollected(less):
                self.paid_elsewhere -= less
            case steps.AnswerPortal(fee_percent) if self.has_portal_question:
                fee = share(sum(self.given_up.values()), fee_percent) * self.booking.is_paid_elsewhere
                self._post_fee(fee, self.given_up, now)
                self.paid_elsewhere, self.has_portal_question = self.paid_elsewhere + fee, False
            case steps.Register():
                self.is_registered = True
            case steps.Erase():
                self.is_erased, self.is_registered = True, False
            case steps.Extend():
                night = self.stay.check_out
                self.stay, self.has_overstayed = replace(self.stay, check_out=night + DAY), True
                self._set_prices(self.prices | {night: self._price(night)}, keeps_taxes=True)
            case steps.CheckOut(waives_fee):
                self._check_out(waives_fee, now)
            case steps.Invoice(payment_days):
                self._invoice(payment_days or 0)
            case steps.Pay("saved_card"):
                self.card_charges += max(self.balance, 0)
            case steps.Pay(method, deducted):
                self.desk_payments += ((method, max(self.balance - deducted, 0)),)
                self.on_account = min(self.on_account, max(self.balance, 0))
            case steps.RedeemVoucher():
                self.desk_payments += (("voucher", min(max(self.balance, 0), hotel.VOUCHER_VALUE)),)
            case steps.MoveCredit(amount):
                self.desk_payments += (("moved_credit", amount),)
            case steps.PayAgain():
                self.desk_payments += self.desk_payments[-1:]
            case steps.Void(right_method):
                *earlier, (_, amount) = self.desk_payments
                self.desk_payments = (*earlier, (right_method, amount)) if right_method else tuple(earlier)
            case steps.PayBack() if self.balance < 0 and self.booking.is_paid_elsewhere:
                self.paid_elsewhere, self.paid_back = self.paid_elsewhere + self.balance, -self.balance
            case steps.PayBack() if self.balance < 0:
                last_method = next(method for method, amount in reversed(self.desk_payments) if amount > 0)
                self.desk_payments += ((last_method, self.balance),)
            case steps.WriteOff(kind):
                self.write_offs += ((kind, max(self.balance, 0)),)
                self.on_account = 0
            case steps.Refund(amount, at_bank):
                self._discount(self._nights(self.prices)[: None if at_bank else 1], amount, now.date())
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
        match self.booking.case:
            case "part collected by the portal":
                self.paid_elsewhere = hotel.PORTAL_DEPOSIT
            case "part paid at Beds24":
                self.paid_at_channel = hotel.PORTAL_DEPOSIT
            case "entered by hand":
                self.awaits_message = True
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
            given_up = {night: price for night, price in self.prices.items() if night not in stay.nights}
            self._post_fee(self._fee(sum(given_up.values()), now), given_up, now)
        is_same_party_and_arrival = replace(stay, check_out=self.stay.check_out) == self.stay
        self.stay, self.stated_nights = stay, len(stay.nights)
        prices = {night: self._price(night) if agreed is None else agreed for night in stay.nights}
        self._set_prices(prices, keeps_taxes=is_same_party_and_arrival and not self.booking.portal)
        if self.booking.is_paid_elsewhere:
            self.paid_elsewhere = self.rooms
        self._settle_card(now)

    def _set_prices(self, prices: dict[date, int], keeps_taxes: bool) -> None:
        same = {night: self.vat[night] for night, price in prices.items() if self.prices.get(night) == price}
        self.prices, self.vat = prices, vat.of_nights(prices, self.new_vat_from, same if keeps_taxes else {}, same)

    def _nights(self, prices: dict[date, int]) -> list[Charge]:
        return [
            Charge("room_night", night, price, vat.OF_NIGHTS[night >= self.new_vat_from], self.vat[night])
            for night, price in prices.items()
        ]

    def _post_fee(self, fee: int, given_up: dict[date, int], now: datetime) -> None:
        self.posted += tuple(vat.part_of(self._nights(given_up), fee, "fee", now.date()))

    def _discount(self, nights: list[Charge], amount: int, today: date) -> None:
        """Each night's part takes back its own share of VAT."""
        for night, part in zip(nights, vat.allocate(amount, [night.gross for night in nights]), strict=True):
            self.posted += tuple(line.reversed(today) for line in vat.part_of([night], part, "discount", today))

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

    def _end(self, status: str, fee: int, now: datetime) -> None:
        self.status = status
        self._give_up(date.min, fee, now)

    def _give_up(self, first: date, fee: int, now: datetime) -> None:
        """The nights from `first` on. The amount that a portal collects falls with them."""
        self.given_up = {night: price for night, price in self.prices.items() if night >= first}
        self.prices = {night: price for night, price in self.prices.items() if night < first}
        self._post_fee(fee, self.given_up, now)
        if self.collected > self.rooms:
            self.paid_elsewhere, self.has_portal_question = self.rooms, True

    def _check_out(self, waives_fee: bool, now: datetime) -> None:
        self.status = "checked_out"
        if left := [price for night, price in self.prices.items() if night >= now.date()]:
            self._give_up(now.date(), 0 if waives_fee or self.collected else self._fee(sum(left), now), now)
            self._settle_at_day_end(now)

    def _invoice(self, payment_days: int) -> None:
        total = self.charges - self.company_charges - sum(total for total, _ in self.invoices)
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
    last_day: date
    first_day: date = date.max
    """That of the import."""
    today: date = date.min
    has_invoices: bool = True
    accounts: dict[str, Account] = field(default_factory=dict)
    """By reference. An account is replaced, and never changed."""
    requests: dict[str, Account] = field(default_factory=dict)
    """Those that wait for an answer, by reference. They hold a room, and are in no other list."""
    changed: set[str] = field(default_factory=set)
    """The accounts that changed today."""
    receivables: dict[Company, Receivable] = field(default_factory=dict)
    """Of the companies that had a booking by the last closing."""
    billed: set[Company] = field(default_factory=set)
    """The companies that have got a posting today."""
    cash_missing: int = 0
    """The sum of the differences of all counts."""
    new_vat_from: date = date.max
    sales: list[Sale] = field(default_factory=list)
    tips_paid_out: int = 0

    def begin(self, day: date) -> None:
        self.first_day = min(self.first_day, day)
        self.today, self.changed, self.billed = day, set(), set()

    def forget_check_in(self, reference: str) -> None:
        account = self.accounts[reference]
        events = tuple(event for event in account.events if event != "reservation.checked_in")
        self.accounts[reference] = replace(account, events=events)

    def enter(self, booking: Booking, step: Step, now: datetime) -> Entry:
        if isinstance(step, steps.Request):
            # Its revisions come before those of the booking.
            request = Account(booking, step.stay, "requested", stated_nights=len(step.stay.nights), revision=-2)
            self.requests[booking.reference] = request
            return Entry(step, request, request)
        if isinstance(step, steps.Decline):
            request = self.requests.pop(booking.reference)
            return Entry(step, request, replace(request, status="cancelled", revision=-1))
        if isinstance(step, steps.Book | steps.Import):
            self.requests.pop(booking.reference, None)
            self.accounts[booking.reference] = Account(booking, step.stay, new_vat_from=self.new_vat_from)
        before = self.accounts[booking.reference]
        return self._record(Entry(step, before, before.after(step, now).retaxed(self.new_vat_from)))

    def run_timers(self, now: datetime) -> list[Entry]:
        due = [account for account in self.accounts.values() if account.timer and account.timer <= now]
        return [self._record(Entry(None, account, account.after_timer())) for account in due]

    def change_vat(self, new_from: date) -> None:
        self.new_vat_from = new_from
        for account in list(self.accounts.values()):
            if (after := account.retaxed(new_from)).lines != account.lines:
                self.changed.add(account.booking.reference)
            self.accounts[account.booking.reference] = after

    def move_credit(self, now: datetime) -> list[tuple[Entry, Entry]]:
        """Half of each double transfer goes to a guest in the house, as far as they owe it by tonight. The rest is paid back."""
        moves = []
        for source in (self.accounts[reference] for reference in sorted(self.changed)):
            if source.status != "checked_out" or source.balance >= 0 or source.booking.card or source.paid_elsewhere:
                continue
            # With a bank for tests, no credit moves between its bookings and those of a portal or the old system.
            for target in (one for one in self.accounts.values() if one.booking.channel == source.booking.channel):
                owed = sum(line.gross for line in target.guest_lines if line.day <= self.today) - target.paid
                if target.status == "checked_in" and (amount := min(-source.balance // 2, owed)) > 0:
                    out = self.enter(source.booking, steps.MoveCredit(-amount), now)
                    moves.append((out, self.enter(target.booking, steps.MoveCredit(amount), now)))
                    break
        return moves

    def sell(self) -> list[Sale]:
        new = of_evening(self.sales, self.today, self.new_vat_from)
        self.sales += new
        return new

    def close(self) -> dict[Company, list[Posting]]:
        """Each company gets an invoice for its charges until tonight, settles the bookings that have ended, and pays as is its habit."""
        charges: dict[Company, list[Charge]] = defaultdict(list)
        items: dict[Company, dict[str, Item]] = defaultdict(dict)
        for reference, one in self.accounts.items():
            if company := one.booking.company or one.booking.portal:
                charges[company] += (line for line in one.lines if one.is_of_company(line) and line.day <= self.today)
                if one.has_ended:
                    items[company][reference] = one.items.get(company, (0, 0))
        bills = {}
        for company in charges:
            own = self.receivables.setdefault(company, Receivable(company))
            if postings := own.close(self.today, charges[company], items[company], self.today == self.last_day):
                bills[company] = postings
        self.billed = set(bills)
        return bills

    def pay_out_tips(self) -> int:
        """As far as the drawer has cash."""
        charges = [*(one.posted for one in self.accounts.values()), *(sale.charges for sale in self.sales)]
        owed = sum(line.gross for own in charges for line in own if line.kind == "tip") - self.tips_paid_out
        amount = max(min(owed, self._drawer()), 0)
        self.tips_paid_out += amount
        return amount

    def count_cash(self) -> int:
        """Returns the cash in the drawer, of which a coin is missing on some days."""
        if self.today.day % 3 == 0:
            self.cash_missing += min(50, self._drawer())
        return self._drawer()

    def _drawer(self) -> int:
        payments = (payment for account in self.accounts.values() for payment in account.desk_payments)
        taken = sum(amount for method, amount in payments if method == "cash")
        sold = sum(line.gross for sale in self.sales if sale.method == "cash" for line in sale.charges)
        return taken + sold - self.tips_paid_out - self.cash_missing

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
