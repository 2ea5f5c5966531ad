"""Deposits arrive on the bank's statement, with their references as people type them."""

import base64
import threading
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from datetime import date
from random import Random
from typing import Any
from xml.sax.saxutils import escape

from hotel import IBAN
from plain_client import PlainClient
from waiting import Failure, attempts

WITHOUT_CLICK_MIN = 0.8
# With fewer transfers, one without a reference would decide.
JUDGED_MIN = 20


@dataclass(frozen=True)
class Transfer:
    reservation_id: str
    booking_number: str
    name: str
    amount: int

    @property
    def reference(self) -> str:
        """One in twenty has none, and one in five a wrong, a missing or a swapped character."""
        random, number = Random(f"{self.name} {self.amount}"), self.booking_number.replace("-", "")
        at = random.randrange(len(number) - 1)
        typed = {
            self.booking_number: 8,
            f"Deposit booking {number.lower()} thanks": 7,
            f"{number[:at]}0{number[at + 1 :]}": 2,
            number[:at] + number[at + 1 :]: 1,
            f"{number[:at]}{number[at + 1]}{number[at]}{number[at + 2 :]}": 1,
            "Hotel": 1,
        }
        return random.choices(list(typed), list(typed.values()))[0]


@dataclass
class Statements:
    """Each upload has all transfers of its day so far, so the uploads overlap."""

    days: defaultdict[date, dict[Transfer, None]] = field(default_factory=lambda: defaultdict(dict))
    counts: Counter[str] = field(default_factory=Counter)
    lock: threading.Lock = field(default_factory=threading.Lock)

    def receive(self, bookkeeper: PlainClient, day: date, transfer: Transfer) -> None:
        with self.lock:
            self.days[day][transfer] = None
            number = list(self.days[day]).index(transfer) + 1
            body: dict[str, Any] = {"statement_file": base64.b64encode(_camt(day, list(self.days[day]))).decode()}
            for _ in attempts(60):
                line = bookkeeper.insist("POST", "bank-statements", body).json()["statement_lines"][number - 1]
                is_done = line["match_status"] == "recorded"
                debtors = [one.get("reservation_id") for one in line["transfers" if is_done else "suggestions"]]
                if is_done and debtors != [transfer.reservation_id]:
                    raise Failure(f"{transfer} was recorded for {debtors}")
                if is_done:
                    self.counts["by hand" if len(body) > 1 else "without a click"] += 1
                    return
                if debtors != [transfer.reservation_id]:
                    body["corrections"] = [{"line": number, "payment_reference": transfer.booking_number}]
                elif line["match_status"] != "certain":
                    body["accept"] = [line["match_key"]]
            raise Failure(f"{transfer} is not recorded")

    def differences(self) -> list[str]:
        automatic, total = self.counts["without a click"], self.counts.total()
        print(f"{automatic} of {total} deposits on bank statements needed no click")
        is_low = total >= JUDGED_MIN and automatic < WITHOUT_CLICK_MIN * total
        return ["too many deposits on bank statements needed a click"] * is_low


def _camt(day: date, transfers: list[Transfer]) -> bytes:
    entries = "".join(
        f'<Ntry><Amt Ccy="EUR">{one.amount // 100}.{one.amount % 100:02}</Amt><CdtDbtInd>CRDT</CdtDbtInd>'
        f"<Sts>BOOK</Sts><BookgDt><Dt>{day}</Dt></BookgDt><NtryDtls><TxDtls>"
        f"<RltdPties><Dbtr><Nm>{escape(one.name.upper())}</Nm></Dbtr></RltdPties>"
        f"<RmtInf><Ustrd>{one.reference}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
        for one in transfers
    )
    return (
        '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt>'
        f"<Stmt><Id>{day}</Id><Acct><Id><IBAN>{IBAN}</IBAN></Id></Acct>{entries}</Stmt></BkToCstmrStmt></Document>"
    ).encode()
