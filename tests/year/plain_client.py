"""A client without the SDK, which drops the members that it does not know, hides the status, and gets no files of the journal."""

import uuid
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import httpx

from balancer import Balancer
from waiting import STUCK_SECS, Failure, attempts


class PlainClient:
    def __init__(self, url: str, balancer: Balancer, client: dict[str, str], hotel_id: str) -> None:
        self._http = httpx.Client(base_url=url, transport=balancer, timeout=STUCK_SECS)
        self._credentials, self._hotel_id = (client["client_id"], client["client_secret"]), hotel_id
        self._headers: dict[str, str] = {}

    def get(self, path: str, query: dict[str, object] | None = None) -> httpx.Response:
        return _checked(self._request("GET", path, {name: str(value) for name, value in (query or {}).items()}, None))

    def post(self, path: str, body: object) -> None:
        self.insist("POST", path, body, key=str(uuid.uuid4()))

    def insist(self, method: str, path: str, body: object = None, key: str | None = None) -> httpx.Response:
        """Repeats a request while the server is unavailable."""
        for _ in attempts(STUCK_SECS):
            with suppress(httpx.TransportError):
                response = self._request(method, path, None, body, key)
                if response.status_code not in (429, 503, 504):
                    return _checked(response)
        raise Failure(f"{method} {path}: the server stays unavailable")

    def find(self, path: str) -> Any:
        """`None` if it does not exist yet, or the server is unavailable."""
        with suppress(httpx.TransportError):
            response = self._request("GET", path, None, None)
            if response.status_code not in (202, 404, 429, 503, 504):
                return _checked(response).json()
        return None

    def _request(
        self, method: str, path: str, params: dict[str, str] | None, body: object, key: str | None = None
    ) -> httpx.Response:
        """A path without a leading slash is below the hotel's."""
        path = path if path.startswith("/") else f"/v1/hotels/{self._hotel_id}/{path}"
        once = {"Idempotency-Key": key} if key else {}
        response = self._http.request(method, path, params=params, json=body, headers=self._headers | once)
        if response.status_code == 401:
            token = self._http.post("/oauth/token", data={"grant_type": "client_credentials"}, auth=self._credentials)
            if not token.is_success:
                return token
            self._headers = {"Authorization": f"Bearer {token.json()['access_token']}"}
            response = self._http.request(method, path, params=params, json=body, headers=self._headers | once)
        return response

    def items(self, path: str, query: dict[str, object]) -> Iterator[Any]:
        """Of all pages."""
        while True:
            page = self.get(path, query).json()
            yield from page["items"]
            if not page.get("next_cursor"):
                return
            query = query | {"cursor": page["next_cursor"]}


def _checked(response: httpx.Response) -> httpx.Response:
    if not response.is_success:
        raise Failure(f"{response.request.method} {response.url.path}: {response.status_code} {response.text[:300]}")
    return response
