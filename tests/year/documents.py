"""Keeps the numbers of all documents that have left the house, as their recipients do. A restore must not issue one again."""

from installation import Installation


class Documents:
    def __init__(self) -> None:
        self.by_number: dict[tuple[str, str], object] = {}

    def read(self, site: Installation) -> list[str]:
        """Adds the server's present documents. Returns the numbers that another document has had."""
        present: list[tuple[str, str, object]] = [
            ("invoice", one["number"], (one["id"], one.get("reservation_id"), one["total"]["amount"]))
            for one in site.books.items("invoices", {"limit": 100})
        ]
        for payment in site.books.items("/v1/payments", {"hotel_id": site.id, "limit": 100}):
            if number := payment.get("receipt_number"):
                present.append(("receipt", number, (payment["id"], payment["reservation_id"])))
            for note in payment["refund_receipts"]:
                present.append(("refund receipt", note["number"], (payment["id"], note.get("refund_id"))))
        found = []
        for kind, number, document in present:
            if (earlier := self.by_number.get((kind, number), document)) != document:
                found.append(f"{kind} {number}: the number was issued twice, for {earlier} and for {document}")
            self.by_number[kind, number] = document
        return found
