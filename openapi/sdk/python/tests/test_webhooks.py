import hmac
import json
import time

import pytest
from server import Server, as_json

from auberge import Auberge, SignatureError, verify_webhook
from auberge.models import UnknownEvent, UserCreatedEvent

KNOWN = {
    "id": "evt_1",
    "type": "user.created",
    "created_at": "2027-01-01T00:00:00Z",
    "test": False,
    "data": {"object": {"object": "user", "id": "usr_ż", "test": False}},
}
UNKNOWN = {**KNOWN, "type": "spa.booked", "data": {"object": ["a"]}}
BODY = json.dumps(KNOWN, ensure_ascii=False)
NOW = int(time.time())


def sign(at: int, *secrets: str, body: str = BODY) -> str:
    signatures = [hmac.new(secret.encode(), f"{at}.{body}".encode(), "sha256").hexdigest() for secret in secrets]
    return ",".join([f"t={at}", *(f"v1={signature}" for signature in signatures)])


def test_an_event_with_a_valid_signature_is_returned() -> None:
    event = verify_webhook(BODY.encode(), sign(NOW, "whsec_a"), "whsec_a")
    assert event.type == "user.created"
    assert event.data.object.id == "usr_ż"
    assert verify_webhook(BODY, sign(NOW, "whsec_a"), "whsec_a") == event


def test_events_have_their_types_and_unknown_ones_are_kept(server: Server, auberge: Auberge) -> None:
    server.next(as_json(200, {"items": [KNOWN, UNKNOWN], "last_event_id": "evt_1", "next_cursor": None}))
    known, unknown = auberge.events.list()
    assert isinstance(known, UserCreatedEvent)
    assert isinstance(unknown, UnknownEvent)
    assert (unknown.type, unknown.data.object) == ("spa.booked", ["a"])
    body = json.dumps(UNKNOWN)
    assert verify_webhook(body, sign(NOW, "whsec_a", body=body), "whsec_a") == unknown


@pytest.mark.parametrize("secret", ["whsec_new", "whsec_old"])
def test_while_a_secret_is_replaced_both_are_valid(secret: str) -> None:
    verify_webhook(BODY, sign(NOW, "whsec_new", "whsec_old"), secret)


@pytest.mark.parametrize(
    ("body", "signature", "secret"),
    [
        (BODY, sign(NOW, "whsec_a"), "whsec_b"),
        (BODY + " ", sign(NOW, "whsec_a"), "whsec_a"),
        (BODY, sign(NOW, "whsec_a").replace(f"t={NOW}", f"t={NOW + 1}"), "whsec_a"),
        (BODY, sign(NOW - 301, "whsec_a"), "whsec_a"),
        (BODY, sign(NOW + 600, "whsec_a"), "whsec_a"),
        (BODY, f"t={NOW},v1=", "whsec_a"),
        (BODY, f"t={NOW},v1=ż", "whsec_a"),
        (BODY, "", "whsec_a"),
        (BODY, None, "whsec_a"),
    ],
)
def test_other_signatures_are_refused(body: str, signature: str | None, secret: str) -> None:
    with pytest.raises(SignatureError):
        verify_webhook(body, signature, secret)
    verify_webhook(BODY, sign(NOW - 301, "whsec_a"), "whsec_a", tolerance=900)
