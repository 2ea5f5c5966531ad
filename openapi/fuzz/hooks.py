"""Authentication, real ids, the share of operations that succeed, and answers that are right although Schemathesis reports them."""

import atexit
import contextlib
import gc
import re
import urllib.parse
import uuid
import zlib
from typing import Any

import schemathesis
import stage
from scene import ARRANGEMENTS, OPERATIONS, Example, Scene, example_body, map_texts
from schemathesis.core.parameters import ParameterLocation

# By default, the collector keeps walking through the strategies of all operations, which live until the end.
gc.set_threshold(200_000, 20, 100)

shared_scene = Scene()
# By operation.
scenes: dict[str, tuple[Scene, Example | None]] = {}
not_arranged: dict[str, str] = {}
phases_with_success: dict[str, set[str]] = {}


@schemathesis.auth(refresh_interval=stage.TOKEN_SECS)
class ClientCredentials:
    def get(self, _case: Any, _context: Any) -> str:
        return stage.administrator()

    def set(self, case: Any, value: str, _context: Any) -> None:
        case.headers["Authorization"] = value


def scene_of(name: str) -> tuple[Scene, Example | None]:
    """An operation has objects of its own, unless it only reads them, in any state."""
    if name not in scenes:
        is_shared = OPERATIONS[name]["method"] == "get" and name not in ARRANGEMENTS["steps"]
        scene = shared_scene if is_shared else Scene()
        try:
            scenes[name] = scene, scene.arrange(name)
        except stage.StepFailed as failure:
            scenes[name], not_arranged[name] = (scene, None), str(failure)
    return scenes[name]


def name_of(case: Any) -> str:
    return case.operation.definition.raw["operationId"]


@schemathesis.hook
def before_call(_context: Any, case: Any, _options: Any) -> None:
    """Puts real values into a case, and keeps what is invalid in it. Stateful tests take theirs from earlier responses."""
    if case.meta is None or case.meta.phase.name == "stateful":
        return
    scene, example = scene_of(name_of(case))
    sender = ARRANGEMENTS["steps"].get(name_of(case), {}).get("by")
    if sender in ("person", "client") and case.headers.get("Authorization") in stage.issued:
        # A case may have changed the password.
        with contextlib.suppress(stage.StepFailed):
            case.headers["Authorization"] = scene.authorization(name_of(case))
    # The other cases of this phase combine the examples of single members, and are treated like generated ones.
    if example and case.meta.phase.name == "examples" and name_of(case) not in phases_with_success:
        case.path_parameters, case.query = dict(example.path), dict(example.query)
        if example.body is not None:
            case.body = example.body
        for header in ("If-Match", "Idempotency-Key"):
            case.headers.pop(header, None)
        return
    # From the data, so that a case that is repeated is the same. One in eight keeps its unknown ids and its headers.
    lot = zlib.crc32(ascii((case.path_parameters, case.query, case.body)).encode()) % 8
    if lot == 0:
        return
    # The server would stop at a key that an earlier case has used, or at an ETag that is made up, before it looks at the rest.
    if not case.meta.is_negative_at(ParameterLocation.HEADER):
        case.headers.pop("If-Match", None)
        if "Idempotency-Key" in case.headers:
            case.headers["Idempotency-Key"] = str(uuid.uuid4())
    places = (ParameterLocation.PATH, ParameterLocation.QUERY, ParameterLocation.BODY)
    valid_path, valid_query, valid_body = (not case.meta.is_negative_at(place) for place in places)
    for part in ("path_parameters", "query", "body"):
        if (real := map_texts(getattr(case, part), scene.real_id)) != getattr(case, part):
            setattr(case, part, real)
    if example and valid_path:
        case.path_parameters = dict(example.path)
    # Half of the cases also get the other values that cannot be guessed, such as an offer and dates that can be booked.
    if example and lot % 2:
        if valid_query:
            case.query = {**case.query, **example.query}
        if valid_body and isinstance(case.body, dict) and isinstance(example.body, dict):
            documented = example_body(name_of(case))
            case.body = case.body | {name: value for name, value in example.body.items() if value != documented.get(name)}


@schemathesis.hook
def after_call(_context: Any, case: Any, response: Any) -> None:
    name, method = name_of(case), case.method.lower()
    phases = phases_with_success.setdefault(name, set())
    if case.meta and 200 <= response.status_code < 300 and method == OPERATIONS[name]["method"]:
        # The first success in a phase may have used the objects up, as a cancellation does.
        if method != "get" and case.meta.phase.name not in phases:
            scenes.pop(name, None)
        phases.add(case.meta.phase.name)


@atexit.register
def report() -> None:
    failed = sorted(name for name, phases in phases_with_success.items() if not phases)
    if failed:
        print("No success from:")
    for name in failed:
        print(f"  {name}", ARRANGEMENTS["steps"].get(name, {}).get("impossible") or not_arranged.get(name, ""))
    if called := len(phases_with_success):
        succeeded = called - len(failed)
        generated = sum(bool(phases - {"examples"}) for phases in phases_with_success.values())
        print(f"Success (2xx) from {succeeded} of {called} operations ({succeeded / called:.0%});", end=" ")
        print(f"without the documented examples, from {generated} ({generated / called:.0%}).")


def has_null(value: Any) -> bool:
    """Whether a JSON value contains `null`."""
    if isinstance(value, dict):
        return any(has_null(member) for member in value.values())
    if isinstance(value, list):
        return any(has_null(item) for item in value)
    return value is None


def oauth_must_accept(name: str, request: Any) -> bool:
    """Whether OAuth demands a success for a form that violates its schema."""
    if name not in ("createToken", "introspectToken", "revokeToken"):
        return False
    # An empty parameter is an absent one (RFC 6749, 3.2).
    form = dict(urllib.parse.parse_qsl(request.body))
    if name == "createToken":
        # The parameters of the other grants are ignored.
        return form.get("grant_type") == "client_credentials" and bool(re.fullmatch("[a-z_: ]*", form.get("scope", "")))
    # Neither an invalid token nor an invalid hint is an error (RFC 7009, 2.2; RFC 7662, 2.2).
    return "token" in form


def lacks_given_name(body: Any) -> bool:
    """Whether a registration has a person with one name."""
    people = body.get("people") if isinstance(body, dict) else None
    return isinstance(people, list) and any(isinstance(one, dict) and "given_name" not in one for one in people)


@schemathesis.hook
def filter_failure(_context: Any, failure: Any, case: Any, response: Any) -> bool:
    """Drops reports of invalid data that was accepted, where it was not, or is valid.

    Any error counts as a refusal. `null` for an optional member means the same as an absent one. Imports report
    each invalid item in a successful response. A `given_name` is required only because responses share its schema.
    """
    if type(failure).__name__ != "AcceptedNegativeData":
        return True
    if oauth_must_accept(name_of(case), response.request) or lacks_given_name(case.body):
        return False
    return response.status_code < 400 and not has_null(case.body) and not case.operation.path.endswith("/import")
