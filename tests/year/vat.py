"""The arithmetic of VAT, to the cent. Amounts are in cents, and all prices include their VAT.

The law raises both rates once during the play. `new_from` is the first day of the new rates, or `date.max` while the hotel has not entered them.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Literal, NamedTuple

# The old and the new percentage.
OF_NIGHTS = (6, 13)
OF_OTHERS = (23, 25)

Kind = Literal["room_night", "discount", "fee", "extra", "incidental", "tax", "tip", "voucher"]


class Charge(NamedTuple):
    """A line of a folio or a sale, or its part at one rate."""

    kind: Kind
    day: date
    gross: int
    percent: int = 0
    vat: int = 0
    is_moved: bool = False
    """To the company."""

    def reversed(self, day: date) -> "Charge":
        return self._replace(day=day, gross=-self.gross, vat=-self.vat)


def included(amount: int, percent: int) -> int:
    return _half_up(amount * percent, 100 + percent)


def other(kind: Kind, day: date, gross: int, new_from: date) -> Charge:
    percent = OF_OTHERS[day >= new_from]
    return Charge(kind, day, gross, percent, included(gross, percent))


def of_nights(
    prices: Mapping[date, int], new_from: date, kept: Mapping[date, int], same_price: Mapping[date, int]
) -> dict[date, int]:
    """The VAT in each night. That of each rate is rounded once, and spread over the nights that have not `kept` theirs.

    For example, three nights at 100.00 include 16.98 at 6 %, which is 5.66 each. A night that had the `same_price` before a change keeps
    its VAT too, unless its new share differs by more than a cent. The last night that is posted anew takes the difference.
    """
    found = dict(kept)
    for is_new, percent in enumerate(OF_NIGHTS):
        own = {night: price for night, price in prices.items() if (night >= new_from) == is_new}
        total = included(sum(own.values()), percent)
        # Taxes with dates are spread by the net prices.
        weights = {night: own[night] - included(own[night], percent) * (new_from < date.max) for night in own}
        open_ = [night for night in own if night not in kept]
        rest = total - sum(kept.get(night, 0) for night in own)
        shares = dict(zip(open_, allocate(rest, [weights[night] for night in open_]), strict=True))
        anew = [night for night in open_ if night not in same_price or abs(same_price[night] - shares[night]) > 1]
        found |= {night: shares[night] if night in anew else same_price[night] for night in open_}
        if anew:
            found[anew[-1]] += total - sum(found[night] for night in own)
    return found


def part_of(nights: list[Charge], amount: int, kind: Kind, day: date) -> list[Charge]:
    """A fee for these nights, or a discount on them. It has its share of their VAT at each rate."""
    (gross, vat), whole = by_rate(nights), sum(night.gross for night in nights)
    if not amount:
        return []

    def share(value: int) -> int:
        """It is the rest that is rounded."""
        return value - _half_up(value * (whole - amount), whole)

    nets = allocate(amount - sum(map(share, vat.values())), [share(gross[rate] - vat[rate]) for rate in gross])
    return [
        Charge(kind, day, net + share(vat[rate]), rate, share(vat[rate])) for rate, net in zip(gross, nets, strict=True)
    ]


def by_rate(charges: Iterable[Charge]) -> tuple[Counter[int], Counter[int]]:
    """The gross amounts and the VAT. Charges without VAT have the rate 0."""
    gross: Counter[int] = Counter()
    vat: Counter[int] = Counter()
    for charge in charges:
        gross[charge.percent] += charge.gross
        vat[charge.percent] += charge.vat
    return gross, vat


def allocate(amount: int, weights: list[int]) -> list[int]:
    """By largest remainder. A tie goes to the earlier part."""
    parts = [divmod(amount * weight, sum(weights) or 1) for weight in weights]
    missing = amount - sum(part for part, _ in parts)
    raised = sorted(range(len(parts)), key=lambda index: -parts[index][1])[:missing]
    return [part + (index in raised) for index, (part, _) in enumerate(parts)]


def _half_up(numerator: int, denominator: int) -> int:
    return (2 * numerator + denominator) // (2 * denominator)
