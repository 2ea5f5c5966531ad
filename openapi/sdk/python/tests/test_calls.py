import asyncio
from datetime import date, datetime, timedelta, timezone

import pytest
from server import Reply, Server, as_json, problem

from auberge import AsyncAuberge, Auberge, AubergeError, ProblemCode, ProblemError, UnreachableError
from auberge.models import Guest, ReservationCreate, WebhookEndpointUpdate

ENDPOINT = {
    "id": "whe_1",
    "url": "https://partner.example/hooks",
    "email": "ops@partner.example",
    "event_types": [],
    "status": "enabled",
    "created_at": "2027-01-01T00:00:00Z",
    "updated_at": "2027-01-01T00:00:00Z",
    "a_new_member": True,
}


def page(ids: list[int], cursor: str | None) -> Reply:
    items = [{**ENDPOINT, "id": f"whe_{number}"} for number in ids]
    return as_json(200, {"items": items, "next_cursor": cursor})


def test_a_list_is_read_page_by_page_as_far_as_it_is_used(server: Server, auberge: Auberge) -> None:
    server.next(page([1, 2], "a b"), page([], "c"), page([3], None))
    endpoints = auberge.webhook_endpoints.list(limit=2)
    assert not server.requests
    assert [endpoint.id for endpoint in endpoints] == ["whe_1", "whe_2", "whe_3"]
    urls = [f"/v1/webhook-endpoints?limit=2{cursor}" for cursor in ["", "&cursor=a+b", "&cursor=c"]]
    assert [request.url.replace("%20", "+") for request in server.requests] == urls

    server.next(page([1, 2], "more"))
    first = endpoints.first()
    assert first and first.id == "whe_1"
    assert len(server.requests) == 4


def test_an_incomplete_list_is_an_error_unless_it_is_allowed(server: Server, auberge: Auberge) -> None:
    incomplete = as_json(200, {"items": [ENDPOINT], "next_cursor": None, "unreachable": ["events/1"]})
    server.next(incomplete, incomplete)
    with pytest.raises(UnreachableError) as raised:
        auberge.webhook_endpoints.list().first()
    assert raised.value.shards == ["events/1"]
    assert [endpoint.id for endpoint in auberge.webhook_endpoints.list().allow_partial()] == ["whe_1"]


def test_operations_of_the_cluster_have_numbers_in_paths_and_keys(server: Server, auberge: Auberge) -> None:
    with pytest.raises(ProblemError):
        auberge.groups.get("reservations", 0)
    with pytest.raises(ProblemError):
        auberge.nodes.drain("n1", dry_run=True)
    urls = ["/v1/cluster/groups/reservations/0", "/v1/cluster/nodes/n1/drain?dry_run=true"]
    assert [request.url for request in server.requests] == urls
    assert "idempotency-key" in server.requests[1].headers


def test_values_and_members_of_newer_servers_are_accepted(server: Server, auberge: Auberge) -> None:
    server.next(as_json(200, {**ENDPOINT, "status": "resting"}))
    assert auberge.webhook_endpoints.get("whe_1").status == "resting"


def test_parameters_have_the_forms_of_the_api(server: Server, auberge: Auberge) -> None:
    server.next(as_json(200, {"items": [], "next_cursor": None}), as_json(200, {"items": [], "next_cursor": None}))
    at = datetime(2027, 1, 1, 12, tzinfo=timezone(timedelta(hours=2)))
    list(auberge.reservations.list(check_in_from=date(2027, 6, 1), updated_since=at))
    list(auberge.findings.list(open=True))
    assert server.requests[0].url == (
        "/v1/reservations?check_in_from=2027-06-01&updated_since=2027-01-01T10%3A00%3A00%2B00%3A00"
    )
    assert server.requests[1].url == "/v1/findings?open=true"


def test_a_problem_has_its_code_fields_and_request_id(server: Server, auberge: Auberge) -> None:
    errors = [{"pointer": "/guest/email", "code": "invalid", "detail": "not a valid email address"}]
    server.next(problem(400, "invalid-request", detail="Check the guest.", errors=errors, limit=3))
    with pytest.raises(ProblemError) as raised:
        auberge.reservations.create(ReservationCreate(offer="x", guest=Guest(name="Ann", email="ann")))
    error = raised.value
    assert error.code == ProblemCode.INVALID_REQUEST
    assert (error.status, error.request_id, error.problem["limit"]) == (400, "req-1", 3)
    assert error.errors[0].pointer == "/guest/email"
    assert str(error) == "Check the guest.; /guest/email: not a valid email address (400 invalid-request)"


def test_an_error_that_is_no_problem_has_its_status(server: Server, auberge: Auberge) -> None:
    server.next(Reply(413, b"<h1>Too large</h1>", {"Content-Type": "text/html"}))
    with pytest.raises(ProblemError) as raised:
        auberge.hotels.get("htl_1")
    assert (raised.value.code, raised.value.status) == ("http-413", 413)


def test_a_successful_response_of_another_server_is_an_error(server: Server, auberge: Auberge) -> None:
    server.next(Reply(200, b"<h1>Welcome</h1>", {"Content-Type": "text/html"}))
    with pytest.raises(AubergeError, match="check that the URL is that of an Auberge server"):
        auberge.hotels.get("htl_1")


def test_a_pdf_is_returned_as_bytes(server: Server, auberge: Auberge) -> None:
    server.next(Reply(200, b"%PDF\xff", {"Content-Type": "application/pdf"}))
    assert auberge.payments.get_receipt("pay_1") == b"%PDF\xff"


def test_a_change_has_what_was_set_and_the_version_that_it_is_based_on(server: Server, auberge: Auberge) -> None:
    server.next(as_json(200, ENDPOINT, {"ETag": '"7"'}), as_json(200, ENDPOINT))
    endpoint = auberge.webhook_endpoints.get("whe_1")
    assert endpoint.etag == '"7"'
    change = WebhookEndpointUpdate(description=None, status="disabled")
    auberge.webhook_endpoints.update("whe_1", change, if_match=endpoint.etag)
    assert server.requests[1].headers["if-match"] == '"7"'
    assert server.requests[1].body == '{"description":null,"status":"disabled"}'


def test_ids_are_escaped_and_an_empty_one_is_refused(server: Server, auberge: Auberge) -> None:
    with pytest.raises(ProblemError, match="not-found"):
        auberge.hotels.get("../a b")
    assert server.requests[0].url == "/v1/hotels/..%2Fa%20b"
    with pytest.raises(AubergeError, match="an id is empty"):
        auberge.hotels.get("")


def test_the_client_for_asyncio_does_the_same(server: Server) -> None:
    async def run() -> None:
        async with AsyncAuberge(server.url, client_id="cli_1", client_secret="sec_1", retry_pause=0.001) as auberge:
            server.next(problem(503, "unavailable"), *[as_json(200, ENDPOINT, {"ETag": '"7"'})] * 3)
            endpoints = await asyncio.gather(*[auberge.webhook_endpoints.get("whe_1") for _ in range(3)])
            assert [endpoint.etag for endpoint in endpoints] == ['"7"'] * 3
            assert len(server.token_requests) == 1

            server.token = "revoked"
            server.next(page([1], "more"), page([2], None))
            assert [endpoint.id async for endpoint in auberge.webhook_endpoints.list()] == ["whe_1", "whe_2"]
            assert len(server.token_requests) == 2

            server.next(*[as_json(200, {"items": [], "next_cursor": None, "unreachable": ["events/1"]})] * 2)
            with pytest.raises(UnreachableError):
                await auberge.webhook_endpoints.list().first()
            assert await auberge.webhook_endpoints.list().allow_partial().first() is None

    asyncio.run(run())
