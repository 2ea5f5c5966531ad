"""Chooses the days of the faults, and causes those that strike in the middle of the evening's work."""

from collections.abc import Callable
from datetime import date
from random import Random
from typing import Literal

from cluster import Cluster
from ledger import Entry
from waiting import Failure

Fault = Literal["kill", "move", "lose the day", "lose the afternoon"]
ROUND_DAYS = 15
SERVICES = ("reservations", "payments", "events")


def plan(seed: int, card_entries: dict[date, list[Entry]]) -> dict[date, Fault]:
    """Each round of days has each fault once. A restore has the most to get wrong on the days on which the most money moves."""
    random, days = Random(seed), sorted(card_entries)
    faults: dict[date, Fault] = {}
    for first in range(0, len(days) - 3, ROUND_DAYS):
        round_ = days[first : first + ROUND_DAYS]
        round_.sort(key=lambda day: sum(not one.step and one.after.status == "confirmed" for one in card_entries[day]))
        faults[round_.pop()] = "lose the afternoon"
        round_.sort(key=lambda day: len({type(entry.step) for entry in card_entries[day]}))
        faults[round_.pop()] = "lose the day"
        kill, move = random.sample(round_, 2)
        faults[kill], faults[move] = "kill", "move"
    return faults


def prepare(fault: Fault | None, cluster: Cluster, random: Random) -> Callable[[], str] | None:
    """Chooses the target beforehand, so that the fault strikes at once when it is called. It returns its description."""
    if fault not in ("kill", "move"):
        return None
    group, leader, holders = _busiest_group(cluster, random)
    spare = [node for node in cluster.nodes if node not in holders]
    target = random.choice(spare or [node for node in holders if node != leader])

    def kill() -> str:
        cluster.kill(leader)
        return f"killed {leader}, the leader of {group}"

    def move() -> str:
        # A cluster without a spare node can only move the leadership.
        how = ["--from", leader] if spare else ["--leader-only"]
        result = cluster.command("cluster", "move", group, "--to", target, *how)
        if result.returncode:
            raise Failure(f"{group} did not move to {target}: {result.stdout}{result.stderr}")
        return f"moved the {'replica' if spare else 'leadership'} of {group} from {leader} to {target}"

    return kill if fault == "kill" else move


def _busiest_group(cluster: Cluster, random: Random) -> tuple[str, str, list[str]]:
    """Of one of the services: the name, the leader and the nodes of the group with the longest log, which is the hotel's."""
    cluster.wait_until_complete()
    service = random.choice(SERVICES)
    groups = [group for group in cluster.status()["groups"] if group["service"] == service]
    group = max(groups, key=lambda group: max(replica["applied"] for replica in group["replicas"]))
    holders = [replica["node"] for replica in group["replicas"]]
    return group["group"], group.get("leader") or holders[0], holders
