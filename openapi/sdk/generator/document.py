#!/usr/bin/env python3
"""Writes what the Rust, Go and Java SDKs have of the API, for OpenAPI Generator: `document.py SELECTED.json`.

The operations and their names are those of all SDKs, see ../operations.py. Headers are left out, because they are options of each
call. Vendor extensions pass what templates cannot find out:

- `x-doc`: the lines of the documentation
- `x-name`: the full name of an operation, which is unique: `ListReservations`
- `x-method`: its short name: `list`
- `x-item`: what a list with pages contains
- `x-partial`: its pages can have `unreachable`
- `x-keyed`: takes an `Idempotency-Key`
- `x-bytes`: returns a file
- `x-bare`: can be called without its body
- `x-params`: the schema that is added for the query parameters of an operation, and `x-needed` if one of them is required
- `x-update`: a schema in which absent members mean that nothing changes
- `x-union`, `x-events`: `Event`, and its known types; `x-event`: the schema of such a type, or `UnknownEvent`
- `x-any`: a member that can be any JSON value
- `x-null-values`: a map in which null removes a key
- `x-values`: the values of an enum, with names in both styles: `CheckedIn` and `CHECKED_IN`
- `x-go`, `x-camel`: the names of a member in Go, which writes `HotelID`, and in Java; the generator avoids names that can be used
"""

import json
import re
import sys
import textwrap
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parent.parent))
import operations  # noqa: E402

JAVA_KEYWORDS = {"case", "class", "default", "final", "for", "import", "new", "package", "private", "public", "return", "short", "switch"}


def lines(text):
    """Wraps a description. Lists and paragraphs stay apart."""
    wrapped = []
    for paragraph in re.split(r"\n(?=- |\n)", (text or "").strip()):
        if wrapped and paragraph.startswith("\n"):
            wrapped.append("")
        paragraph = paragraph.strip()
        indent = "  " if paragraph.startswith("- ") else ""
        wrapped += textwrap.wrap(paragraph, 110, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)
    return [line.replace("*/", "* /") for line in wrapped]


def pascal(text, initialisms=()):
    words = [word for word in re.split("[^A-Za-z0-9]+", text) if word]
    return "".join(word.upper() if word in initialisms else word[0].upper() + word[1:] for word in words)


def add_params(operation, schemas):
    """Adds a schema with the query parameters of an operation."""
    query = [parameter for parameter in operation["parameters"] if parameter["in"] == "query"]
    if query:
        operation["x-params"] = f"{operation['x-name']}Params"
        operation["x-needed"] = any(parameter.get("required") for parameter in query)
        schemas[operation["x-params"]] = {
            "type": "object",
            "description": "Query parameters.",
            "properties": {parameter["name"]: {"description": parameter["description"], **parameter["schema"]} for parameter in query},
            "required": [parameter["name"] for parameter in query if parameter.get("required")],
            "x-params": True,
        }


def prepare(operation, known, document):
    """Brings an operation into the form that the templates expect."""
    operation["tags"] = [pascal(known.resource)]
    operation["x-name"] = pascal(known.id)
    operation["operationId"] = operation["x-method"] = known.name
    operation["x-doc"] = lines(known.description)
    operation["x-keyed"] = "Idempotency-Key" in known.headers
    operation["x-bare"] = known.body is not None and not known.body_required
    # `key` is the secret of the link in a guest's mail.
    operation["parameters"] = [
        parameter for parameter in operation.get("parameters", []) if parameter["in"] != "header" and parameter["name"] != "key"
    ]
    for parameter in operation["parameters"]:
        parameter["x-doc"] = lines(parameter.get("description"))
        parameter["x-go"] = pascal(parameter["name"], {"id", "url"})
        parameter["x-argument"] = parameter["x-go"][0].lower() + parameter["x-go"][1:]
        if known.item and parameter["name"] == "cursor":
            operation["x-item"] = operations.reference(known.item)
            operation["x-partial"] = "unreachable" in operations.resolve(document, known.result)["properties"]
    operation.pop("security", None)

    code, response = next((code, response) for code, response in operation["responses"].items() if code.startswith("2"))
    response.pop("headers", None)
    if known.result_type == "application/json":
        response["content"] = {known.result_type: {"schema": known.result}}
    elif known.result_type:
        operation["x-bytes"] = True
        response["content"] = {"application/octet-stream": {"schema": {"type": "string", "format": "binary"}}}
    operation["responses"] = {code.replace("XX", "00"): response}


def describe(name, schema, schemas):
    """Adds the documentation of a schema and its members, and their names."""
    # The documentation of members that are references is a list in the description of the schema.
    description, *notes = re.split(r"\n+- `(?=[a-z_]+`: )", schema.get("description", ""))
    notes = dict(note.split("`: ", 1) for note in notes)
    schema["x-doc"] = lines(description)
    schema["x-update"] = name.endswith("Update")
    # In Rust and Java, every enum has a value of this name already.
    values = [value for value in schema.get("enum", []) if value != "unknown"]
    schema["x-values"] = [{"value": value, "pascal": pascal(value), "upper": re.sub("[^A-Z0-9]+", "_", value.upper())} for value in values]
    for member_name, member in schema.get("properties", {}).items():
        description = notes.get(member_name) or member.get("description")
        # A member with a single value, such as the type of an event, is a string.
        member.pop("enum", None)
        if "$ref" in member:
            description = description or schemas[operations.reference(member)]["description"].split("\n\n")[0]
            # Beside `$ref`, other keywords are ignored. `SeasonFactorsOrNull` is `SeasonFactors`, or null.
            reference = member.pop("$ref")
            member["allOf"] = [{"$ref": reference.removesuffix("OrNull")}]
            if reference.endswith("OrNull"):
                member["nullable"] = True
        member["x-doc"] = lines(description)
        member["x-any"] = not member.keys() & {"type", "allOf"}
        member["x-null-values"] = member.get("additionalProperties", {}).get("nullable", False)
        member["x-go"] = pascal(member_name, {"id", "url"})
        member["x-camel"] = f"{member_name}Value" if member_name in JAVA_KEYWORDS else member_name[0] + pascal(member_name)[1:]


def flatten_events(document):
    """Replaces the union `Event`, which the templates make from `x-events`, by the members that all events have."""
    schemas = document["components"]["schemas"]
    events = [
        {"type": kind, "schema": name, "pascal": pascal(kind), "data": operations.reference(schemas[name]["properties"]["data"])}
        for kind, name in operations.event_types(document).items()
    ]
    for member in schemas["Event"]["oneOf"]:
        operations.resolve(document, member)["x-event"] = True
    common = {name: dict(member) for name, member in schemas["UnknownEvent"]["properties"].items() if name != "data"}
    description = schemas["Event"]["description"]
    schemas["Event"] = {"type": "object", "description": description, "properties": common, "required": list(common), "x-events": events}
    schemas["Event"]["x-union"] = True


def main(target):
    document, selected = operations.load()
    schemas = document["components"]["schemas"]
    # Here, it is the member that can be null.
    for name in [name for name in schemas if name.endswith("OrNull")]:
        schemas.setdefault(name.removesuffix("OrNull"), {**schemas[name], "nullable": False})
    paths = {}
    for known in selected:
        operation = document["paths"][known.path][known.method.lower()]
        prepare(operation, known, document)
        add_params(operation, schemas)
        paths.setdefault(known.path, {})[known.method.lower()] = operation
    codes = [uri.removeprefix("/problems/") for uri in schemas["Problem"]["properties"]["type"]["x-extensible-enum"]]
    schemas["ProblemCode"] = {"type": "string", "description": "What went wrong: the last part of the type of a problem.", "enum": codes}

    # Problems are read by code that is written by hand; `Event` is also what webhooks deliver.
    used, found = set(), {"Event", "FieldProblem", "ProblemCode", *operations.references(paths)}
    found |= {operation["x-params"] for methods in paths.values() for operation in methods.values() if "x-params" in operation}
    while found:
        used |= found
        found = {name.removesuffix("OrNull") for schema in found for name in operations.references(schemas[schema])} - used
    flatten_events(document)
    for name in used:
        operations.without_bounds(schemas[name])
        describe(name, schemas[name], schemas)
    document["components"] = {"schemas": {name: schema for name, schema in schemas.items() if name in used}}
    document["paths"] = paths
    document["tags"] = []
    with open(target, "w", encoding="utf-8") as file:
        json.dump(document, file, indent=1, ensure_ascii=False)


if __name__ == "__main__":
    main(sys.argv[1])
