"""Real objects for the fuzzer: a hotel with whatever an operation needs, such as rooms, a paid reservation or an invoice.

They are made as in the conformance tests, by sending the examples of the document in the order that
tests/conformance/arrangements.toml gives. That file explains its entries.
"""

import base64
import copy
import itertools
import json
import os
import re
import time
import tomllib
import urllib.parse
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import requests
import stage
from stage import StepFailed

ROOT = Path(__file__).parents[2]
DOCUMENT_TEXT = (ROOT / "openapi/auberge.json").read_text()
ARRANGEMENTS = tomllib.loads((ROOT / "tests/conformance/arrangements.toml").read_text())
OPERATIONS = {
    operation["operationId"]: {**operation, "method": method, "path": path}
    for path, methods in json.loads(DOCUMENT_TEXT)["paths"].items()
    for method, operation in methods.items()
}
# A text that matches none of these is no valid id, and stays as it is.
IDS = [re.compile(json.loads(pattern)) for pattern in set(re.findall(r'"pattern": ("\^[a-z]{3}_.*?")', DOCUMENT_TEXT))]
# The check-in date of the examples becomes the 30th day from today.
SHIFT = date.today() + timedelta(days=30) - date(2027, 6, 1)
LEFT_OUT = os.environ["LEFT_OUT"].split()
# The guest of the examples.
ADDRESS = "lukasz@example.org"
# Not from 1: the cases themselves use up the texts of the examples, such as `inn-1`.
NUMBERS = itertools.count(100_000)


@dataclass
class Example:
    """The example of an operation with real values. It has only the parameters that it needs."""

    path: dict[str, Any]
    query: dict[str, Any]
    body: Any


def map_texts(value: Any, change: Callable[[str], str]) -> Any:
    """A copy of a JSON value with each string changed."""
    if isinstance(value, dict):
        return {name: map_texts(member, change) for name, member in value.items()}
    if isinstance(value, list):
        return [map_texts(item, change) for item in value]
    return change(value) if isinstance(value, str) else value


def example_body(operation_id: str) -> Any:
    contents = OPERATIONS[operation_id].get("requestBody", {}).get("content", {})
    return copy.deepcopy(next(iter(contents.values()), {}).get("example"))


def member(value: Any, pointer: str) -> Any:
    for part in pointer.split("/")[1:]:
        value = value[int(part) if isinstance(value, list) else part]
    return value


class Scene:
    """Objects that belong together. Each is made when it is first asked for."""

    def __init__(self) -> None:
        # Variables, and the newest id of each prefix.
        self._values = {"n": str(next(NUMBERS)), "receiver": "https://partner.example/hooks"}
        self._tried: set[str] = set()

    def arrange(self, operation_id: str) -> Example:
        """Brings the objects into the state that an operation needs."""
        example = self._prepare(operation_id)
        stage.settle()
        return example

    def authorization(self, name: str) -> str | None:
        """The `Authorization` header of a step's sender."""
        match ARRANGEMENTS["steps"].get(name, {}).get("by"):
            case "person":
                self._value("verified")
                return stage.person(self._text(ADDRESS), stage.period())
            case "client":
                return f"Basic {base64.b64encode(self._text('<cli>:<client_secret>').encode()).decode()}"
            case "anyone":
                return None
        return stage.administrator()

    def real_id(self, text: str) -> str:
        """The id of an object for a valid id of its kind. Any other text stays."""
        try:
            return self._id(text) if any(pattern.fullmatch(text) for pattern in IDS) else text
        except StepFailed:
            return text

    def _id(self, text: str) -> str:
        return self._value(text[:3]) or text

    def _value(self, name: str) -> str | None:
        if name == "sty":
            return f"{self._value('rsv')}_1".replace("rsv_", "sty_")
        if name == "invite_code":
            self._values |= stage.channel_account()
        if name not in self._values and name not in self._tried:
            self._tried.add(name)
            for step in ARRANGEMENTS["made_by"].get(name, []):
                self._run(step)
        return self._values.get(name)

    def _text(self, text: str) -> str:
        text = re.sub(r"202[7-9]-\d\d-\d\d", lambda found: str(date.fromisoformat(found[0]) + SHIFT), text)
        for example, real in ARRANGEMENTS["replaced"].items():
            text = text.replace(example, real)
        if re.fullmatch(r"[a-z]{3}_\w+", text):
            return self._id(text)
        return re.sub("<([a-z_]+)>", lambda found: self._value(found[1]) or "1", text)

    def _prepare(self, name: str) -> Example:
        step = ARRANGEMENTS["steps"].get(name, {})
        if name == "createWebhookEndpoint":
            stage.delete_webhook_endpoints()
        for earlier in step.get("after", []):
            self._run(earlier)
        operation_id, given = step.get("like", name), step.get("with", {})
        places: dict[str, dict[str, Any]] = {"path": {}, "query": {}, "header": {}}
        for parameter in OPERATIONS[operation_id].get("parameters", []):
            if parameter.get("required"):
                value = given.get(parameter["name"], parameter["schema"].get("example"))
                places[parameter["in"]][parameter["name"]] = map_texts(value, self._text)
        places["query"] |= map_texts(dict(urllib.parse.parse_qsl(step.get("query", ""))), self._text)
        body = example_body(operation_id)
        for pointer, value in given.items():
            if pointer.startswith("/"):
                parent, last = pointer.rsplit("/", 1)
                member(body, parent)[last] = value
        return Example(places["path"], places["query"], map_texts(body, self._text))

    def _run(self, name: str) -> None:
        step = ARRANGEMENTS["steps"].get(name, {})
        if name in LEFT_OUT:
            raise StepFailed(f"the step {name} is not sent here")
        operation, example = OPERATIONS[step.get("like", name)], self._prepare(name)
        path, authorization = operation["path"].format(**example.path), self.authorization(name)
        is_form = "application/x-www-form-urlencoded" in operation.get("requestBody", {}).get("content", {})
        parts = {"params": example.query, "data" if is_form else "json": example.body}
        if operation["method"] == "get":
            stage.settle()
        started = time.time()
        while True:
            response = stage.send(operation["method"], path, authorization, **parts)
            if step.get("until", "") in response.text or time.time() > started + stage.PATIENCE_SECS:
                break
            time.sleep(0.1)
        if not response.ok:
            raise StepFailed(f"the step {name}: {response.status_code} {response.text[:200]}")
        text = stage.mail_text(self._text(ADDRESS), step["mail"], started) if "mail" in step else response.text
        self._keep(name, step.get("keep", {}), response, text)

    def _keep(self, name: str, places: dict[str, str], response: requests.Response, text: str) -> None:
        reply = response.json() if response.text.startswith("{") else {}
        if re.fullmatch(r"[a-z]{3}_\w+", str(reply.get("id"))):
            self._values[reply["id"][:3]] = reply["id"]
        for variable, place in places.items():
            try:
                found = member(reply, place) if place.startswith("/") else re.findall(place, text)[0]
            except LookupError:
                raise StepFailed(f"the step {name}: no {place} in the reply") from None
            self._values[variable] = str(found)
