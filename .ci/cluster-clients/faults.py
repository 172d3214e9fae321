"""Breaks a cluster under its clients: faults.py PORT_BASE [spread | move | whole ...].

Each client repeats a round: it writes twelve keys and reads them back. Then it prints its name and `done`,
`failed` or `wrong`. No round may be wrong, and each client must finish rounds again while a fault lasts.
The client `server` uses the plain port of a node that is not hit, so its time is the cluster's own.
"""
import contextlib
import json
import os
import signal
import subprocess
import sys
import threading
import time
from pathlib import Path

from redis import Redis

HERE = Path(__file__).parent
BASE = int(sys.argv[1])
PATIENCE = 60
CLIENTS = "server Jedis Lettuce Redisson ioredis node-redis redis-py redis-cli redis-benchmark".split()


def need(holds, otherwise):
    if not holds:
        sys.exit(f"FAILED: {otherwise}")


def await_(condition, otherwise):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        need(time.monotonic() < deadline, otherwise())
        time.sleep(0.05)


class Cluster:
    def __init__(self, kind, *flags):
        self.directory = HERE / kind
        self.run("up", "--no-events", "--port-base", str(BASE), "--timeout", "120", *flags)
        self.settle()

    def run(self, *words):
        words = [os.environ["TRIMARAN"], words[0], "--dir", self.directory, *words[1:]]
        if words[1] == "ring":
            words[2:] = words[4:] + words[2:4]
        return subprocess.run(words, check=True, stdout=subprocess.PIPE, text=True).stdout

    @staticmethod
    def plain(node):
        return BASE + 4000 + 10 * (int(node[1:]) - 1)

    @staticmethod
    def client(node):
        return Redis("127.0.0.1", Cluster.plain(node), socket_timeout=PATIENCE, decode_responses=True)

    def primary(self, key):
        return json.loads(self.run("ring", "lookup", key, "-o", "json"))["primary"]

    def signal(self, node, number):
        os.kill(int((self.directory / node / "process").read_text().split()[0]), number)

    def settle(self):
        def ring():
            return [self.client(node).info("ring") for node in ("n1", "n2", "n3")]

        def settled(info):
            return info["ring_ready"] and not any(info[f"ring_vnodes_{state}"] for state in ("degraded", "moving"))

        await_(lambda: all(map(settled, ring())), lambda: f"the cluster does not settle: {ring()}")


class Rounds:
    """When each client has finished its rounds."""

    def __init__(self, names, *commands):
        self.done = {name: [] for name in names}
        self.last = {}
        self.wrong = []
        self.log = open(HERE / "clients.log", "a")
        self.programs = [
            subprocess.Popen(words, cwd=HERE, stdout=subprocess.PIPE, stderr=self.log, text=True)
            for words in commands
        ]
        for program in self.programs:
            threading.Thread(target=self.listen, args=[program], daemon=True).start()

    def listen(self, program):
        for line in program.stdout:
            name, _, outcome = line.strip().partition(" ")
            self.last[name] = outcome
            if outcome == "done":
                self.done[name].append(time.monotonic())
            elif outcome.startswith("wrong"):
                self.wrong.append(line)

    def await_all(self, rounds=10):
        """Waits until each client has finished so many more."""
        aim = {name: len(times) + rounds for name, times in self.done.items()}

        def behind():
            return {name: self.last.get(name) for name in aim if len(self.done[name]) < aim[name]}

        await_(lambda: not behind(), lambda: f"these do not go on: {behind()}")
        need(not self.wrong, f"a client read another value than it wrote: {self.wrong}")

    def measure(self, fault, begin):
        """Prints the longest time without a finished round, of each client."""
        first = {name: len(times) - 1 for name, times in self.done.items()}
        begin()
        self.await_all()
        gaps = {}
        for name, times in self.done.items():
            own = times[first[name]:]
            gaps[name] = max(later - earlier for earlier, later in zip(own, own[1:]))
        print(f"  {fault:8}", ", ".join(f"{name} {gap:.1f} s" for name, gap in gaps.items()), flush=True)

    def close(self):
        for program in self.programs:
            program.kill()
            program.wait()
        self.log.close()


def spread():
    print("check: cluster clients, and their longest time without a round", flush=True)
    cluster = Cluster("spread", "--cache-vnodes", "256")
    ports = [str(BASE + 4622 + 10 * i) for i in range(3)]
    path = f"classes:{(HERE / 'classpath').read_text()}"
    rounds = Rounds(
        CLIENTS,
        [os.environ["JAVA"], "-XX:TieredStopAtLevel=1", "-cp", path, "dev.trimaran.clients.Clients", *ports],
        ["node", "clients.mjs", *ports],
        [sys.executable, "clients.py", str(cluster.plain("n1")), *ports],
    )
    with contextlib.closing(rounds):
        rounds.await_all(30)
        rounds.measure("no fault", lambda: None)
        rounds.measure("hang", lambda: cluster.signal("n3", signal.SIGSTOP))
        cluster.signal("n3", signal.SIGCONT)
        cluster.settle()
        rounds.await_all()
        rounds.measure("kill", lambda: cluster.signal("n2", signal.SIGKILL))
        cluster.run("up", "--timeout", "120")
        cluster.settle()
        rounds.await_all()
        rounds.measure("move", lambda: cluster.run("ring", "add"))
    cluster.run("down", "--force")


def sets(cluster):
    return sum(cluster.client(node).info("commandstats")["cmdstat_set"]["calls"] for node in ("n1", "n2", "n3"))


def move():
    print("check: a list of a million elements moves while it and other keys are written", flush=True)
    cluster = Cluster("move", "--cache-vnodes", "256", "--", "--cache-move-rate", "2mb")
    primary = cluster.primary("large")
    other = "n2" if primary == "n1" else "n1"
    client = cluster.client(other)
    for first in range(0, 1_000_000, 10_000):
        client.rpush("large", *range(first, first + 10_000))
    load = ["redis-benchmark", "--cluster", "-p", str(BASE + 4622), "-c", "12", "-P", "64", "-r", "100000"]
    load += ["-d", "100", "-t", "set"]
    subprocess.run([*load, "-n", "1000000"], check=True, stdout=subprocess.DEVNULL)
    writers = subprocess.Popen([*load, "-n", "2000000000"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        before, began, length = sets(cluster), time.monotonic(), 1_000_000
        removal = threading.Thread(target=cluster.run, args=["ring", "remove", primary])
        removal.start()
        while removal.is_alive():
            length += 1
            need(client.rpush("large", length - 1) == length, "the list has another length")
            time.sleep(0.005)
        seconds = time.monotonic() - began
        writes = sets(cluster) - before
        need(writers.poll() is None, "redis-benchmark has met an error")
    finally:
        writers.kill()
        writers.wait()
    need(cluster.primary("large") != primary, "the list has not moved")
    need(client.lrange("large", 0, -1) == [str(i) for i in range(length)], "the list has changed")
    print(f"  {primary} gave all away in {seconds:.1f} s, under {writes / seconds:,.0f} SET a second")
    cluster.run("down", "--force")


def over_any_keys(client, round_):
    need(client.pipeline().set("a", round_).lpush("b", round_).execute() == [True, 1], "MULTI")
    need(client.rename("a", "c") and client.brpop(["none", "b"], 5) == ("b", round_), "RENAME and BRPOP")
    script = "return redis.call('rpush', KEYS[2], redis.call('get', KEYS[1]))"
    need(client.eval(script, 2, "c", "d") == int(round_), "EVAL")


def whole():
    print("check: a whole cluster loses its primary under BullMQ", flush=True)
    cluster = Cluster("whole")
    primary = cluster.primary("a")
    other = "n2" if primary == "n1" else "n1"
    over_any_keys(cluster.client(other), "1")
    with contextlib.closing(Rounds(["BullMQ"], ["node", "jobs.mjs", str(cluster.plain(other))])) as rounds:
        rounds.await_all(30)
        rounds.measure("kill", lambda: cluster.signal(primary, signal.SIGKILL))
    over_any_keys(cluster.client(other), "2")
    cluster.run("down", "--force")


for stage in sys.argv[2:] or ["spread", "move", "whole"]:
    {"spread": spread, "move": move, "whole": whole}[stage]()
