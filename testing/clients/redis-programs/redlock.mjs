// Redlock: a second locker is refused until the first has let go, or its time is over.
import assert from "node:assert/strict";
import Redis from "ioredis";
import Redlock from "redlock";

const clients = [0, 1].map(() => new Redis(Number(process.argv[2]), "127.0.0.1"));
const [first, second] = clients.map((client) => new Redlock([client], { retryCount: 0 }));
// Redlock reports an error of the server as a lock that is taken, and emits this besides.
for (const each of [first, second]) each.on("clientError", (error) => assert.ifError(error));
const refused = { name: "LockError" };

const held = await first.lock("redlock:a", 30_000);
await assert.rejects(second.lock("redlock:a", 30_000), refused);
await held.extend(300_000);
assert.ok((await clients[0].pttl("redlock:a")) > 30_000);
await held.unlock();
await (await second.lock("redlock:a", 30_000)).unlock();

const forgotten = await first.lock("redlock:b", 1000);
const taken = await second.lockWithOptions("redlock:b", 30_000, { retryCount: 100, retryDelay: 100 });
await assert.rejects(forgotten.unlock(), refused);
await taken.unlock();

for (const client of clients) client.disconnect();
console.log("redlock: fine");
