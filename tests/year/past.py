"""Gives a running server a hotel with a past: a few days of the play, without the comparisons. See tests/released."""

import argparse
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path

import httpx

import stories
from beds24 import Beds24
from cluster import Cluster
from hotel import MORNING
from installation import Installation
from play import Play, Script
from rows import DAY
from selection import select
from waiting import STUCK_SECS, wait_for

STRETCH = argparse.Namespace(seed=1, first_arrival=date(2016, 1, 1), days=6, arrivals=6, past=5, every=1, bookings=None)
REQUESTS = 4
NEVER = sys.maxsize
"""As the number of nights until the next comparison."""


class Running(Cluster):
    """A server or a cluster that the caller has started, and stops."""

    def __init__(self, options: argparse.Namespace) -> None:
        super().__init__(options.binary, options.admin.parent, len(options.url), options.beds24)
        self.url, self.ports = options.url[0], [httpx.URL(url).port or 80 for url in options.url]
        self.admin, self.outbox = options.admin, options.outbox
        self._bank: dict[str, str] = {"base_url": options.bank, "secret_key": options.bank_key}

    def start(self, days_ahead: int = 0) -> str:
        """Without a banner, no manager is set up. Only the pages need one."""
        return ""

    def setting(self, name: str) -> str:
        return self._bank[name]


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser("tests/year/run past", description=__doc__)
    add = parser.add_argument
    add("--binary", type=Path, required=True, metavar="PATH", help="the program, for the operator's commands")
    add("--url", action="append", required=True, help="once for each node, the public one first")
    add("--admin", type=Path, required=True, metavar="FILE", help="the administrator's file")
    add("--outbox", type=Path, required=True, metavar="DIR", help="the folder of the server's mails")
    add("--bank", required=True, metavar="URL", help="the server's sandbox bank")
    add("--bank-key", required=True, metavar="KEY", help="its secret key")
    add("--beds24", required=True, metavar="URL", help="the server's stand-in for Beds24")
    return parser.parse_args()


def main(options: argparse.Namespace) -> None:
    selection = select(STRETCH)
    written = stories.write(selection.rows, STRETCH.seed, selection.days[0])
    # The desk's form would need a manager.
    script = Script([replace(one, booking=replace(one.booking, has_own_bill=False)) for one in written], selection)
    account = Beds24(options.beds24, script.rooms, script.through_beds24)
    with ThreadPoolExecutor(REQUESTS) as pool:
        site = Installation(Running(options), account, pool, script.rooms)
        play = Play(script, site, STRETCH.seed, STUCK_SECS)
        for day in selection.days:
            if refusals := play.day(day, None, NEVER):
                sys.exit(f"{day}: {refusals}")
        tomorrow = selection.days[-1] + DAY
        site.advance(datetime.combine(tomorrow, MORNING))
        wait_for("the last day to close", lambda: play.auditor.books.read_closed_days(site) == tomorrow)
    print(f"{play.counts.total()} steps: {dict(play.counts)}", file=sys.stderr)
    print(site.id)


if __name__ == "__main__":
    main(parse())
