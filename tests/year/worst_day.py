"""An old disk, a wrong clock and a damaged service. The owner does what docs/operations/backups.md and the server's messages say."""

import re
from datetime import date, timedelta

from cluster import FAKETIME
from installation import Installation
from rows import DAY
from waiting import Failure, wait_for

DAMAGED = "channels/0"
WRONG_BY_DAYS = 10
COMPARED_NIGHTS = 30


def put_back_disk(site: Installation, today: date, goes_on: bool) -> None:
    """The owner then goes on with the older data, or returns to the newer backup. Until then the outside must be left alone."""
    cluster = site.cluster
    charges = _charged(site)
    cluster.put_back_image()
    free = _free_at_beds24(site, today)
    cluster.start()
    message = cluster.wait_for_problem("gone_back", "The newer backup")
    _require_on_today(site, "gone back to older data")
    if _charged(site) != charges or _free_at_beds24(site, today) != free:
        raise Failure("the old disk has charged a card, or changed the rooms at Beds24")
    stop, restore, start, go_on = _commands(message, 4)
    if goes_on:
        # As for a restore: the test clock is behind.
        site.beds24.set_down(True)
        cluster.paste(go_on)
    else:
        cluster.paste(stop)
        cluster.paste(restore)
        cluster.stop()
        cluster.start_by(start)
    cluster.wait_until_solved("gone_back", "held")


def start_with_wrong_clock(site: Installation) -> None:
    """The `Date` of Beds24 ends the doubt in favour of the earlier time, so timers run while the machine's clock is wrong."""
    cluster = site.cluster
    if not FAKETIME.exists():
        return
    before, now = (_charged(site), site.books.get("books").json()["open_day"]), site.now()

    def require_no_change() -> None:
        if site.now() - now > timedelta(hours=1):
            raise Failure(f"the hotel's time has followed a wrong clock, from {now} to {site.now()}")
        if (_charged(site), site.books.get("books").json()["open_day"]) != before:
            raise Failure("a wrong clock has charged a card, or closed a day")

    cluster.stop()
    cluster.start(days_ahead=WRONG_BY_DAYS)
    cluster.wait_for_problem("clock", "days ahead")
    _require_on_today(site, "clock")
    wait_for(
        "all nodes to take the time of Beds24",
        lambda: sum("another server" in one for one in cluster.problems("clock")) == len(cluster.nodes),
    )
    require_no_change()
    cluster.stop()
    cluster.start()
    cluster.wait_until_solved("clock")
    require_no_change()
    print(f"{now.date()}: started with a clock that was {WRONG_BY_DAYS} days ahead, and then with the right one")


def damage_service(site: Installation, today: date) -> None:
    """Every replica is damaged, so only the backup has the group."""
    cluster = site.cluster
    cluster.wait_until_complete()
    cluster.wait_for_backup()
    group = next(group for group in cluster.status()["groups"] if group["group"] == DAMAGED)
    holders = [replica["node"] for replica in group["replicas"]]
    cluster.stop()
    for node in holders:
        # A restore or a snapshot has left `tree.1` in place of `tree`.
        (file,) = (cluster.data / node / "groups" / DAMAGED.replace("/", "-")).glob("tree*/db")
        content = bytearray(file.read_bytes())
        spoilt = slice(64, len(content.rstrip(b"\0")), 97)
        content[spoilt] = bytes(byte ^ 0xFF for byte in content[spoilt])
        file.write_bytes(content)
    cluster.start_without_banner()
    # The guide says to run it on a node that has a replica.
    node = holders[0]
    (restore,) = _commands(cluster.wait_for_problem("damage", f"restore --group {DAMAGED}", node), 1)
    (recover,) = _commands(cluster.paste(restore).partition("Now run")[2].splitlines()[0], 1)
    cluster.paste(recover)
    cluster.wait_until_complete()
    cluster.wait_until_solved("damage")
    # This waits while online sales are paused.
    site.revenue_manager.calendars.get_ari(site.id, from_=today, to=today)
    print(f"{today}: damaged every replica of {DAMAGED}, and restored it by the commands in the messages")


def _commands(message: str, count: int) -> list[str]:
    commands = re.findall(r"`([^`]+)`", message)
    if len(commands) != count:
        raise Failure(f"expected {count} commands in: {message}")
    return commands


def _require_on_today(site: Installation, words: str) -> None:
    def is_shown() -> bool:
        page = site.manager.open(f"/desk/{site.id}").root
        return any(words in section.text for section in page.having("section", "id", "problems"))

    wait_for(f"a problem on Today with the words '{words}'", is_shown)


def _charged(site: Installation) -> dict[str, int]:
    return {id_: charge.amount for id_, charge in site.bank.charges().items()}


def _free_at_beds24(site: Installation, today: date) -> dict[str, list[int]]:
    last = today + COMPARED_NIGHTS * DAY
    return {code: [day["numAvail"] for day in site.beds24.calendar(code, today, last)] for code in site.beds24.rooms}
