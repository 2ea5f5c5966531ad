"""`auberge serve --nodes N`, or for one node a plain `auberge serve`, in a folder of its own, and the operator's commands."""

import contextlib
import json
import os
import platform
import random
import re
import shlex
import shutil
import signal
import socket
import subprocess
from collections import Counter
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import httpx

from waiting import STUCK_SECS, Failure, attempts, wait_for

FAKETIME = Path(f"/usr/lib/{platform.machine()}-linux-gnu/faketime/libfaketimeMT.so.1")
SHIP_SECS = 20
"""The server's default."""
OUTSIDE = ("bank", "outbox")
"""These are in the data directory, but stand for the bank and the guests' mailboxes."""


class Cluster:
    def __init__(self, binary: Path, folder: Path, nodes: int, beds24_url: str, ship_secs: int = SHIP_SECS) -> None:
        self.ship_secs = ship_secs
        self.binary, self.folder, self.data = binary, folder, folder / "data"
        self.nodes = [f"n{number + 1}" for number in range(nodes)]
        *self.ports, self._bank_port = _free_ports(nodes + 1)
        self._settings = self.data / "nodes.toml" if nodes > 1 else folder / "bank.log"
        self.url = f"http://127.0.0.1:{self.ports[0]}"
        self.admin, self.outbox = self.data / "admin.json", self.data / "outbox"
        self.killed: str | None = None
        self._environment = os.environ | {
            "AUBERGE_BACKUPS__TARGET": str(folder / "backups"),
            "AUBERGE_BACKUPS__SHIP_EVERY": f"{ship_secs}s",
            "AUBERGE_CHANNELS__BEDS24_URL": beds24_url,
            # A debug build on a slow machine needs longer than the default for an import.
            "AUBERGE_LIMITS__REQUEST_TIMEOUT": f"{STUCK_SECS:.0f}s",
            # All guests share a few test cards, and the bookings with one card count as those of one guest.
            "AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOMS_MAX": "1000",
            "AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOM_NIGHTS_MAX": "10000",
        }
        self._processes: list[subprocess.Popen[bytes]] = []
        self._ahead = timedelta()

    def start(self, days_ahead: int = 0) -> str:
        """Returns the banner. With `days_ahead`, the machine's clock is wrong."""
        if len(self.nodes) > 1:
            wrong = _shifted(timedelta(days=days_ahead)) if days_ahead else None
            return self._started("to restart:", self._spawn(*self._serve(), variables=wrong))
        # A single server does not tell the keys of its bank. This command does, and leaves them in the bank's store.
        self.data.mkdir(mode=0o700)
        address = f"127.0.0.1:{self._bank_port}"
        self._started("webhook_secret", self._spawn("bank", "--data", self.data, "--address", address))
        self.stop()
        return self._started("Auberge is ready", self._spawn(*self._serve()))

    def lose_witnesses(self) -> None:
        """From now on, backups stay on the server's disk, and Beds24 does not answer."""
        del self._environment["AUBERGE_BACKUPS__TARGET"]
        self._environment["AUBERGE_CHANNELS__BEDS24_URL"] = f"http://127.0.0.1:{_free_ports(1)[0]}"
        self.stop()
        self.start()

    def start_later(self, after: timedelta, on_image: bool) -> None:
        """The machine is off for so long, and the owner then confirms its clock."""
        if on_image:
            self.put_back_image()
        else:
            self._crash()
        self._ahead += after
        self._environment |= _shifted(self._ahead)
        self.start()
        self.command("cluster", "confirm-clock")
        self.wait_until_solved("clock")

    def start_by(self, command: str) -> None:
        """One that a message gives."""
        program, *arguments = shlex.split(command)
        if Path(shutil.which(program) or program).resolve() != self.binary:
            raise Failure(f"this does not start the server: {command}")
        self._started("to restart:", self._spawn(*arguments))

    def start_without_banner(self) -> None:
        """The banner would wait a minute for a group that is damaged."""
        self._spawn(*self._serve())
        self.wait_until_ready()

    def wait_until_ready(self) -> None:
        def is_ready(port: int) -> bool:
            with contextlib.suppress(httpx.TransportError):
                return httpx.get(f"http://127.0.0.1:{port}/readyz", verify=False).is_success
            return False

        wait_for("all nodes to be ready", lambda: all(map(is_ready, self.ports)))

    def _serve(self) -> list[object]:
        nodes = ["--nodes", len(self.nodes)] if len(self.nodes) > 1 else []
        return ["serve", "--no-demo", "--data", self.data, "--http", self.url.removeprefix("http://"), *nodes]

    def _started(self, ready: str, log: Path) -> str:
        process = self._processes[-1]
        wait_for(f"{log.stem} to start", lambda: ready in log.read_text() or process.poll() is not None)
        if process.poll() is not None:
            raise Failure(f"{log.stem} does not start: {log.read_text()}")
        return log.read_text()

    def stop(self) -> None:
        for process in self._processes:
            process.terminate()
        for process in self._processes:
            process.wait()
        self._processes.clear()

    def setting(self, name: str) -> str:
        """One of the settings with which the nodes reach the bank."""
        return str(re.findall(rf'^{name} = "(.*)"$', self._settings.read_text(), re.MULTILINE)[0])

    def command(self, *arguments: object, at: str | None = None) -> subprocess.CompletedProcess[str]:
        """Runs an operator's command against a node that is up."""
        port = self.ports[self.nodes.index(at or next(node for node in self.nodes if node != self.killed))]
        return self._run(*arguments, "--admin", self.admin, "--url", f"http://127.0.0.1:{port}")

    def paste(self, command: str) -> str:
        """Runs a command from a message, in a shell without the server's variables. Returns its output."""
        result = subprocess.run(["sh", "-c", command], cwd="/", capture_output=True, text=True, check=False)
        if result.returncode:
            raise Failure(f"`{command}` fails: {result.stdout}{result.stderr}")
        return result.stdout

    def json(self, *arguments: object, at: str | None = None) -> Any:
        """The output of a command, which is repeated while it has none."""
        for _ in attempts(STUCK_SECS):
            result = self.command(*arguments, "--json", at=at)
            if result.stdout:
                return json.loads(result.stdout)
        raise Failure(f"auberge {arguments}: {result.stderr}")

    def status(self) -> Any:
        return self.json("cluster", "status")

    def problems(self, *kinds: str, at: str | None = None) -> list[str]:
        """Their details."""
        return [one["detail"] for one in self.json("cluster", "status", at=at)["problems"] if one["kind"] in kinds]

    def wait_for_problem(self, kind: str, words: str, at: str | None = None) -> str:
        for _ in attempts(STUCK_SECS):
            if found := [detail for detail in self.problems(kind, at=at) if words in detail]:
                return found[0]
        raise Failure(f"no problem of the kind {kind} says '{words}': {self.status()['problems']}")

    def wait_until_solved(self, *kinds: str) -> None:
        if all(self.problems(*kinds) for _ in attempts(STUCK_SECS)):
            raise Failure(f"these problems stay: {self.problems(*kinds)}")

    def wait_until_delivered(self, service: str) -> None:
        def is_delivered() -> bool:
            return not any(group["outbox"] for group in self.status()["groups"] if group["service"] == service)

        wait_for(f"the outbox of {service} to be empty", is_delivered)

    def wait_until_complete(self) -> None:
        def is_complete() -> bool:
            status = self.status()
            return not status["moves"] and all(group["state"] == "healthy" for group in status["groups"])

        wait_for("all replicas to be up", is_complete)

    def add_node(self) -> None:
        """Starts one more node, and leaves it to the cluster to fill it. It gets no requests from clients."""
        node, authority = f"n{len(self.nodes) + 1}", self.data / "authority"
        result = self._run("cert", "node", node, "--dir", authority, "--address", "127.0.0.1")
        if result.returncode:
            raise Failure(f"no certificate for {node}: {result.stderr}")
        link, http = (f"127.0.0.1:{port}" for port in _free_ports(2))
        table = {"link": link, "http": http, "certificates": authority / node, "data": self.data / node}
        lines = [self._settings.read_text(), f"[nodes.{node}]", *(f'{key} = "{value}"' for key, value in table.items())]
        settings = self.data / f"{node}.toml"
        settings.write_text("\n".join(lines))
        self._spawn("node", "--config", settings, "--name", node)
        wait_for(f"{node} to join", lambda: len(self.status()["nodes"]) > len(self.nodes))

    def wait_until_filled(self) -> None:
        """Until each node has at least half the replicas of the fullest."""

        def is_filled() -> bool:
            status = self.status()
            held = Counter(replica["node"] for group in status["groups"] for replica in group["replicas"])
            return len(held) == len(status["nodes"]) and 2 * min(held.values()) >= max(held.values())

        wait_for("the new node to be filled", is_filled)

    def kill(self, node: str) -> None:
        self.killed = node
        os.kill(self._pid(node), signal.SIGKILL)

    def restart_killed(self) -> None:
        if self.killed:
            self._spawn("node", "--config", self.data / "nodes.toml", "--name", self.killed)
            self.wait_until_complete()
            self.killed = None

    def wait_for_backup(self) -> str:
        """Returns the time of a shipped backup that has everything until now."""
        now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S")
        for _ in attempts(STUCK_SECS):
            good_until: str = (self.status().get("backup") or {}).get("good_until") or ""
            if good_until[: len(now)] > now:
                return good_until
        raise Failure("no backup is shipped")

    def lose_and_restore(self, point: str) -> None:
        """All nodes die and lose their disks. Only the backups, the cluster key and the bank are left."""
        self._crash()
        lost = self.data.rename(self.folder / "lost")
        source = (self.folder / "backups", "--key", lost / "n1" / "cluster.key", "--at", point)
        result = self._run("restore", *source, "--data", self.data, "--nodes", "--take-over")
        if result.returncode:
            raise Failure(f"the restore failed: {result.stderr}")
        (lost / "bank").rename(self.data / "bank")
        shutil.rmtree(lost)
        self.start()

    def take_image(self) -> None:
        """Of the disk while the server runs, as a provider does. The nodes stand still meanwhile."""
        pids, image = [self._pid(node) for node in self.nodes], self.folder / "image"
        image.mkdir()
        try:
            for pid in pids:
                os.kill(pid, signal.SIGSTOP)
            wait_for("the nodes to stand still", lambda: all(map(_stands_still, pids)))
            subprocess.run(["cp", "-a", *self._on_disk(), image], check=True)
        finally:
            for pid in pids:
                os.kill(pid, signal.SIGCONT)
        self.wait_until_complete()

    def put_back_image(self) -> None:
        """All nodes die. Their directories themselves stay, because new ones would show that this is a copy."""
        self._crash()
        for entry in self._on_disk():
            subprocess.run(["rm", "-r", *(entry.iterdir() if entry.name in self.nodes else [entry])], check=True)
        subprocess.run(["cp", "-a", *(self.folder / "image").iterdir(), self.data], check=True)
        shutil.rmtree(self.folder / "image")

    def _on_disk(self) -> list[Path]:
        return [entry for entry in self.data.iterdir() if entry.name not in OUTSIDE and not entry.is_socket()]

    def _crash(self) -> None:
        for node in self.nodes:
            self.kill(node)
        self.stop()
        self.killed = None

    def _pid(self, node: str) -> int:
        return int((self.data / node / "pid").read_text())

    def _run(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        command = [str(word) for word in (self.binary, *arguments)]
        return subprocess.run(command, env=self._environment, capture_output=True, text=True, check=False)

    def _spawn(self, *arguments: object, variables: dict[str, str] | None = None) -> Path:
        log, environment = self.folder / f"{arguments[0]}.log", self._environment | (variables or {})
        with log.open("w") as output:
            command = [str(word) for word in (self.binary, *arguments)]
            self._processes.append(
                subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            )
        return log


def _shifted(by: timedelta) -> dict[str, str]:
    """The variables of a process whose clock is ahead."""
    return {
        "LD_PRELOAD": str(FAKETIME),
        "FAKETIME": f"+{by.total_seconds():.0f}",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        "NO_FAKE_STAT": "1",
    }


def _stands_still(pid: int) -> bool:
    # A thread may just be ending.
    with contextlib.suppress(OSError):
        return all("State:\tT" in (task / "status").read_text() for task in Path(f"/proc/{pid}/task").iterdir())
    return False


def _free_ports(count: int) -> list[int]:
    """Consecutive ones, below those that the nodes and the kernel choose."""
    while True:
        first = random.randrange(10_000, 19_000)
        with contextlib.suppress(OSError), contextlib.ExitStack() as sockets:
            for port in range(first, first + count):
                sockets.enter_context(socket.socket()).bind(("127.0.0.1", port))
            return list(range(first, first + count))
