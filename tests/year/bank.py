"""Reads the sandbox bank and acts at it, through Stripe's API, past the server."""

import threading
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import httpx

from cluster import Cluster

FINAL = ("succeeded", "failed", "canceled", "requires_payment_method")


@dataclass
class Charge:
    reservation_id: str
    intent: str
    amount: int = 0
    refunded: int = 0


class Bank:
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._http = httpx.Client(timeout=60)
        self._lists: dict[str, dict[str, Any]] = {"payment_intents": {}, "refunds": {}}
        self._reading = threading.Lock()

    def charges(self) -> dict[str, Charge]:
        """All successful charges, by the id of their payment."""
        by_intent = {}
        charges: dict[str, Charge] = {}
        with self._reading:
            intents, refunds = self._succeeded("payment_intents"), self._succeeded("refunds")
        for intent in intents:
            names, id_ = intent["metadata"], intent["id"]
            charge = by_intent[id_] = charges.setdefault(names["payment"], Charge(names["reservation"], id_))
            charge.amount += intent["amount_received"]
        for refund in refunds:
            # Its charge may have been made since the intents were read.
            if refund["payment_intent"] in by_intent:
                by_intent[refund["payment_intent"]].refunded += refund["amount"]
        return charges

    def balance(self) -> int:
        """The charges less their refunds, and less the money that disputes have taken and not given back."""
        moved = (one["amount"] for dispute in self._newest_first("disputes") for one in dispute["balance_transactions"])
        return sum(charge.amount - charge.refunded for charge in self.charges().values()) + sum(map(int, moved))

    def largest_charge(self, reservation_id: str) -> tuple[str, Charge]:
        """With the id of its payment."""
        own = (one for one in self.charges().items() if one[1].reservation_id == reservation_id)
        return max(own, key=lambda one: one[1].amount - one[1].refunded)

    def refund(self, charge: Charge, amount: int) -> None:
        self._post("/v1/refunds", {"payment_intent": charge.intent, "amount": str(amount)})

    def dispute(self, charge: Charge, amount: int) -> None:
        self._post("/_sandbox/disputes", {"payment_intent": charge.intent, "amount": str(amount)})

    def decide(self, charge: Charge, is_won: bool) -> None:
        dispute = next(one for one in self._newest_first("disputes") if one["payment_intent"] == charge.intent)
        evidence = "winning_evidence" if is_won else "losing_evidence"
        self._post(f"/v1/disputes/{dispute['id']}", {"evidence[uncategorized_text]": evidence})

    def _post(self, path: str, form: dict[str, str]) -> None:
        self._http.post(self._cluster.setting("base_url") + path, data=form, headers=self._headers()).raise_for_status()

    def _headers(self) -> dict[str, str]:
        return {"Authorization": f"Bearer {self._cluster.setting('secret_key')}"}

    def _succeeded(self, kind: str) -> list[Any]:
        """Reads back to the oldest object that was not final at the last reading."""
        known = self._lists[kind]
        in_progress = {id_ for id_, one in known.items() if one["status"] not in FINAL}
        for one in self._newest_first(kind):
            if one["id"] in known and not in_progress:
                break
            in_progress.discard(one["id"])
            known[one["id"]] = one
        return [one for one in known.values() if one["status"] == "succeeded"]

    def _newest_first(self, kind: str) -> Iterator[Any]:
        url, query = f"{self._cluster.setting('base_url')}/v1/{kind}", {"limit": "100"}
        headers = self._headers()
        while True:
            page = self._http.get(url, params=query, headers=headers).raise_for_status().json()
            yield from page["data"]
            if not page["has_more"]:
                return
            query["starting_after"] = page["data"][-1]["id"]
