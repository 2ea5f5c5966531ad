"""Errors that calls raise."""

import builtins
import json
import time
from email.utils import parsedate_to_datetime
from typing import Any

import httpx
from pydantic import TypeAdapter

from auberge.models import FieldProblem

_FIELDS = TypeAdapter(list[FieldProblem])


class AubergeError(Exception):
    """The superclass of all errors of this package."""


class ConnectionError(AubergeError, builtins.ConnectionError):
    """No response: the server could not be reached, or did not respond in time. `__cause__` says why."""


class UnreachableError(AubergeError):
    """A page of a list lacks the items of shards that did not answer. List again later, or use `allow_partial()`."""

    shards: list[str]
    """The shards, such as `reservations/3`."""

    def __init__(self, shards: list[str]) -> None:
        self.shards = shards
        super().__init__(f"the list is incomplete: no answer from {', '.join(shards)}")


class SignatureError(AubergeError):
    """The signature of a webhook request is wrong or too old. Respond with status 400."""


class ProblemError(AubergeError):
    """An error response of the server (RFC 9457)."""

    code: str
    """What went wrong: the last part of the problem type, such as `sold-out`. `ProblemCode` has the known ones."""
    status: int
    """The HTTP status."""
    type: str
    """The problem type, such as `/problems/sold-out`."""
    title: str
    """A short summary of the problem type."""
    detail: str | None
    """An explanation of this occurrence."""
    errors: list[FieldProblem]
    """The invalid fields of the request."""
    request_id: str | None
    """The id of the request, which the operator of the server can look up."""
    retry_after: float | None
    """How long to wait before a repeat, in seconds, if the server said so."""
    problem: dict[str, Any]
    """The whole problem. Some types have further members, such as the `alternatives` of `sold-out`."""

    def __init__(self, response: httpx.Response) -> None:
        self.problem = _members(response)
        self.status = response.status_code
        # The token endpoint has errors of its own form (RFC 6749), and proxies may send anything.
        self.type = str(self.problem.get("type") or self.problem.get("error") or f"http-{self.status}")
        self.code = self.type.rsplit("/", 1)[-1]
        self.title = self.problem.get("title") or response.reason_phrase or f"HTTP status {self.status}"
        self.detail = self.problem.get("detail") or self.problem.get("error_description")
        self.errors = _FIELDS.validate_python(self.problem.get("errors", []))
        self.request_id = response.headers.get("X-Request-Id") or self.problem.get("instance")
        self.retry_after = retry_after(response)
        fields = "".join(f"; {error.pointer}: {error.detail}" for error in self.errors)
        super().__init__(f"{self.detail or self.title}{fields} ({self.status} {self.code})")


def _members(response: httpx.Response) -> dict[str, Any]:
    try:
        body = response.json()
    except (json.JSONDecodeError, UnicodeDecodeError):
        return {}
    return body if isinstance(body, dict) else {}


def retry_after(response: httpx.Response) -> float | None:
    """The seconds of `Retry-After`, which has a number of seconds or a date."""
    value: str = response.headers.get("Retry-After", "")
    if value.isdecimal():
        return float(value)
    try:
        return max(0.0, parsedate_to_datetime(value).timestamp() - time.time())
    except ValueError:
        return None
