import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from server import Server, as_json

from auberge import Auberge, AubergeError, ProblemError

EMPTY = as_json(200, {"items": [], "next_cursor": None})


def test_concurrent_calls_share_one_token_request(server: Server) -> None:
    scopes = ["profile", "payments:read"]
    auberge = Auberge(server.url, client_id="cli_1", client_secret="sec_1", scopes=scopes)
    server.next(*[EMPTY] * 8)
    with ThreadPoolExecutor(8) as threads:
        list(threads.map(lambda _: list(auberge.sessions.list()), range(8)))
    assert len(server.requests) == 8
    assert [request.body for request in server.token_requests] == [
        "grant_type=client_credentials&scope=profile+payments%3Aread"
    ]


def test_a_token_is_renewed_30_seconds_before_it_expires(
    server: Server, auberge: Auberge, monkeypatch: pytest.MonkeyPatch
) -> None:
    began = time.monotonic()
    for later, requests in [(0, 1), (569, 1), (571, 2)]:
        monkeypatch.setattr(time, "monotonic", lambda later=later: began + later)
        server.next(EMPTY)
        list(auberge.sessions.list())
        assert len(server.token_requests) == requests


def test_a_token_that_the_server_refuses_is_renewed_once(server: Server, auberge: Auberge) -> None:
    server.next(EMPTY, EMPTY)
    list(auberge.sessions.list())
    server.token = "revoked"
    list(auberge.sessions.list())
    assert len(server.token_requests) == 2

    server.next(as_json(401, {}), as_json(401, {}), EMPTY)
    with pytest.raises(ProblemError) as raised:
        list(auberge.sessions.list())
    assert raised.value.status == 401
    assert len(server.token_requests) == 3


def test_a_wrong_secret_is_a_problem_with_the_code_of_oauth(server: Server) -> None:
    auberge = Auberge(server.url, client_id="cli_1", client_secret="wrong")
    with pytest.raises(ProblemError, match="The client's secret is wrong") as raised:
        list(auberge.sessions.list())
    assert raised.value.code == "invalid_client"


def test_a_function_gives_the_token_of_each_request(server: Server) -> None:
    tokens = iter(["own-1", "own-2"])
    auberge = Auberge(server.url, access_token=lambda: next(tokens))
    with pytest.raises(ProblemError):
        list(auberge.sessions.list())
    assert [request.headers["authorization"] for request in server.requests] == ["Bearer own-1", "Bearer own-2"]
    assert not server.token_requests


def test_settings_that_cannot_work_are_refused() -> None:
    url = "https://booking.example"
    with pytest.raises(AubergeError, match="must begin with"):
        Auberge("booking.example")
    with pytest.raises(AubergeError, match="one of them is missing"):
        Auberge(url, client_id="cli_1")
    with pytest.raises(AubergeError, match="pass either"):
        Auberge(url, client_id="cli_1", client_secret="sec_1", access_token="x")
