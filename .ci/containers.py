"""Runs the StatefulSet of the archive without a container engine.

    unshare --net python3 containers.py ROOTFS CONFIG

ROOTFS is the unpacked image and CONFIG its OCI configuration. Each container gets what an engine
would give it: a network namespace on a bridge, host names, its environment and volumes, and the
image's user and entry point, on a read-only root. The file's own health checks decide whether the
cluster is up. This needs root, and a network namespace of its own for the bridge.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.request
from dataclasses import dataclass
from pathlib import Path

import yaml

TIMEOUT_S = 150
PAGE = (Path(__file__).parent.parent / "docs/operations/containers.md").read_text()
SECRETS = {key: f"the-secret-{key}" for key in re.findall(r"--from-literal=([\w-]+)=", PAGE)}

ROOTFS = Path(sys.argv[1])
IMAGE = json.loads(Path(sys.argv[2]).read_text())["config"]
SHARE = ROOTFS / "opt/trimaran/share"
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

# The arguments are the root, the container's directory, and the command.
MOUNT_AND_RUN = """
root=$1 own=$2
shift 2
mount --bind -o ro "$root" "$root"
mount --rbind /proc "$root/proc"
for device in null random urandom; do mount --bind "/dev/$device" "$root/dev/$device"; done
for place in data tmp; do mount --bind "$own/$place" "$root/$place"; done
mount --bind "$own/../hosts" "$root/etc/hosts"
exec env -i "$@"
"""


def run(*words):
    return subprocess.run(words, check=True, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT_S).stdout.strip()


def until(what, condition):
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        assert time.monotonic() < deadline, f"timed out: {what}"
        time.sleep(0.2)


@dataclass
class Spec:
    """A container defined in a manifest. A probe is a port and a path."""

    hosts: list
    environment: dict
    ready: tuple
    live: tuple


class Container:
    def __init__(self, spec, number, scratch):
        self.spec = spec
        self.address = f"10.77.0.{number + 10}"
        self.directory = scratch / spec.hosts[0]
        self.process = None
        for place in ("data", "tmp"):
            (self.directory / place).mkdir(parents=True)
            os.chown(self.directory / place, int(IMAGE["User"].split(":")[0]), 0)
        (self.directory / "data/lost+found").mkdir(mode=0o700)
        # This process keeps the network namespace across restarts, as a pod's sandbox does.
        self.sandbox = subprocess.Popen(
            ["unshare", "--net", "sh", "-c", "echo; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE
        )
        self.sandbox.stdout.readline()
        pid = str(self.sandbox.pid)
        self.enter = ["nsenter", "--target", pid, "--net"]
        run("ip", "link", "add", f"v{number}", "type", "veth", "peer", "name", "eth0", "netns", pid)
        run("ip", "link", "set", f"v{number}", "master", "br0", "up")
        run(*self.enter, "ip", "address", "add", f"{self.address}/24", "dev", "eth0")
        for device in ("lo", "eth0"):
            run(*self.enter, "ip", "link", "set", device, "up")

    def command(self, words):
        variables = IMAGE["Env"] + [f"{name}={value}" for name, value in self.spec.environment.items()]
        mounts = ["unshare", "--mount", "sh", "-ec", MOUNT_AND_RUN, "sh", ROOTFS, self.directory]
        chroot = [shutil.which("chroot"), f"--userspec={IMAGE['User']}", ROOTFS]
        return self.enter + mounts + variables + chroot + words

    def start(self):
        with open(self.directory / "log", "a") as log:
            self.process = subprocess.Popen(self.command(IMAGE["Entrypoint"]), stdout=log, stderr=log)

    def stop(self):
        self.process.terminate()
        assert self.process.wait(TIMEOUT_S) == 143, f"{self.spec.hosts[0]} did not stop cleanly"

    def passes(self, probe):
        assert self.process.poll() is None, f"{self.spec.hosts[0]} has exited"
        try:
            HTTP.open(f"http://{self.address}:{probe[0]}{probe[1]}", timeout=5).close()
            return True
        except OSError:
            return False

    def trimaran(self, *words):
        return run(*self.command(["trimaran", *words]))

    def is_denied(self, *words):
        result = subprocess.run(self.command(["trimaran", *words]), capture_output=True, timeout=TIMEOUT_S)
        return result.returncode == 6

    def redis(self, *words):
        password = self.spec.environment.get("TRIMARAN_CACHE_PASSWORD")
        login = [f"REDISCLI_AUTH={password}"] if password else []
        return run("env", *login, "redis-cli", "-h", self.address, *words)


def kubernetes():
    documents = yaml.safe_load_all((SHARE / "kubernetes.yaml").read_text())
    objects = {(each["kind"], each["metadata"]["name"]): each["spec"] for each in documents}
    pods = objects["StatefulSet", "trimaran"]
    service = pods["serviceName"]
    assert pods["podManagementPolicy"] == "Parallel"
    assert objects["Service", service]["publishNotReadyAddresses"]
    assert objects["Service", service]["selector"] == pods["template"]["metadata"]["labels"]
    (container,) = pods["template"]["spec"]["containers"]
    assert container["image"] == image_name()
    assert {mount["mountPath"] for mount in container["volumeMounts"]} == {"/data", "/tmp"}
    ports = {port["name"]: port["containerPort"] for port in container["ports"]}
    startup, live, ready = (
        (ports[container[kind]["httpGet"]["port"]], container[kind]["httpGet"]["path"])
        for kind in ("startupProbe", "livenessProbe", "readinessProbe")
    )
    assert startup == live
    sources = (entry.get("valueFrom", {}) for entry in container["env"])
    assert {each["secretKeyRef"]["key"] for each in sources if "secretKeyRef" in each} == SECRETS.keys()
    for number in range(pods["replicas"] + 1):  # The last pod is added to the running cluster.
        name = f"trimaran-{number}"
        environment = variables(container["env"], {"metadata.name": name, "metadata.namespace": "test"})
        yield Spec([f"{name}.{service}", f"{name}.{service}.test.svc"], environment, ready, live)


def variables(entries, fields):
    found = {}
    for entry in entries:
        source = entry.get("valueFrom", {})
        if "fieldRef" in source:
            value = fields[source["fieldRef"]["fieldPath"]]
        elif "secretKeyRef" in source:
            value = SECRETS[source["secretKeyRef"]["key"]]
        else:
            value = re.sub(r"\$\((\w+)\)", lambda name: found[name[1]], entry["value"])
        found[entry["name"]] = value
    return found


def image_name():
    return "trimaran:" + IMAGE["Labels"]["org.opencontainers.image.version"]


def exercise(containers, hosts):
    first, second, third, *added = containers
    # As with a real DNS, the first container starts before any name resolves.
    hosts.write_text("127.0.0.1 localhost\n")
    first.start()
    until("the first node is alive", lambda: first.passes(first.spec.live))
    assert not first.passes((2379, "/version")), "/livez did not answer before the roles had started"
    until("the first node has started its roles", lambda: first.passes((2379, "/version")))
    assert not first.passes(first.spec.ready), "a node is ready without a majority"
    with open(hosts, "a") as names:
        names.writelines(f"{each.address} {' '.join(each.spec.hosts)}\n" for each in containers)
    second.start()
    third.start()
    for each in (first, second, third):
        until(f"{each.spec.hosts[0]} is ready", lambda: each.passes(each.spec.ready))
    store = ("--endpoints", "127.0.0.1:2379", "--user", "root")
    first.trimaran("kv", "put", "greeting", "hello", *store)
    assert first.is_denied("kv", "get", "greeting", "--endpoints", "127.0.0.1:2379")
    assert first.is_denied("stream", "read", "greetings", "--endpoints", "127.0.0.1:2113")
    assert first.redis("set", "greeting", "hello") == "OK"
    first.stop()
    first.start()
    until("the restarted node is ready", lambda: first.passes(first.spec.ready))
    assert "hello" in third.trimaran("kv", "get", "greeting", *store)
    assert third.redis("get", "greeting") == "hello"
    members = json.load(HTTP.open(f"http://{second.address}:2113/gossip"))["members"]
    assert len(members) == 3, members
    for each in added:
        each.start()
        first.trimaran(*re.search(r"kubectl exec trimaran-0 -- trimaran (.*)", PAGE)[1].split())
        until("the added node is ready", lambda: each.passes(each.spec.ready))
        assert each.redis("get", "greeting") == "hello"


def main():
    (ROOTFS / "etc/hosts").touch()
    run("ip", "link", "add", "br0", "type", "bridge")
    run("ip", "address", "add", "10.77.0.1/24", "dev", "br0")
    run("ip", "link", "set", "br0", "up")
    specs = kubernetes()
    with tempfile.TemporaryDirectory() as directory:
        scratch = Path(directory)
        containers = [Container(spec, number, scratch) for number, spec in enumerate(specs)]
        try:
            exercise(containers, scratch / "hosts")
        except BaseException:
            for log in sorted(scratch.glob("*/log")):
                print(f"--- {log.parent.name}\n{log.read_text()[-4000:]}", file=sys.stderr)
            raise
        finally:
            for each in containers:
                for process in filter(None, (each.process, each.sandbox)):
                    process.kill()
                    process.wait()


main()
