"""Checks the signatures of events that the server posts to a webhook endpoint."""

import hmac
import time

from pydantic import TypeAdapter

from auberge.errors import AubergeError, SignatureError
from auberge.models import Event

_EVENT: TypeAdapter[Event] = TypeAdapter(Event)


def verify_webhook(body: bytes | str, signature: str | None, secret: str, *, tolerance: float = 300) -> Event:
    """Checks the signature of a webhook request and returns its event: an `UnknownEvent` if its type is newer than this package.

    - `body`: The body as it was received. Parsing it and writing it again can change it.
    - `signature`: The header `Auberge-Signature`. While a secret is replaced, it has a signature of each.
    - `secret`: The `secret` of the webhook endpoint, `whsec_…`.
    - `tolerance`: How old the signature may be, in seconds.

    Raises `SignatureError` if the signature is wrong or too old.
    """
    if not secret:
        raise AubergeError("the secret of the webhook endpoint is missing")
    parts = [part.strip().partition("=") for part in (signature or "").split(",")]
    at = next((value for name, _, value in parts if name == "t"), "")
    signatures = [value for name, _, value in parts if name == "v1" and value.isascii()]
    if not (at.isascii() and at.isdecimal()) or not signatures:
        raise SignatureError("the header Auberge-Signature is missing or malformed")

    content = body.encode() if isinstance(body, str) else body
    expected = hmac.new(secret.encode(), f"{at}.".encode() + content, "sha256").hexdigest()
    # All are compared, each in constant time.
    if not any([hmac.compare_digest(expected, value) for value in signatures]):
        raise SignatureError(
            "the signature is wrong: check that the secret is that of the endpoint, and that the body is unchanged"
        )
    if abs(time.time() - int(at)) > tolerance:
        raise SignatureError(f"the signature is more than {tolerance:g} seconds old")
    return _EVENT.validate_json(content)
