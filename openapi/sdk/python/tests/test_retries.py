import json
import time
from email.utils import formatdate

import pytest
from server import Server, as_json, drop, problem

from auberge import Auberge, ConnectionError, ProblemError
from auberge.models import Guest, ReservationCreate, ReservationUpdate

BUSY = problem(503, "unavailable")
EMPTY = as_json(200, {"items": [], "next_cursor": None})
ENDPOINT = as_json(202, {"id": "evt_1", "type": "webhook_endpoint.test", "created_at": "2027-01-01T00:00:00Z"})


def keys(server: Server) -> list[str | None]:
    return [request.headers.get("idempotency-key") for request in server.requests]


def test_dropped_connections_and_temporary_errors_are_retried_with_the_same_key(
    server: Server, auberge: Auberge
) -> None:
    server.next(drop, BUSY, problem(502, "unavailable"), problem(409, "sold-out"))
    body = ReservationCreate(offer="v4.local.x", guest=Guest(name="Ann", email="ann@example.org"))
    with pytest.raises(ProblemError, match="sold-out"):
        auberge.reservations.create(body)
    assert len(server.requests) == 4
    assert len(set(keys(server))) == 1 and len(keys(server)[0] or "") == 36
    assert json.loads(server.requests[3].body) == {
        "offer": "v4.local.x",
        "guest": {"name": "Ann", "email": "ann@example.org"},
    }


def test_calls_have_different_keys_and_a_key_of_the_caller_is_used(server: Server, auberge: Auberge) -> None:
    body = ReservationCreate(offer="v4.local.x", guest=Guest(name="Ann", email="ann@example.org"))
    for key in [None, None, "order-7"]:
        with pytest.raises(ProblemError):
            auberge.reservations.create(body, idempotency_key=key)
    first, second, third = keys(server)
    assert first != second
    assert third == "order-7"


def test_there_are_four_tries_at_most(server: Server, auberge: Auberge) -> None:
    server.next(BUSY, BUSY, BUSY, BUSY, EMPTY)
    with pytest.raises(ProblemError):
        auberge.hotels.get("htl_1")
    assert len(server.requests) == 4


@pytest.mark.parametrize("as_date", [False, True])
def test_retry_after_is_the_pause(server: Server, auberge: Auberge, as_date: bool) -> None:
    # Dates have whole seconds.
    value = formatdate(time.time() + 2, usegmt=True) if as_date else "1"
    server.next(problem(429, "rate-limited", {"Retry-After": value}), EMPTY)
    began = time.monotonic()
    list(auberge.sessions.list())
    assert time.monotonic() - began >= 0.9


def test_a_long_retry_after_is_left_to_the_caller(server: Server, auberge: Auberge) -> None:
    server.next(problem(429, "rate-limited", {"Retry-After": "3600"}))
    with pytest.raises(ProblemError) as raised:
        auberge.hotels.get("htl_1")
    assert raised.value.retry_after == 3600
    assert len(server.requests) == 1


def test_what_is_not_safe_to_repeat_is_tried_once(server: Server, auberge: Auberge) -> None:
    server.next(drop, BUSY, EMPTY)
    with pytest.raises(ConnectionError, match="no connection, after 1 try"):
        auberge.reservations.update("rsv_1", ReservationUpdate(requests=None))
    with pytest.raises(ProblemError):
        # The reply is a secret, so the server refuses a key.
        auberge.clients.rotate_secret("cli_1")
    assert len(server.requests) == 2
    assert keys(server) == [None, None]


def test_a_server_that_does_not_respond_in_time_is_a_connection_error(server: Server, auberge: Auberge) -> None:
    def hang() -> None:
        time.sleep(30)

    list_sessions = auberge.with_options(timeout=0.1, max_tries=2).sessions.list()
    server.next(EMPTY, hang, hang)
    list(auberge.sessions.list())
    with pytest.raises(ConnectionError, match="no response in time, after 2 tries"):
        list(list_sessions)
