"""`auberge serve --nodes N`, or for one node a plain `auberge serve`, in a folder of its own, and the operator's commands."""

import contextlib
import json
import os
import random
import re
import shutil
import signal
import socket
import subprocess
from collections import Counter
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from waiting import STUCK_SECS, Failure, attempts, wait_for


class Cluster:
    def __init__(self, binary: Path, folder: Path, nodes: int, beds24_url: str) -> None:
        self.binary, self.folder, self.data = binary, folder, folder / "data"
        self.nodes = [f"n{number + 1}" for number in range(nodes)]
        *self.ports, self._bank_port = _free_ports(nodes + 1)
        self._settings = self.data / "nodes.toml" if nodes > 1 else folder / "bank.log"
        self.url = f"http://127.0.0.1:{self.ports[0]}"
        self.admin, self.outbox = self.data / "admin.json", self.data / "outbox"
        self.killed: str | None = None
        self._environment = os.environ | {
            "AUBERGE_BACKUPS__TARGET": str(folder / "backups"),
            "AUBERGE_CHANNELS__BEDS24_URL": beds24_url,
            # All guests share a few test cards, and the bookings with one card count as those of one guest.
            "AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOMS_MAX": "1000",
            "AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOM_NIGHTS_MAX": "10000",
        }
        self._processes: list[subprocess.Popen[bytes]] = []

    def start(self) -> str:
        """Returns the banner."""
        address = self.url.removeprefix("http://")
        serve = ("serve", "--no-demo", "--data", self.data, "--http", address)
        if len(self.nodes) > 1:
            return self._start("to restart:", *serve, "--nodes", len(self.nodes))
        # A single server does not tell the keys of its bank. This command does, and leaves them in the bank's store.
        self.data.mkdir(mode=0o700)
        self._start("webhook_secret", "bank", "--data", self.data, "--address", f"127.0.0.1:{self._bank_port}")
        self.stop()
        return self._start("Auberge is ready", *serve)

    def _start(self, ready: str, *arguments: object) -> str:
        log, process = self._spawn(*arguments), self._processes[-1]
        wait_for(f"{arguments[0]} to start", lambda: ready in log.read_text() or process.poll() is not None)
        if process.poll() is not None:
            raise Failure(f"{arguments[0]} does not start: {log.read_text()}")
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

    def command(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        """Runs an operator's command against a node that is up."""
        port = next(port for node, port in zip(self.nodes, self.ports, strict=True) if node != self.killed)
        return self._run(*arguments, "--admin", self.admin, "--url", f"http://127.0.0.1:{port}")

    def json(self, *arguments: object) -> Any:
        """The output of a command, which is repeated while it has none."""
        for _ in attempts(STUCK_SECS):
            result = self.command(*arguments, "--json")
            if result.stdout:
                return json.loads(result.stdout)
        raise Failure(f"auberge {arguments}: {result.stderr}")

    def status(self) -> Any:
        return self.json("cluster", "status")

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
        os.kill(int((self.data / node / "pid").read_text()), signal.SIGKILL)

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
        for node in self.nodes:
            self.kill(node)
        self.stop()
        self.killed, lost = None, self.data.rename(self.folder / "lost")
        source = (self.folder / "backups", "--key", lost / "n1" / "cluster.key", "--at", point)
        result = self._run("restore", *source, "--data", self.data, "--nodes", "--take-over")
        if result.returncode:
            raise Failure(f"the restore failed: {result.stderr}")
        (lost / "bank").rename(self.data / "bank")
        shutil.rmtree(lost)
        self.start()

    def _run(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        command = [str(word) for word in (self.binary, *arguments)]
        return subprocess.run(command, env=self._environment, capture_output=True, text=True, check=False)

    def _spawn(self, *arguments: object) -> Path:
        log = self.folder / f"{arguments[0]}.log"
        with log.open("w") as output:
            command = [str(word) for word in (self.binary, *arguments)]
            self._processes.append(
                subprocess.Popen(command, env=self._environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            )
        return log


def _free_ports(count: int) -> list[int]:
    """Consecutive ones, below those that the nodes and the kernel choose."""
    while True:
        first = random.randrange(10_000, 19_000)
        with contextlib.suppress(OSError), contextlib.ExitStack() as sockets:
            for port in range(first, first + count):
                sockets.enter_context(socket.socket()).bind(("127.0.0.1", port))
            return list(range(first, first + count))
