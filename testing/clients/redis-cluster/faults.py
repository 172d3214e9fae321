"""Injects faults into a cluster while clients use it: faults.py PORT_BASE [sharded | unsharded | move | jobs ...].

Each client repeats a round in which it writes twelve keys and reads them back. After each round it prints its name and
`done`, `failed` or `wrong`. No round may be wrong, and every client must complete rounds again while a fault lasts.
A write that timed out may still be executed later, so a client continues with new keys in the same slots.
The client `server` uses the plain port of a node that has no fault, so its stall is that of the cluster itself.
Redisson, and the clients whose names end in `-replica`, read from replicas if the cluster lists any.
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
TIMEOUT_S = 60
NODES = ("n1", "n2", "n3")
CLIENTS = """server Jedis Lettuce Lettuce-replica Redisson ioredis ioredis-replica node-redis node-redis-replica
    redis-py redis-py-replica redis-cli""".split()


def need(holds, otherwise):
    if not holds:
        sys.exit(f"FAILED: {otherwise}")


def await_(condition, otherwise):
    deadline = time.monotonic() + TIMEOUT_S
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
    def cluster_port(node):
        return BASE + 4622 + 10 * (int(node[1:]) - 1)

    @staticmethod
    def client(node):
        return Redis("127.0.0.1", Cluster.plain(node), socket_timeout=TIMEOUT_S, decode_responses=True)

    def primary(self, key):
        return json.loads(self.run("ring", "lookup", key, "-o", "json"))["primary"]

    def signal(self, node, number):
        os.kill(int((self.directory / node / "process").read_text().split()[0]), number)

    def settle(self):
        def ring():
            return [self.client(node).info("ring") for node in NODES]

        def settled(info):
            return info["ring_ready"] and not any(info[f"ring_vnodes_{state}"] for state in ("degraded", "moving"))

        await_(lambda: all(map(settled, ring())), lambda: f"the cluster does not settle: {ring()}")


class Rounds:
    """Records the times at which each client completes a round."""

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
        """Waits until each client has completed this many more rounds."""
        aim = {name: len(times) + rounds for name, times in self.done.items()}

        def behind():
            return {name: self.last.get(name) for name in aim if len(self.done[name]) < aim[name]}

        await_(lambda: not behind(), lambda: f"these clients make no progress: {behind()}")
        need(not self.wrong, f"a client did not read the value that it wrote: {self.wrong}")

    def measure(self, fault, begin):
        """Starts a fault, and prints each client's longest time without a completed round."""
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


def check_clients(cluster, names, bystander, to_hang, to_kill):
    """Runs the cluster clients through a hang, a crash and a new node. `to_hang` and `to_kill` return a node's name."""
    nodes = sorted(NODES, key=lambda node: node != bystander)  # Redis's tools connect to the first node.
    ports = [str(cluster.cluster_port(node)) for node in nodes]
    path = f"classes:{(HERE / 'classpath').read_text()}"
    rounds = Rounds(
        names,
        [os.environ["JAVA"], "-XX:TieredStopAtLevel=1", "-cp", path, "dev.trimaran.clients.Clients", *ports],
        ["node", "clients.mjs", *ports],
        [sys.executable, "clients.py", ",".join(names), str(cluster.plain(bystander)), *ports],
    )
    with contextlib.closing(rounds):
        rounds.await_all(30)
        rounds.measure("no fault", lambda: None)
        hung = to_hang()
        rounds.measure("hang", lambda: cluster.signal(hung, signal.SIGSTOP))
        cluster.signal(hung, signal.SIGCONT)
        cluster.settle()
        rounds.await_all()
        killed = to_kill()
        rounds.measure("kill", lambda: cluster.signal(killed, signal.SIGKILL))
        cluster.run("up", "--timeout", "120")
        cluster.settle()
        rounds.await_all()
        rounds.measure("move", lambda: cluster.run("ring", "add"))
    cluster.run("down", "--force")


def sharded():
    print("check: the longest stall of each cluster client in a sharded cluster", flush=True)
    cluster = Cluster("sharded", "--cache-shards", "256")
    check_clients(cluster, [*CLIENTS, "redis-benchmark"], "n1", lambda: "n3", lambda: "n2")


def unsharded():
    """Every fault hits the primary. redis-benchmark is left out, because its cluster mode needs two masters."""
    print("check: the longest stall of each cluster client in an unsharded cluster", flush=True)
    cluster = Cluster("unsharded")

    def primary():
        return cluster.primary("any")

    check_clients(cluster, CLIENTS, next(node for node in NODES if node != primary()), primary, primary)


def sets(cluster):
    return sum(cluster.client(node).info("commandstats")["cmdstat_set"]["calls"] for node in NODES)


def move():
    print("check: a list of a million elements moves while it and other keys are written", flush=True)
    cluster = Cluster("move", "--cache-shards", "256", "--", "--cache-move-rate", "2mb")
    primary = cluster.primary("large")
    other = "n2" if primary == "n1" else "n1"
    client = cluster.client(other)
    for first in range(0, 1_000_000, 10_000):
        client.rpush("large", *range(first, first + 10_000))
    load = ["redis-benchmark", "--cluster", "-p", str(cluster.cluster_port("n1")), "-c", "12", "-P", "64"]
    load += ["-r", "100000", "-d", "100", "-t", "set"]
    subprocess.run([*load, "-n", "1000000"], check=True, stdout=subprocess.DEVNULL)
    writers = subprocess.Popen([*load, "-n", "2000000000"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        before, began, length = sets(cluster), time.monotonic(), 1_000_000
        removal = threading.Thread(target=cluster.run, args=["ring", "remove", primary])
        removal.start()
        while removal.is_alive():
            length += 1
            need(client.rpush("large", length - 1) == length, "the list has the wrong length")
            time.sleep(0.005)
        seconds = time.monotonic() - began
        writes = sets(cluster) - before
        need(writers.poll() is None, "redis-benchmark has failed")
    finally:
        writers.kill()
        writers.wait()
    need(cluster.primary("large") != primary, "the list has not moved")
    need(client.lrange("large", 0, -1) == [str(i) for i in range(length)], "the list has changed")
    print(f"  {primary} handed over its data in {seconds:.1f} s, under {writes / seconds:,.0f} SETs per second")
    cluster.run("down", "--force")


def over_any_keys(client, round_):
    need(client.pipeline().set("a", round_).lpush("b", round_).execute() == [True, 1], "MULTI")
    need(client.rename("a", "c") and client.brpop(["none", "b"], 5) == ("b", round_), "RENAME and BRPOP")
    script = "return redis.call('rpush', KEYS[2], redis.call('get', KEYS[1]))"
    need(client.eval(script, 2, "c", "d") == int(round_), "EVAL")


def jobs():
    print("check: an unsharded cluster loses its primary while BullMQ runs jobs", flush=True)
    cluster = Cluster("jobs")
    primary = cluster.primary("a")
    other = "n2" if primary == "n1" else "n1"
    over_any_keys(cluster.client(other), "1")
    with contextlib.closing(Rounds(["BullMQ"], ["node", "jobs.mjs", str(cluster.plain(other))])) as rounds:
        rounds.await_all(30)
        rounds.measure("kill", lambda: cluster.signal(primary, signal.SIGKILL))
    over_any_keys(cluster.client(other), "2")
    cluster.run("down", "--force")


for stage in sys.argv[2:] or ["sharded", "unsharded", "move", "jobs"]:
    {"sharded": sharded, "unsharded": unsharded, "move": move, "jobs": jobs}[stage]()
