// A client of KurrentDB from npm on three nodes, which it finds by gossip: consumers compete, then
// events are appended, followed and consumed until the leader is killed, and twenty more. Arguments:
// kurrent or eventstore, the nodes' ports, and the process id of the one that leads.
import assert from "node:assert/strict";
import { compete } from "./compete.mjs";

const [name, ports, leader] = process.argv.slice(2);
const nodes = ports.split(",").map((port) => `127.0.0.1:${port}`);
const MORE = 20;
const UNAVAILABLE = 14;
const pause = (ms) => new Promise((done) => setTimeout(done, ms));

// Two clients in one process are in each other's way: they share names of messages.
async function connect() {
  if (name === "kurrent") {
    const lib = await import("@kurrent/kurrentdb-client");
    return [lib, lib.KurrentDBClient.connectionString(`kurrentdb://${nodes}?tls=false`)];
  }
  const { default: lib } = await import("@eventstore/db-client");
  return [lib, lib.EventStoreDBClient.connectionString(`esdb://${nodes}?tls=false`)];
}
const [lib, client] = await connect();

await compete(client, lib, `${name}-work`);
console.log("the leader may be killed");

/**
 * Again until it is done: while no node leads a client is told that, and nothing else. Asking a
 * node that was killed what it can do, the clients hand on gRPC's own error, which has a code alone.
 */
async function stubborn(what) {
  for (;;) {
    try {
      return await what();
    } catch (error) {
      const expected = ["unavailable", "not-leader"].includes(error.type) || error.code === UNAVAILABLE;
      assert.ok(expected, `${error.type}: ${error.stack}`);
      await pause(50);
    }
  }
}

const stream = `${name}-life`;
const append = (n, type) => {
  const event = lib.jsonEvent({ type, data: { n } });
  return stubborn(() => client.appendToStream(stream, event));
};

/** Follows the stream to its last event; after a failure from the one that it was told last. */
async function follow() {
  const told = [];
  let fromRevision = lib.START;
  await stubborn(async () => {
    for await (const { event } of client.subscribeToStream(stream, { fromRevision })) {
      told.push(event.data.n);
      fromRevision = event.revision;
      if (event.type === "ended") return;
    }
  });
  return told;
}

/** Consumes for a group: what was not acknowledged when the leader died may come again. */
async function consume() {
  const handled = new Set();
  let events = Infinity;
  await stubborn(async () => {
    const subscription = client.subscribeToPersistentSubscriptionToStream(stream, "life");
    for await (const resolved of subscription) {
      const { data, type } = resolved.event;
      await subscription.ack(resolved);
      handled.add(data.n);
      if (type === "ended") events = data.n + 1;
      if (handled.size === events) return;
    }
  });
  return [...handled].sort((a, b) => a - b);
}

function leads() {
  try {
    return process.kill(Number(leader), 0);
  } catch {
    return false;
  }
}

await append(0, "began");
const settings = lib.persistentSubscriptionToStreamSettingsFromDefaults({ startFrom: lib.START });
await client.createPersistentSubscriptionToStream(stream, "life", settings);
const subscribers = Promise.all([follow(), consume()]);
let next = 1;
for (let left = MORE; left > 0; left -= leads() ? 0 : 1) {
  await append(next++, "lived");
  await pause(10);
}
await append(next++, "ended");

const all = Array.from({ length: next }, (_, n) => n);
const read = await stubborn(async () => {
  const events = [];
  for await (const { event } of client.readStream(stream)) events.push(event.data.n);
  return events;
});
assert.deepEqual(read, all, "what was appended is there once");
const [followed, consumed] = await subscribers;
assert.deepEqual(followed, all, "a subscriber is told of each event once, in order");
assert.deepEqual(consumed, all, "a group is told of each event");
await client.dispose();
console.log(`${name}: fine`);
