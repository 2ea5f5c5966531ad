"""The sales without a booking: one each evening. Amounts are in cents."""

from dataclasses import dataclass, replace
from datetime import date

import hotel
import vat
from steps import DeskMethod
from vat import Charge

METHODS: tuple[DeskMethod, ...] = ("cash", "card_terminal", "voucher", "mb_way")
DAY_PASS_PRICE = 1790


@dataclass(frozen=True)
class Sale:
    number: int
    method: DeskMethod
    charges: tuple[Charge, ...]
    is_reversal: bool = False


def of_evening(earlier: list[Sale], day: date, new_vat_from: date) -> list[Sale]:
    """Every other sale has a voucher and a tip. Those by terminal are reversed on the next evening."""
    number = sum(not sale.is_reversal for sale in earlier) + 1
    charges = [
        vat.other("extra", day, hotel.WINE_PRICE * (1 + number % 3), new_vat_from),
        vat.other("incidental", day, DAY_PASS_PRICE, new_vat_from),
    ]
    if number % 2:
        charges += [Charge("voucher", day, 3 * hotel.VOUCHER_VALUE), Charge("tip", day, 100 + number)]
    wrong = [sale for sale in earlier[-1:] if sale.method == "card_terminal"]
    reversals = [
        replace(sale, charges=tuple(one.reversed(day) for one in sale.charges), is_reversal=True) for sale in wrong
    ]
    return [*reversals, Sale(number, METHODS[number % 4], tuple(charges))]
