"""redis-py with the settings of docs/cache/cluster.md, and Redis's tools; see faults.py."""
import os
import subprocess
import sys
import threading
import time

from redis import Redis, RedisError
from redis.backoff import ConstantBackoff, NoBackoff
from redis.cluster import ClusterNode, LoadBalancingStrategy, RedisCluster
from redis.exceptions import RedisClusterException
from redis.retry import Retry

names, plain, *ports = sys.argv[1:]
KEYS = range(12)


def by_library(client):
    def one(keys, value):
        for key in keys:
            client.set(key, value)
            if client.get(key) != value.encode():
                return f"wrong {key}"
        return "done"

    return one


def tool(words, text=None):
    return subprocess.run(words, input=text, capture_output=True, text=True, timeout=1, check=True).stdout


def by_cli(keys, value):
    lines = "".join(f"set {key} {value}\nget {key}\n" for key in keys)
    said = [line for line in tool(["redis-cli", "-c", "-p", ports[0]], lines).splitlines() if line[:2] != "->"]
    return "done" if said == ["OK", value] * len(KEYS) else "failed"


def by_benchmark(_keys, _value):
    said = tool(["redis-benchmark", "--cluster", "-p", ports[0], "-c", "4", "-n", "40", "-t", "set", "-q"])
    return "done" if "requests per second" in said else "failed"


def run(name, one):
    failures = 0
    for round_ in range(sys.maxsize):
        try:
            outcome = one([f"{{{name}:{i}}}{failures}" for i in KEYS], str(round_))
        except (RedisError, RedisClusterException, subprocess.SubprocessError) as error:
            failures += 1
            outcome = f"failed {type(error).__name__}"
        os.write(1, f"{name} {outcome}\n".encode())
        time.sleep(0.05)


def cluster(**options):
    return RedisCluster(
        startup_nodes=[ClusterNode("127.0.0.1", int(port)) for port in ports],
        socket_timeout=1,
        socket_connect_timeout=1,
        retry=Retry(ConstantBackoff(0.1), 3),
        **options,
    )


for client in {
    "server": by_library(Redis("127.0.0.1", int(plain), socket_timeout=None, retry=Retry(NoBackoff(), 0))),
    "redis-py": by_library(cluster()),
    "redis-py-replica": by_library(cluster(load_balancing_strategy=LoadBalancingStrategy.ROUND_ROBIN_REPLICAS)),
    "redis-cli": by_cli,
    "redis-benchmark": by_benchmark,
}.items():
    if client[0] in names.split(","):
        threading.Thread(target=run, args=client).start()
