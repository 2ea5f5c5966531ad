"""A client for the books without the SDK, which drops the members that it does not know, and gets no files of the journal."""

from collections.abc import Iterator
from typing import Any

import httpx

from balancer import Balancer
from waiting import STUCK_SECS, Failure


class PlainClient:
    def __init__(self, url: str, balancer: Balancer, client: dict[str, str], hotel_id: str) -> None:
        self._http = httpx.Client(base_url=url, transport=balancer, timeout=STUCK_SECS)
        self._credentials, self._hotel_id = (client["client_id"], client["client_secret"]), hotel_id
        self._headers: dict[str, str] = {}

    def get(self, path: str, query: dict[str, object] | None = None) -> httpx.Response:
        return self._send("GET", path, {name: str(value) for name, value in (query or {}).items()}, None)

    def post(self, path: str, body: object) -> None:
        """Only for requests that do no harm if they are repeated."""
        self._send("POST", path, {}, body)

    def _send(self, method: str, path: str, params: dict[str, str], body: object) -> httpx.Response:
        """A path without a leading slash is below the hotel's."""
        path = path if path.startswith("/") else f"/v1/properties/{self._hotel_id}/{path}"
        response = self._http.request(method, path, params=params, json=body, headers=self._headers)
        if response.status_code == 401:
            token = self._http.post("/oauth/token", data={"grant_type": "client_credentials"}, auth=self._credentials)
            self._headers = {"Authorization": f"Bearer {token.raise_for_status().json()['access_token']}"}
            response = self._http.request(method, path, params=params, json=body, headers=self._headers)
        if not response.is_success:
            raise Failure(f"{method} {path}: {response.status_code} {response.text[:300]}")
        return response

    def items(self, path: str, query: dict[str, object]) -> Iterator[Any]:
        """Of all pages."""
        while True:
            page = self.get(path, query).json()
            yield from page["items"]
            if not page.get("next_cursor"):
                return
            query = query | {"cursor": page["next_cursor"]}
