"""Requests and responses, without sending them."""

import json
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timezone
from typing import TypeVar
from urllib.parse import quote

import httpx
from pydantic import ValidationError

from auberge._model import Model
from auberge.errors import AubergeError

QueryValue = str | int | float | bool | date | datetime | None
ModelT = TypeVar("ModelT", bound=Model)


@dataclass(frozen=True)
class Call:
    """What an operation sends."""

    method: str
    path: str
    query: Mapping[str, QueryValue] | None = None
    body: Model | Sequence[Model] | None = None
    if_match: str | None = None
    idempotency_key: str | None = None

    @property
    def repeatable(self) -> bool:
        """Whether sending it twice has the same effect as sending it once."""
        return self.method in ("GET", "HEAD", "PUT", "DELETE") or self.idempotency_key is not None

    @property
    def parameters(self) -> dict[str, str]:
        return {name: text_of(value) for name, value in (self.query or {}).items() if value is not None}

    @property
    def content(self) -> bytes | None:
        if self.body is None:
            return None
        if isinstance(self.body, Model):
            return json_of(self.body)
        return b"[" + b",".join(json_of(item) for item in self.body) + b"]"

    @property
    def headers(self) -> dict[str, str]:
        headers = {
            "Content-Type": "application/json" if self.body is not None else None,
            "If-Match": self.if_match,
            "Idempotency-Key": self.idempotency_key,
        }
        return {name: value for name, value in headers.items() if value is not None}


class Response:
    """A successful response."""

    def __init__(self, response: httpx.Response) -> None:
        self._response = response
        self.content = response.content
        self.text = response.text

    def model(self, kind: type[ModelT]) -> ModelT:
        try:
            model = kind.model_validate_json(self.content)
        except ValidationError as error:
            raise AubergeError(
                f"the response has not the form of {kind.__name__}: check that the URL is that of an Auberge server"
            ) from error
        model._etag = self._response.headers.get("ETag")
        return model


def path(template: str, *parameters: str | int | date) -> str:
    """Fills in escaped parameters. An empty one would address another resource, and is refused."""
    if not all(parameter or parameter == 0 for parameter in parameters):
        raise AubergeError(f"an id is empty: {template}")
    return template.format(*(quote(text_of(parameter), safe="") for parameter in parameters))


def new_key() -> str:
    return str(uuid.uuid4())


def json_of(model: Model) -> bytes:
    """Members that were not set are left out: in a change, `None` clears a member."""
    return model.model_dump_json(by_alias=True, exclude_unset=True).encode()


def text_of(value: QueryValue) -> str:
    if isinstance(value, datetime):
        # A time without a time zone is local time.
        return value.astimezone(timezone.utc).isoformat()
    if isinstance(value, date):
        return value.isoformat()
    return value if isinstance(value, str) else json.dumps(value)
