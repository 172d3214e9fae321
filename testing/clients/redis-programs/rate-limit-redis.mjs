// rate-limit-redis, the store of express-rate-limit: Express answers the fourth request with 429.
import assert from "node:assert/strict";
import { once } from "node:events";
import express from "express";
import { rateLimit } from "express-rate-limit";
import Redis from "ioredis";
import { RedisStore } from "rate-limit-redis";

const redis = new Redis(Number(process.argv[2]), "127.0.0.1");
const store = new RedisStore({ sendCommand: (...words) => redis.call(...words) });
const server = express()
  .use(rateLimit({ store, limit: 3, windowMs: 300_000 }))
  .get("/", (request, response) => response.end())
  .listen(0, "127.0.0.1");
await once(server, "listening");

const answers = [];
for (let i = 0; i < 4; i++) answers.push(await fetch(`http://127.0.0.1:${server.address().port}/`));
assert.deepEqual(answers.map(({ status }) => status), [200, 200, 200, 429]);
assert.ok(Number(answers[3].headers.get("retry-after")) > 200);
assert.equal((await store.get("127.0.0.1")).totalHits, 4);

server.close();
server.closeAllConnections();
redis.disconnect();
console.log("rate-limit-redis: fine");
