// Two consumers of one group, in the words of either client.
import assert from "node:assert/strict";
import { inspect } from "node:util";

const EVENTS = 20;
const GROUP = "workers";

/** Asks until it is so; says what it was told last when that takes too long. */
async function until(ask, so) {
  const end = Date.now() + 20_000;
  for (;;) {
    const given = await ask();
    if (so(given)) return;
    assert.ok(Date.now() < end, inspect(given));
    await new Promise((done) => setTimeout(done, 50));
  }
}

/**
 * Events that another stream links to are handled by two consumers: each is acknowledged, but one is
 * refused once and told again, and one is parked until the parked are replayed.
 */
export async function compete(client, lib, stream) {
  const events = Array.from({ length: EVENTS }, (_, n) => lib.jsonEvent({ type: "asked", data: { n } }));
  await client.appendToStream(stream, events);
  const links = events.map((_, n) => lib.binaryEvent({ type: "$>", data: Buffer.from(`${n}@${stream}`) }));
  const linked = `${stream}-links`;
  await client.appendToStream(linked, links);
  await client.createPersistentSubscriptionToStream(
    linked,
    GROUP,
    lib.persistentSubscriptionToStreamSettingsFromDefaults({ startFrom: lib.START, resolveLinkTos: true })
  );

  const handled = new Map();
  const refused = new Map();
  const refuse = async (consumer, resolved, action) => {
    refused.set(resolved.event.data.n, action);
    await consumer.nack(action, "not now", resolved);
  };
  const consumers = [0, 1].map(() =>
    client.subscribeToPersistentSubscriptionToStream(linked, GROUP, { bufferSize: 2 })
  );
  const work = consumers.map(async (consumer, number) => {
    for await (const resolved of consumer) {
      const { n } = resolved.event.data;
      assert.equal(resolved.event.streamId, stream);
      assert.equal(resolved.link.type, "$>");
      if (n === 3 && !refused.has(n)) {
        await refuse(consumer, resolved, "retry");
      } else if (n === 4 && !refused.has(n)) {
        await refuse(consumer, resolved, "park");
      } else {
        assert.ok(!handled.has(n), `${n} was acknowledged before`);
        handled.set(n, number);
        await consumer.ack(resolved);
      }
    }
  });
  const told = async () => {
    const info = await client.getPersistentSubscriptionToStreamInfo(linked, GROUP);
    return info.stats;
  };
  const failed = Promise.all(work);
  const settled = async () => {
    await until(told, (stats) => stats.parkedMessageCount === 1n && handled.size === EVENTS - 1);
    assert.deepEqual([...refused.keys()].sort(), [3, 4]);
    assert.ok(!handled.has(4));
    await client.replayParkedMessagesToStream(linked, GROUP);
    await until(told, (stats) => stats.parkedMessageCount === 0n && handled.size === EVENTS);
  };
  await Promise.race([settled(), failed]);
  assert.equal(handled.size, EVENTS);
  assert.equal(new Set(handled.values()).size, 2);
  await Promise.all(consumers.map((consumer) => consumer.unsubscribe()));
  await client.deletePersistentSubscriptionToStream(linked, GROUP);
}
