// Emmett, a framework for event sourcing, on three nodes: commands are decided on what the streams
// say, conflicts are decided anew, consumers hear all. Arguments: the nodes' ports, and the process id
// of the one that leads, which is killed while commands are handled.
import assert from "node:assert/strict";
import { DeciderCommandHandler } from "@event-driven-io/emmett";
import { getEventStoreDBEventStore } from "@event-driven-io/emmett-esdb";
import lib from "@eventstore/db-client";

const [ports, leader] = process.argv.slice(2);
const nodes = ports.split(",").map((port) => `127.0.0.1:${port}`);
const client = lib.EventStoreDBClient.connectionString(`esdb://${nodes}?tls=false`);
const store = getEventStoreDBEventStore(client);

// An account remembers the payments it took, so that a command that is sent again does nothing.
const initialState = () => ({ open: false, balance: 0, payments: new Set() });
const evolve = (account, { type, data }) => {
  if (type === "Opened") return { ...account, open: true };
  const balance = account.balance + (type === "Paid" ? data.amount : -data.amount);
  return { ...account, balance, payments: new Set(account.payments).add(data.payment) };
};
const decide = ({ type, data }, account) => {
  if (type === "Open") return account.open ? [] : { type: "Opened", data };
  if (!account.open) throw new Error("there is no such account");
  if (account.payments.has(data.payment)) return [];
  if (type === "Withdraw" && data.amount > account.balance) throw new Error("not enough money");
  return { type: type === "Pay" ? "Paid" : "Withdrawn", data };
};
const handle = DeciderCommandHandler({ decide, evolve, initialState });
const open = { type: "Open", data: { by: "emmett" } };
const pay = (amount, payment) => ({ type: "Pay", data: { amount, payment } });
const withdraw = (amount, payment) => ({ type: "Withdraw", data: { amount, payment } });
const balance = async (account) => {
  const read = await store.aggregateStream(account, { evolve, initialState });
  assert.equal(read.streamExists, true);
  return [read.state.balance, read.currentStreamVersion];
};

// Commands, from the first event of the store on.
const account = "account-1";
assert.equal((await handle(store, account, open)).nextExpectedStreamVersion, 0n);
assert.deepEqual(await balance(account), [0, 0n]);
await handle(store, account, pay(100, "a"));
await handle(store, account, withdraw(30, "b"));
assert.deepEqual((await handle(store, account, pay(100, "a"))).newEvents, []);
assert.deepEqual(await balance(account), [70, 2n]);

// Each of Emmett's packages has a class of its own for conflicts; they share the code.
const isConflict = (error) => error.errorCode === 412;

// What is refused writes nothing; a stream that is not as expected is a conflict.
await assert.rejects(handle(store, account, withdraw(71, "c")), /not enough money/);
const late = [{ type: "Paid", data: { amount: 1, payment: "late" } }];
for (const expectedStreamVersion of [1n, 7n, "STREAM_DOES_NOT_EXIST"]) {
  await assert.rejects(
    store.appendToStream(account, late, { expectedStreamVersion }),
    isConflict
  );
}
assert.deepEqual(await balance(account), [70, 2n]);

// Many at once: each conflict is decided anew on what the others wrote.
const conflicts = { retry: { retries: 100, minTimeout: 5, maxTimeout: 100, shouldRetryError: isConflict } };
const crowd = Array.from({ length: 20 }, (_, n) => handle(store, account, pay(1, `crowd-${n}`), conflicts));
await Promise.all(crowd);
assert.deepEqual(await balance(account), [90, 22n]);

/** Hears events until there are so many; a consumer whose node died goes on after what it heard. */
async function hear(from, count, startFrom = "BEGINNING") {
  const heard = [];
  while (heard.length < count) {
    const consumer = store.consumer({ from });
    const last = heard.at(-1)?.metadata.globalPosition;
    consumer.processor({
      startFrom: last === undefined ? startFrom : { position: last },
      stopAfter: () => heard.length === count,
      eachMessage: (event) => void heard.push(event),
    });
    await consumer.start().catch((error) => assert.equal(error.type, "unavailable"));
  }
  return heard;
}
const all = { stream: "$all", options: { filter: lib.streamNameFilter({ prefixes: ["account-"] }) } };
const first = await hear(all, 23);
assert.deepEqual(first.map(({ metadata }) => metadata.streamPosition), Array.from({ length: 23 }, (_, n) => BigInt(n)));
const second = await hear({ stream: account }, 23);
assert.deepEqual(second.map(({ metadata }) => metadata.eventId), first.map(({ metadata }) => metadata.eventId));
const after = await hear(all, 13, { position: first[9].metadata.globalPosition });
assert.equal(after[0].metadata.streamPosition, 10n);

// The leader dies: commands are sent again until they are answered, and each takes effect once.
const stubborn = { retry: { retries: 100, minTimeout: 50, maxTimeout: 500, factor: 1.5 } };
const live = hear(all, 24 + 40);
await handle(store, "account-2", open);
for (let n = 0; n < 40; n++) {
  if (n === 10) process.kill(Number(leader), "SIGKILL");
  await handle(store, "account-2", pay(n, `payment-${n}`), stubborn);
}
assert.deepEqual(await balance("account-2"), [780, 40n]);
assert.deepEqual(
  (await live).slice(24).map(({ data }) => data.payment),
  Array.from({ length: 40 }, (_, n) => `payment-${n}`)
);
console.log("emmett: fine");
await client.dispose();
