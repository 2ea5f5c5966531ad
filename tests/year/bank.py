"""Reads the sandbox bank through Stripe's API, past the server."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import httpx

from cluster import Cluster

FINAL = ("succeeded", "failed", "canceled", "requires_payment_method")


@dataclass
class Charge:
    reservation_id: str
    amount: int
    refunded: int = 0


class Bank:
    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._http = httpx.Client(timeout=60)
        self._lists: dict[str, dict[str, Any]] = {"payment_intents": {}, "refunds": {}}

    def charges(self) -> dict[str, Charge]:
        """All successful charges, by the id of their payment."""
        by_intent = {}
        charges: dict[str, Charge] = {}
        for intent in self._succeeded("payment_intents"):
            names = intent["metadata"]
            charge = by_intent[intent["id"]] = charges.setdefault(names["payment"], Charge(names["reservation"], 0))
            charge.amount += intent["amount_received"]
        for refund in self._succeeded("refunds"):
            # Its charge may have been made since the intents were read.
            if refund["payment_intent"] in by_intent:
                by_intent[refund["payment_intent"]].refunded += refund["amount"]
        return charges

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
        headers = {"Authorization": f"Bearer {self._cluster.setting('secret_key')}"}
        while True:
            page = self._http.get(url, params=query, headers=headers).raise_for_status().json()
            yield from page["data"]
            if not page["has_more"]:
                return
            query["starting_after"] = page["data"][-1]["id"]
