"""Copies a document from standard input to standard output, with its named enums and the objects of its requests closed.

The document leaves them open where responses may grow. The fuzzer would hardly ever guess a valid value of an open enum, and would
spend most of its time inventing members that the server refuses. With closed ones, it also checks that the server refuses unknown
values and members, and sends none.
"""

import json
import re
import sys

document = json.load(sys.stdin)
schemas = document["components"]["schemas"]
for schema in schemas.values():
    if "x-extensible-enum" in schema:
        schema["enum"] = schema.pop("x-extensible-enum")


def close(part: object) -> None:
    """Closes the objects that a part of the document refers to."""
    for name in re.findall(r'"#/components/schemas/(\w+)"', json.dumps(part)):
        if "properties" in schemas[name]:
            schemas[name].setdefault("additionalProperties", False)
        close(schemas[name])


# OAuth, whose paths have no version, must ignore unknown parameters (RFC 6749, 3.1).
for path, operations in document["paths"].items():
    if path.startswith("/v1/"):
        for operation in operations.values():
            close(operation.get("requestBody"))
json.dump(document, sys.stdout)
