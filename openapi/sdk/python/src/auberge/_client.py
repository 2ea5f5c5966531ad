"""The clients."""

import copy
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import replace
from types import TracebackType
from typing import TypeVar

import httpx

from auberge._async_resources import AsyncResources
from auberge._resources import Resources
from auberge._settings import Settings
from auberge._tokens import ClientCredentials
from auberge._transport import AsyncTransport, Transport
from auberge.errors import AubergeError

VERSION = "0.2.0"
"""The version of this package."""

SourceT = TypeVar("SourceT")
TransportT = TypeVar("TransportT", Transport, AsyncTransport)


class Auberge(Resources):
    """A client of a server. Make one and share it, also between threads: its calls share connections and an access token.

    - `url`: The address of the server, such as `https://booking.example`.
    - `client_id`, `client_secret`: An OAuth client. Access tokens are fetched and renewed.
    - `scopes`: The scopes to ask for; by default all that the OAuth client has.
    - `access_token`: Instead of an OAuth client, a token, or a function that returns one and is called for each request.
    - `timeout`: The time to wait for a connection and for each part of a response, in seconds.
    - `max_tries`: How often a request is tried at most; 1 for no retries.
    - `retry_pause`: The shortest pause before the second try, in seconds. It doubles with each try.
    - `http_client`: A client of your own, for example to use a proxy.
    """

    def __init__(
        self,
        url: str,
        *,
        client_id: str | None = None,
        client_secret: str | None = None,
        scopes: Sequence[str] | None = None,
        access_token: str | Callable[[], str] | None = None,
        timeout: float = 30,
        max_tries: int = 4,
        retry_pause: float = 0.25,
        http_client: httpx.Client | None = None,
    ) -> None:
        settings = _settings(url, timeout, max_tries, retry_pause)
        credentials = _credentials(client_id, client_secret, scopes, access_token)
        self._transport = Transport(http_client or httpx.Client(), settings, credentials)
        super().__init__(self._transport)

    def with_options(
        self,
        *,
        timeout: float | None = None,
        max_tries: int | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Resources:
        """The same client with other settings, and with additional headers such as `Accept-Language`:
        `auberge.with_options(timeout=5).hotels.get(hotel_id)`."""
        return Resources(_changed(self._transport, timeout, max_tries, headers))

    def close(self) -> None:
        """Closes the connections."""
        self._transport.http.close()

    def __enter__(self) -> "Auberge":
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.close()


class AsyncAuberge(AsyncResources):
    """The same as `Auberge` for asyncio. `access_token` can be a coroutine function."""

    def __init__(
        self,
        url: str,
        *,
        client_id: str | None = None,
        client_secret: str | None = None,
        scopes: Sequence[str] | None = None,
        access_token: str | Callable[[], str | Awaitable[str]] | None = None,
        timeout: float = 30,
        max_tries: int = 4,
        retry_pause: float = 0.25,
        http_client: httpx.AsyncClient | None = None,
    ) -> None:
        settings = _settings(url, timeout, max_tries, retry_pause)
        credentials = _credentials(client_id, client_secret, scopes, access_token)
        self._transport = AsyncTransport(http_client or httpx.AsyncClient(), settings, credentials)
        super().__init__(self._transport)

    def with_options(
        self,
        *,
        timeout: float | None = None,
        max_tries: int | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> AsyncResources:
        """The same client with other settings, and with additional headers such as `Accept-Language`:
        `auberge.with_options(timeout=5).hotels.get(hotel_id)`."""
        return AsyncResources(_changed(self._transport, timeout, max_tries, headers))

    async def close(self) -> None:
        """Closes the connections."""
        await self._transport.http.aclose()

    async def __aenter__(self) -> "AsyncAuberge":
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None
    ) -> None:
        await self.close()


def _settings(url: str, timeout: float, max_tries: int, retry_pause: float) -> Settings:
    if not url.startswith(("https://", "http://")):
        raise AubergeError(f"url must begin with https:// or http://, but is {url!r}")
    headers = {"User-Agent": f"auberge-python/{VERSION}"}
    return Settings(url.rstrip("/"), timeout, max_tries, retry_pause, headers)


def _credentials(
    client_id: str | None,
    client_secret: str | None,
    scopes: Sequence[str] | None,
    access_token: str | Callable[[], SourceT] | None,
) -> ClientCredentials | Callable[[], SourceT | str] | None:
    if access_token is not None:
        if client_id or client_secret:
            raise AubergeError("pass either an access_token, or client_id and client_secret")
        return access_token if callable(access_token) else lambda: access_token
    if client_id and client_secret:
        return ClientCredentials(client_id, client_secret, scopes)
    if client_id or client_secret:
        raise AubergeError("client_id and client_secret belong together: one of them is missing")
    return None


def _changed(
    transport: TransportT, timeout: float | None, max_tries: int | None, headers: Mapping[str, str] | None
) -> TransportT:
    """A transport with other settings that shares connections and token."""
    settings = transport.settings
    other = copy.copy(transport)
    other.settings = replace(
        settings,
        timeout=settings.timeout if timeout is None else timeout,
        max_tries=settings.max_tries if max_tries is None else max_tries,
        headers={**settings.headers, **(headers or {})},
    )
    return other
