"""Waits for conditions, never for fixed times."""

import time
from collections.abc import Callable, Iterator

# A limit that only a stuck server reaches, however busy the machine is.
STUCK_SECS = 300.0


class Failure(Exception):
    """The play cannot go on."""


def attempts(seconds: float) -> Iterator[None]:
    """Yields at once, and then after growing pauses until the time is over."""
    deadline, pause = time.monotonic() + seconds, 0.02
    yield
    while time.monotonic() < deadline:
        time.sleep(pause)
        pause = min(pause * 2, 1.0)
        yield


def wait_for(what: str, condition: Callable[[], object], seconds: float = STUCK_SECS) -> None:
    if not any(condition() for _ in attempts(seconds)):
        raise Failure(f"waited {seconds:.0f} s for {what}")
