"""Copies a document from standard input to standard output, with its named enums closed.

The fuzzer would hardly ever guess a valid value of an open enum. With closed ones, it also checks that the server refuses unknown
values, and sends none.
"""

import json
import sys

document = json.load(sys.stdin)
for schema in document["components"]["schemas"].values():
    if "x-extensible-enum" in schema:
        schema["enum"] = schema.pop("x-extensible-enum")
json.dump(document, sys.stdout)
