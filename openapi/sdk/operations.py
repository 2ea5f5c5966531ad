"""Reads the combined OpenAPI document for the generators of the SDKs.

All group the operations by resource, so that an editor's completion is a guide. The resource is the first part of the path, after
the hotel if there is one, unless `RESOURCES` says otherwise. The method is the operation's id without the resource:
`PATCH /v1/hotels/{hotel_id}/rooms/{room_id}`, `updateRoom`, is `rooms.update`. `is_included` has the few that are left out.
"""

import copy
import json
import re
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

DOCUMENT = Path(__file__).parent.parent / "auberge.json"

# More methods than this do not fit into a list of completions.
MOST_METHODS = 25

# The beginnings of paths, without the hotel, parameters and extensions, that belong to another resource than their first part. The
# longest one counts.
RESOURCES = {
    "backups": "cluster/backups",
    "books": "adjustments journal ledgers trial-balance",
    "calendarFeeds": "closures feeds",
    "calendars": "ari calendar calendar-changes room-types/calendar",
    "channelConnections": "channel-connection",
    "companies": "reservations/company reservations/portal",
    "exports": "export",
    "folios": "folio-lines reservations/bill reservations/correct-external-amount reservations/explain-refund reservations/folio"
    " reservations/agree-price reservations/waive-fees reservations/write-offs",
    "frontDesk": "arrivals departures deposits emergency-list in-house night-audit options overdue-arrivals payment-requests register"
    " tape-chart reservations/check-in reservations/check-out reservations/no-show reservations/send-keys",
    "groups": "cluster/groups",
    "hotels": "lost-period surge tax-change",
    "housekeeping": "head-counts room-faults rooms/close-fault rooms/minibar rooms/report-fault",
    "invoices": "reservations/invoices reservations/uninvoiced-charges uninvoiced-reservations",
    "moves": "cluster/moves",
    "nodes": "cluster/nodes",
    "offers": "prices",
    "payments": "bank-statements reservations/charge reservations/payment-link",
    "ratePlans": "room-types/rate-plans",
    "refunds": "payments/refund-receipts payments/refunds",
    "reservationMessages": "reservations/messages",
    "reservationNotes": "reservations/notes",
    "reviews": "reservations/review",
    "signingKeys": "keys",
    "staff": "invitations",
    "stays": "reservations/stays",
    "stripeAccounts": "stripe-account",
    "upgrades": "cluster/upgrade",
}

# The word for a resource in the ids of operations, if it is not its name.
NOUNS = {
    "cashBook": "Cash",
    "channelConnections": "ChannelConnection|Channel",
    "securityLog": "SecurityEntries",
    "webhookEndpoints": "WebhookEndpoints?|Webhook",
}

# Names where the general rule gives an unclear one, or a keyword of a language.
NAMES = {
    "endSessions": "endAll",
    "exportHotel": "getHotel",
    "exportInvoices": "listInvoices",
    "exportRecords": "listRecords",
    "exportReservations": "listReservations",
    "getCalendar": "getForRoomType",
    "getHotelReservationsCsv": "getCsvForHotel",
    "getReviewOfStay": "getForReservation",
    "importHotels": "importAll",
    "importReservations": "importAll",
    "reviewStay": "setForReservation",
    "searchHotels": "listHotels",
    "setCalendar": "setForRoomType",
    "voidPayment": "voidPayment",
}


@dataclass
class Operation:
    """An operation as SDKs present it. Names are in camelCase."""

    id: str
    resource: str
    name: str
    description: str
    method: str
    path: str
    # The schemas by name, in the order of the path.
    path_parameters: dict[str, dict]
    query: list[dict]
    headers: set[str]
    body: dict | None
    body_required: bool
    # The media type and schema of a successful response; none without a body.
    result_type: str | None
    result: dict | None
    # The schema of the items, if it is a list.
    item: dict | None

    @property
    def returns_text(self) -> bool:
        return bool(re.search("^text/|xml$|ndjson$", self.result_type or ""))


def load() -> tuple[dict, list[Operation]]:
    """The document and the operations of the SDKs, in the order of the document. Open enums get their `enum` back, from which the
    generators make names; each SDK accepts other values too."""
    document = json.loads(DOCUMENT.read_text())
    for schema in document["components"]["schemas"].values():
        if is_open(schema):
            schema["enum"] = schema["x-extensible-enum"]
            schema["description"] = schema["description"].split("\n\nKnown values: ")[0]
    operations = []
    for path, item in document["paths"].items():
        for method, operation in item.items():
            if is_included(path, operation):
                operations.append(read(document, path, method, operation))
    check(operations)
    add_unknown_event(document)
    return document, operations


def check(operations: list[Operation]) -> None:
    """Stops at a resource with too many methods, and at two methods with one name. Three SDKs add `…All` for each list."""
    sizes = Counter(operation.resource for operation in operations)
    if large := {resource: size for resource, size in sizes.items() if size > MOST_METHODS}:
        raise SystemExit(f"resources with more than {MOST_METHODS} methods: {large}; divide them in RESOURCES in {__file__}")
    names = Counter(f"{operation.resource}.{operation.name}" for operation in operations)
    names.update(f"{operation.resource}.{operation.name}All" for operation in operations if operation.item)
    if twice := [name for name, count in names.items() if count > 1]:
        raise SystemExit(f"operations with the same name: {twice}; add one of them to NAMES in {__file__}")


def event_types(document: dict) -> dict[str, str]:
    """The name of the schema for each type of event."""
    mapping = document["components"]["schemas"]["Event"]["discriminator"]["mapping"]
    return {kind: reference({"$ref": target}) for kind, target in mapping.items()}


def add_unknown_event(document: dict) -> None:
    """Makes `Event` open: `UnknownEvent` has the members that all events have, with an object of any form."""
    schemas = document["components"]["schemas"]
    unknown = copy.deepcopy(resolve(document, schemas["Event"]["oneOf"][0]))
    unknown["description"] = "An event of a type that this version of the SDK does not know."
    unknown["properties"]["type"] = {"type": "string", "description": "The type of the event."}
    unknown["properties"]["data"] = {"$ref": "#/components/schemas/UnknownEventData"}
    schemas["UnknownEvent"] = unknown
    schemas["UnknownEventData"] = {
        "type": "object",
        "description": "The data of an event of an unknown type.",
        "properties": {"object": {"description": "The object after the event, as it was sent."}},
        "required": ["object"],
    }
    schemas["Event"]["oneOf"].append({"$ref": "#/components/schemas/UnknownEvent"})


def is_open(schema: dict) -> bool:
    return "x-extensible-enum" in schema


def is_included(path: str, operation: dict) -> bool:
    """Left out are the OAuth protocol, which the SDKs use for their tokens; the webhooks that other systems call; and endless
    streams, because the SDKs read a response completely."""
    media_types = list(success(operation).get("content", {}))
    return path.startswith("/v1/") and not path.startswith("/v1/webhooks/") and media_types != ["text/event-stream"]


def success(operation: dict) -> dict:
    return next((response for status, response in operation["responses"].items() if status.startswith("2")), {})


def read(document: dict, path: str, method: str, operation: dict) -> Operation:
    resource = resource_of(path)
    parameters = operation.get("parameters", [])
    body = operation.get("requestBody", {})
    # An operation that can also stream (`text/event-stream`) is a list here.
    result_type, content = next(iter(success(operation).get("content", {}).items()), (None, {}))
    result = content.get("schema")
    in_path = {parameter["name"]: parameter["schema"] for parameter in parameters if parameter["in"] == "path"}
    return Operation(
        id=operation["operationId"],
        resource=resource,
        name=NAMES.get(operation["operationId"]) or short_name(operation["operationId"], resource),
        description=describe(operation),
        method=method.upper(),
        path=path,
        path_parameters={name: in_path[name] for name in re.findall(r"{(\w+)}", path)},
        query=[parameter for parameter in parameters if parameter["in"] == "query"],
        headers={parameter["name"] for parameter in parameters if parameter["in"] == "header"},
        body=body["content"]["application/json"]["schema"] if body else None,
        body_required=body.get("required", False),
        result_type=result_type,
        result=result,
        item=item_of(document, result) if method == "get" and result else None,
    )


def describe(operation: dict) -> str:
    """Summary, description and scopes, of which one is enough."""
    ways = [way["oauth2"] for way in operation.get("security", []) if way.get("oauth2")]
    scopes = [" with ".join(f"`{scope}`" for scope in way) for way in ways]
    needs = f"Scope: {' or '.join(scopes)}." if scopes else ""
    return "\n\n".join(filter(None, [operation["summary"] + ".", operation.get("description", "").strip(), needs]))


def resource_of(path: str) -> str:
    below = re.sub(r"^hotels/{\w+}/", "", path.removeprefix("/v1/"))
    parts = [part.split(".")[0] for part in below.split("/") if not part.startswith("{")]
    beginnings = ["/".join(parts[:length]) for length in range(len(parts), 0, -1)]
    listed = (resource for beginning in beginnings for resource, paths in RESOURCES.items() if beginning in paths.split())
    return next(listed, camel(parts[0]))


def short_name(operation_id: str, resource: str) -> str:
    """The name without the resource: `sendReservationLink` is `sendLink`, and `listReservationInvoices` is `listForReservation`."""
    plural = resource[0].upper() + resource[1:]
    singular = plural[:-3] + "y" if plural.endswith("ies") else plural.removesuffix("s")
    noun = NOUNS.get(resource, f"{plural}|{singular}")
    name = re.sub(f"^([a-z]+)(Hotel|Reservation)(?:{noun})$", r"\1For\2", operation_id)
    return re.sub(f"({noun})(?=[A-Z]|$)", "", name, count=1)


def item_of(document: dict, schema: dict) -> dict | None:
    members = resolve(document, schema).get("properties", {})
    return members.get("items", {}).get("items") if "next_cursor" in members else None


def resolve(document: dict, schema: dict) -> dict:
    return document["components"]["schemas"][reference(schema)] if "$ref" in schema else schema


def reference(schema: dict) -> str:
    return schema["$ref"].removeprefix("#/components/schemas/")


def camel(name: str) -> str:
    first, *others = re.split("[-_]", name)
    return first + "".join(word.capitalize() for word in others)


def snake(name: str) -> str:
    return re.sub("(?<!^)(?=[A-Z])", "_", name).lower()


def models(document: dict, operations: list[Operation], *, of_queries: bool) -> dict:
    """A document of the schemas that the operations use, without operations. Bounds and patterns are left out: the server
    checks them, and a client that does must be updated when they change."""
    schemas = document["components"]["schemas"]
    used: dict[str, dict] = {}
    waiting = ["Event", "Problem"]
    for operation in operations:
        waiting += references([operation.body, operation.result, operation.query if of_queries else []])
    while waiting:
        name = waiting.pop()
        if name not in used:
            used[name] = without_bounds(copy.deepcopy(schemas[name]))
            waiting += references(schemas[name])
    return {
        "openapi": document["openapi"],
        "info": {"title": "Auberge", "version": document["info"]["version"]},
        "paths": {},
        "components": {"schemas": dict(sorted(used.items()))},
    }


def references(value: object) -> list[str]:
    if isinstance(value, list):
        return [name for item in value for name in references(item)]
    if isinstance(value, dict):
        return [reference(value)] if "$ref" in value else references(list(value.values()))
    return []


def without_bounds(schema: dict) -> dict:
    """Removes keywords of validation, in place. The values of `properties` are schemas, whatever their names."""
    for keyword in ("maxItems", "maxLength", "maxProperties", "maximum", "minItems", "minLength", "minimum", "pattern", "example"):
        schema.pop(keyword, None)
    if schema.get("format") in ("email", "password"):
        del schema["format"]
    for member in schema.get("properties", {}).values():
        without_bounds(member)
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            without_bounds(schema[keyword])
    return schema
