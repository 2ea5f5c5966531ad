"""Lists, page by page."""

from collections.abc import AsyncIterator, Iterator
from dataclasses import replace
from typing import Any, Generic, TypeVar

from auberge._call import Call
from auberge._model import Model
from auberge._transport import AsyncTransport, Transport
from auberge.errors import UnreachableError

PageT = TypeVar("PageT", bound=Model)
ItemT = TypeVar("ItemT")


class Pages(Generic[PageT, ItemT]):
    """A list. Nothing is requested until it is read, and pages are requested as they are reached:

    ```python
    for reservation in auberge.reservations.list(status="confirmed"):
        print(reservation.id)
    ```
    """

    def __init__(self, transport: Transport, call: Call, kind: type[PageT], *, partial: bool = False) -> None:
        self._transport = transport
        self._call = call
        self._kind = kind
        self._partial = partial

    def allow_partial(self) -> "Pages[PageT, ItemT]":
        """The same list without the items of shards that do not answer, instead of an `UnreachableError`."""
        return Pages(self._transport, self._call, self._kind, partial=True)

    def __iter__(self) -> Iterator[ItemT]:
        for page in self.pages():
            yield from _items(page)

    def pages(self) -> Iterator[PageT]:
        """The pages, which some lists have further members in, such as `last_event_id` of events."""
        call: Call | None = self._call
        while call:
            page = self._transport.send(call).model(self._kind)
            yield page if self._partial else _complete(page)
            call = _next(call, page)

    def first(self) -> ItemT | None:
        """The first item; `None` if there is none."""
        return next(iter(self), None)


class AsyncPages(Generic[PageT, ItemT]):
    """A list. Nothing is requested until it is read, and pages are requested as they are reached:

    ```python
    async for reservation in auberge.reservations.list(status="confirmed"):
        print(reservation.id)
    ```
    """

    def __init__(self, transport: AsyncTransport, call: Call, kind: type[PageT], *, partial: bool = False) -> None:
        self._transport = transport
        self._call = call
        self._kind = kind
        self._partial = partial

    def allow_partial(self) -> "AsyncPages[PageT, ItemT]":
        """The same list without the items of shards that do not answer, instead of an `UnreachableError`."""
        return AsyncPages(self._transport, self._call, self._kind, partial=True)

    async def __aiter__(self) -> AsyncIterator[ItemT]:
        async for page in self.pages():
            for item in _items(page):
                yield item

    async def pages(self) -> AsyncIterator[PageT]:
        """The pages, which some lists have further members in, such as `last_event_id` of events."""
        call: Call | None = self._call
        while call:
            page = (await self._transport.send(call)).model(self._kind)
            yield page if self._partial else _complete(page)
            call = _next(call, page)

    async def first(self) -> ItemT | None:
        """The first item; `None` if there is none."""
        async for item in self:
            return item
        return None


def _complete(page: PageT) -> PageT:
    if shards := getattr(page, "unreachable", None):
        raise UnreachableError(shards)
    return page


def _items(page: Any) -> Any:
    return page.items


def _next(call: Call, page: Model) -> Call | None:
    cursor: str | None = getattr(page, "next_cursor", None)
    return replace(call, query={**(call.query or {}), "cursor": cursor}) if cursor else None
