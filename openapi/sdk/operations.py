"""Reads the combined OpenAPI document for the generators of the SDKs.

All group operations by resource, as in the paths: `POST /v1/reservations/{reservation_id}/cancel` is `cancel` of
`reservations`. `is_included` has the few that are left out.
"""

import copy
import json
import re
from dataclasses import dataclass
from pathlib import Path

DOCUMENT = Path(__file__).parent.parent / "auberge.json"

# Resources whose path is unclear as a name.
RESOURCES = {"keys": "signingKeys"}

# Names where the general rule gives none, or an unclear one.
NAMES = {
    "endSessions": "endAll",
    "getHotelCalendar": "getCalendars",
    "importHotels": "importAll",
    "voidPayment": "voidPayment",
    "listSecurityEntries": "list",
    "listWebhookDeliveries": "listDeliveries",
    "registerUser": "register",
    "replayWebhookDelivery": "replayDelivery",
    "setHotelCalendar": "setCalendars",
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
    names = [(operation.resource, operation.name) for operation in operations]
    twice = {name for name in names if names.count(name) > 1}
    if twice:
        raise SystemExit(f"operations with the same name: {sorted(twice)}; add one of them to NAMES in {__file__}")
    return document, operations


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
    segment = path.split("/")[2]
    resource = RESOURCES.get(segment) or camel(segment)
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
    scopes = [f"`{scope}`" for option in operation.get("security", []) for scope in option.get("oauth2", [])]
    needs = f"Scope: {' or '.join(scopes)}." if scopes else ""
    return "\n\n".join(filter(None, [operation["summary"] + ".", operation.get("description", "").strip(), needs]))


def short_name(operation_id: str, resource: str) -> str:
    """The name without the resource: `listReservations` and `sendReservationLink` are `list` and `sendLink`."""
    plural = resource[0].upper() + resource[1:]
    singular = plural[:-3] + "y" if plural.endswith("ies") else plural.removesuffix("s")
    return re.sub(f"({plural}|{singular})(?=[A-Z]|$)", "", operation_id, count=1)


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
    for keyword in ("maxItems", "maxLength", "maximum", "minItems", "minLength", "minimum", "pattern", "example"):
        schema.pop(keyword, None)
    if schema.get("format") in ("email", "password"):
        del schema["format"]
    for member in schema.get("properties", {}).values():
        without_bounds(member)
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            without_bounds(schema[keyword])
    return schema


def version() -> str:
    """The latest version of the API by date, which clients name in `Auberge-Version`."""
    source = (DOCUMENT.parent.parent / "nodes/edge/src/versions.rs").read_text()
    dates = re.search(r"const VERSIONS: &\[&str\] = &\[(.*?)\];", source, re.DOTALL)
    if not dates:
        raise SystemExit("nodes/edge/src/versions.rs has no list VERSIONS; correct version() in openapi/sdk/operations.py")
    return re.findall(r'"(.*?)"', dates[1])[-1]
