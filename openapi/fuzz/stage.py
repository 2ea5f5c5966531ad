"""The server that is fuzzed, and its surroundings: the mails that it writes, people who sign in, and a channel manager."""

import email
import email.policy
import functools
import html
import json
import os
import re
import time
import urllib.parse
from pathlib import Path
from typing import Any

import requests

DATA = Path(os.environ["DATA"])
ADMIN = json.loads((DATA / "admin.json").read_text())
SESSION = requests.Session()
PATIENCE_SECS = 5
TOKEN_SECS = 120
# The password of the examples.
PASSWORD = "correct horse battery"
GUEST_SCOPE = "openid email reservations:read reservations:write payments:read payments:write profile documents"
REDIRECT_URI = "https://app.example/back"
# From RFC 7636, appendix B.
VERIFIER, CHALLENGE = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk", "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"

# All headers that `administrator` has returned.
issued: set[str] = set()
_stuck_rows = 0


class StepFailed(Exception):
    """An object could not be made."""


def send(method: str, path: str, authorization: str | None, **parts: Any) -> requests.Response:
    return SESSION.request(method, ADMIN["url"] + path, headers={"Authorization": authorization}, allow_redirects=False, **parts)


def period() -> float:
    """Changes well before an access token expires."""
    return time.monotonic() // TOKEN_SECS


@functools.cache
def _token(_period: float) -> str:
    credentials = (ADMIN["client_id"], ADMIN["client_secret"])
    return send("post", "/oauth/token", None, data={"grant_type": "client_credentials"}, auth=credentials).json()["access_token"]


def administrator() -> str:
    """The `Authorization` header of the administrator's OAuth client."""
    issued.add(header := f"Bearer {_token(period())}")
    return header


@functools.cache
def person(address: str, _period: float) -> str:
    """The `Authorization` header of a user who has signed in to a new app."""
    app = {"name": "An app", "scope": GUEST_SCOPE, "kind": "public", "redirect_uris": [REDIRECT_URI], "hotel_ids": ["*"]}
    made = send("post", "/v1/clients", administrator(), json=app | {"grant_types": ["authorization_code", "refresh_token"]})
    common = {"client_id": made.json().get("client_id"), "redirect_uri": REDIRECT_URI}
    query = {"response_type": "code", "scope": GUEST_SCOPE, "code_challenge": CHALLENGE, "code_challenge_method": "S256"}
    SESSION.cookies.clear()
    page = send("get", "/oauth/authorize", None, params=common | query).text
    form = {name: html.unescape(value) for name, value in re.findall(r'name="(csrf|request)" value="([^"]+)"', page)}
    decided = send("post", "/oauth/authorize", None, data=form | {"decision": "allow", "email": address, "password": PASSWORD})
    SESSION.cookies.clear()
    code = urllib.parse.parse_qs(urllib.parse.urlsplit(decided.headers.get("Location", "")).query).get("code")
    if not code:
        raise StepFailed(f"signing in: {decided.status_code}")
    grant = {"grant_type": "authorization_code", "code": code, "code_verifier": VERIFIER}
    return f"Bearer {send('post', '/oauth/token', None, data=common | grant).json()['access_token']}"


def mail_text(address: str, subject: str, since: float) -> str:
    """Waits for a mail whose subject has this part."""
    deadline = time.monotonic() + PATIENCE_SECS
    while time.monotonic() < deadline:
        # The times of files are coarse.
        for path in (path for path in (DATA / "outbox").glob("*.eml") if path.stat().st_mtime > since - 1):
            mail = email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
            if address in mail.get("To", "") and subject in mail.get("Subject", ""):
                return mail.get_body(["plain"]).get_content()
        time.sleep(0.05)
    raise StepFailed(f"no mail about `{subject}`")


def channel_account() -> dict[str, str]:
    """A new property at the stand-in for Beds24, as the variables of arrangements.toml."""

    def control(name: str, body: object) -> Any:
        return SESSION.post(f"{os.environ['BEDS24']}/control/{name}", json=body).json()

    control("settings", {"creditLimit": 100_000})
    rooms = [{"name": "Double", "qty": 10, "maxPeople": 2}]
    listing = control("property", {"name": "Inn by the Lake", "currency": "EUR", "roomTypes": rooms})
    code = control("invite", {})["code"]
    return {"invite_code": str(code), "listing": str(listing["id"]), "listed_room": str(listing["roomTypes"][0]["id"])}


def delete_webhook_endpoints() -> None:
    """Makes room for new ones: a client can have only a few."""
    for endpoint in send("get", "/v1/webhook-endpoints", administrator()).json()["items"]:
        send("delete", f"/v1/webhook-endpoints/{endpoint['id']}", administrator())


def settle() -> None:
    """Waits until the services have told each other what has happened.

    Some rows stay in the outboxes, such as the fetch of a generated address. They are waited for only once.
    """
    global _stuck_rows
    for _ in range(10):
        groups = send("get", "/v1/cluster/groups", administrator()).json().get("items", [])
        rows = sum(group.get("outbox", 0) for group in groups)
        if rows <= _stuck_rows:
            break
        time.sleep(0.05)
    _stuck_rows = rows
