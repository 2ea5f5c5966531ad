"""The hotel on the server: its set-up, a client for each party, and the ids of its bookings."""

import email
import email.policy
import itertools
import re
from collections import Counter
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from ipaddress import IPv4Address

import httpx
from auberge import Auberge
from auberge.models import GuestTokenCreate, Offer, RoomCreate, TestClockAdvance, TestClockCreate

import hotel
from balancer import Balancer
from bank import Bank
from beds24 import PRICES, Beds24
from browser import Browser
from cluster import Cluster
from hotel import Stay, Terms
from parties import Company, Group
from plain_client import PlainClient
from statements import Statements
from steps import Booking
from waiting import STUCK_SECS, Failure, attempts, wait_for

MANAGER = {"email": "manager@hotel.example", "password": "a long year at the front desk"}
OWNER_SCOPES = "hotel:write privacy:write"
BOOKING_SCOPES = "reservations:read reservations:write payments:read payments:write"


class Installation:
    def __init__(
        self,
        cluster: Cluster,
        beds24: Beds24,
        pool: ThreadPoolExecutor,
        rooms: Mapping[str, int],
        has_invoices: bool = True,
    ) -> None:
        self.has_invoices = has_invoices
        banner = cluster.start()
        self.cluster, self.bank, self.beds24, self.pool = cluster, Bank(cluster), beds24, pool
        self._balancer = Balancer(cluster.ports)
        self._addresses = map(IPv4Address, itertools.count(int(IPv4Address("127.1.0.1"))))

        self.ids: dict[str, str] = {}
        """The reservation of each booking, by reference."""
        self.references: dict[str, str] = {}
        """The other way round, and also for reservations that a restore has lost."""
        self.guests: dict[str, Browser] = {}
        """The browsers of the website's guests, by reference."""
        self.paid_again: Counter[str] = Counter()
        """By reference: the card payments that were refunded after a restore, and that the guest has made again."""
        self.erased: dict[str, str] = {}
        """The record that each erased guest had, by reference."""
        self.companies: dict[str, str] = {}
        """By name."""
        self.blocks: dict[Group, str] = {}
        self.invoices: dict[tuple[Company, int], str] = {}
        """By the number of their posting."""
        self.statements = Statements()

        self.visitor = Auberge(cluster.url, http_client=httpx.Client(transport=self._balancer))
        self.partner = self._client("--name", "Travel agent", "--scope", BOOKING_SCOPES)
        # It creates the hotel, so it cannot name it.
        self.owner = self._client("--name", "Owner", "--scope", OWNER_SCOPES, "--all-hotels")
        self.manager = self.browser()
        if link := re.search(r"/setup\?key=\S+", banner):
            self.manager.submit(self.manager.open(link[0]).form("/setup"), name="Manager", **MANAGER)

        created = self.owner.hotels.create(hotel.settings(rooms, has_invoices))
        self.id = created.id
        self.desk = self._of_hotel("Desk", "desk:write billing:write refunds:write payments:write")
        self.importer = self._of_hotel("Importer", "imports:write reservations:read")
        self.till = self._of_hotel("Till", "folio:write")
        self.revenue_manager = self._of_hotel("Revenue manager", "rates:read")
        self.rate_editor = self._plain("Rate editor", "rates:write")
        self.accountant = self._of_hotel("Accountant", "books:read")
        self.books = self._plain("Auditor", "books:read")
        self.cashier = self._plain("Cashier", "billing:write refunds:write")
        self.settings = self._plain("Settings", "hotel:write")
        self.channel_manager = self._plain("Channel manager", "channel:write")
        self.receptionist = self._plain("Receptionist", "reservations:read")
        self.clerk = self._plain("Clerk", "desk:write refunds:write")
        self.enquirer = self._plain("Enquiries", "reservations:write")
        self.connector = self._plain("Connector", "connections:write")
        self.lock = self._plain("Door lock", "stays:read")
        self.follower = self._of_hotel("Follower of the feed", "reservations:read payments:read")
        by_name = {room_type.name: room_type for room_type in created.room_types}
        self.room_types = {code: by_name[hotel.room_type_name(code)] for code in rooms}
        self.parking_id = created.extras[0].id
        till = {"articles": list(hotel.ARTICLES.values()), "payment_methods": hotel.PAYMENT_METHODS}
        articles = self.settings.insist("PATCH", f"/v1/hotels/{self.id}", till).json()["articles"]
        treasurer = self._plain("Treasurer", "hotel:write bank_details:write")
        treasurer.insist("PATCH", f"/v1/hotels/{self.id}", {"invoicing": {"iban": hotel.IBAN}})
        self.articles: dict[str, str] = {kind: one["id"] for kind, one in zip(hotel.ARTICLES, articles, strict=True)}
        doors = [
            RoomCreate(number=f"{code}{number + 1}", room_type_id=self.room_types[code].id)
            for code, count in rooms.items()
            for number in range(count)
        ]
        numbered = self.pool.map(lambda door: self.owner.rooms.create(self.id, door), doors)
        self.doors = {room.id: room.number for room in numbered}
        self.owner.test_clocks.create(TestClockCreate(hotel_id=self.id))
        self._webhook = self._connect_beds24()

    def call_webhook(self) -> None:
        """In place of the stand-in, which would call only one node, and once for each booking."""
        self.connector.insist("POST", self._webhook, {})

    def paste_invite_code(self) -> None:
        self.connector.insist("PUT", "channel-connection", {"invite_code": self.beds24.invite_code()})

    def browser(self) -> Browser:
        """At an address of its own, because the server limits the unpaid bookings of each."""
        return Browser(self.cluster.url, Balancer(self.cluster.ports, str(next(self._addresses))))

    def guest_with_token(self) -> Auberge:
        """A page of the hotel's own site, also at an address of its own."""
        http = httpx.Client(transport=Balancer(self.cluster.ports, str(next(self._addresses))))
        page = Auberge(self.cluster.url, http_client=http).with_options(headers={"Origin": hotel.OWN_SITE})
        token = page.guest_tokens.create(GuestTokenCreate(hotel_id=self.id)).access_token
        return Auberge(self.cluster.url, access_token=token, http_client=http)

    def sign_in(self) -> None:
        self.manager = self.browser()
        self.manager.submit(self.manager.open("/sign-in").form("/sign-in"), **MANAGER)

    def advance(self, now: datetime) -> None:
        self.owner.test_clocks.advance(self.id, TestClockAdvance(now=now.replace(tzinfo=hotel.ZONE)))

    def now(self) -> datetime:
        return self.owner.test_clocks.get(self.id).now.astimezone(hotel.ZONE).replace(tzinfo=None)

    def mailed_code(self, reservation_id: str) -> str:
        for _ in attempts(STUCK_SECS):
            for mail in self.cluster.outbox.glob(f"code-*{reservation_id}*.eml"):
                if code := re.search(r"^Subject: .*\b(\d{6})\b", mail.read_text(), re.MULTILINE):
                    return code[1]
        raise Failure("no code was mailed")

    def mailed_link(self, reservation_id: str) -> str:
        for _ in attempts(STUCK_SECS):
            for file in self.cluster.outbox.glob(f"*{reservation_id}*.eml"):
                body = email.message_from_bytes(file.read_bytes(), policy=email.policy.default).get_body(("plain",))
                if body and (link := re.search(rf"/bookings/{reservation_id}\?key=[\w.-]*\w", body.get_content())):
                    return link[0]
        raise Failure("no link was mailed")

    def remember(self, reference: str, reservation_id: str) -> None:
        self.ids[reference], self.references[reservation_id] = reservation_id, reference

    def reference(self, reservation_id: str | None) -> str:
        """An unknown reservation keeps its id, and so appears as a difference."""
        return self.references.get(reservation_id or "", str(reservation_id))

    def company_id(self, company: Company) -> str:
        if company.name not in self.companies:
            self._find_portals()
        return self.companies[company.name]

    def company_name(self, id_: str) -> str:
        if id_ not in self.companies.values():
            self._find_portals()
        return next(name for name, own in self.companies.items() if own == id_)

    def _find_portals(self) -> None:
        """The server adds each with its first booking."""
        listed = self.desk.companies.list(self.id, limit=100)
        self.companies = self.companies | {one.name.lower(): one.id for one in listed if one.kind == "portal"}

    def rate_plan_id(self, room_type: str, terms: Terms) -> str:
        return next(plan.id for plan in self.room_types[room_type].rate_plans if plan.name == terms.name)

    def offer(self, client: Auberge, booking: Booking, stay: Stay, changes: str | None = None) -> Offer:
        """`changes` is the id of a reservation. Its extras, company and block are not named, because a change has to keep them."""
        group, company = (None, None) if changes else (booking.group, booking.company)
        offers = client.offers.list(
            self.id,
            check_in=stay.check_in,
            check_out=stay.check_out,
            guests=stay.guests,
            children=",".join(map(str, stay.children)) or None,
            reservation_id=changes,
            extras=self.parking_id if booking.has_parking and not changes else None,
            block_id=self.blocks[group] if group else None,
            company_id=self.company_id(company) if company and not group and client is self.desk else None,
            promo_code=company.code if company and client is self.partner else None,
        )
        for offer in offers:
            if (offer.room_type_id, offer.rate_plan_name) == (self.room_types[stay.room_type].id, booking.terms.name):
                return offer
        raise Failure(f"no offer of {booking.terms.name} for {stay}")

    def _connect_beds24(self) -> str:
        """Returns the path of the webhook."""
        path = "channel-connection"
        self.paste_invite_code()
        wait_for("the listings at Beds24", lambda: self.connector.get(path).json()["listings"])
        rooms = [
            {
                "external_id": str(room),
                "room_type_id": self.room_types[code].id,
                "rates": [
                    {"external_id": str(price), "rate_plan_id": self.rate_plan_id(code, terms)}
                    for terms, price in PRICES.items()
                ],
            }
            for code, room in self.beds24.rooms.items()
        ]
        mapping = {"external_id": str(self.beds24.property_id), "room_mappings": rooms}
        connection = self.connector.insist("PATCH", path, {"active": True, "mapping": mapping}).json()
        return httpx.URL(connection["webhook_url"]).raw_path.decode()

    def _of_hotel(self, name: str, scope: str) -> Auberge:
        return self._client("--name", name, "--scope", scope, "--hotel", self.id)

    def _plain(self, name: str, scope: str) -> PlainClient:
        client = self.cluster.json("client", "create", "--name", name, "--scope", scope, "--hotel", self.id)
        return PlainClient(self.cluster.url, self._balancer, client, self.id)

    def _client(self, *arguments: str) -> Auberge:
        client = self.cluster.json("client", "create", *arguments)
        return Auberge(
            self.cluster.url,
            client_id=client["client_id"],
            client_secret=client["client_secret"],
            # After a timeout the SDK would send an import again, and its answer would list the first rows as known.
            timeout=STUCK_SECS,
            http_client=httpx.Client(transport=self._balancer),
        )
