// ioredis and node-redis with the settings of docs/cache/cluster.md; see faults.py.
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster } from "ioredis";
import { createCluster } from "redis";

const nodes = process.argv.slice(2).map((port) => ({ host: "127.0.0.1", port: Number(port) }));

async function run(name, client) {
  client.on("error", () => {});
  await client.connect();
  for (let round = 0, failures = 0; ; round++) {
    let outcome = "done";
    try {
      for (let i = 0; i < 12; i++) {
        const key = `{${name}:${i}}${failures}`;
        await client.set(key, `${round}`);
        if ((await client.get(key)) !== `${round}`) outcome = `wrong ${key}`;
      }
    } catch (error) {
      failures++;
      outcome = `failed ${error.message}`;
    }
    console.log(name, outcome);
    await sleep(50);
  }
}

const ioredis = (scaleReads) =>
  new Cluster(nodes, {
    scaleReads,
    lazyConnect: true,
    slotsRefreshInterval: 1000,
    redisOptions: { commandTimeout: 1000 },
  });

const nodeRedis = (useReplicas) =>
  createCluster({
    useReplicas,
    rootNodes: nodes.map((socket) => ({ socket })),
    topologyRefreshOnReconnectionAttemptStrategy: 100,
    defaults: {
      disableOfflineQueue: true,
      socket: { connectTimeout: 1000, socketTimeout: 1000, reconnectStrategy: 100 },
    },
  });

run("ioredis", ioredis("master"));
run("ioredis-replica", ioredis("slave"));
run("node-redis", nodeRedis(false));
run("node-redis-replica", nodeRedis(true));
