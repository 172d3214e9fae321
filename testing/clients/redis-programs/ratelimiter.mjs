// ratelimiter: nothing remains for the fourth request.
import assert from "node:assert/strict";
import { promisify } from "node:util";
import Redis from "ioredis";
import Limiter from "ratelimiter";

const redis = new Redis(Number(process.argv[2]), "127.0.0.1");
async function remaining(id) {
  const limiter = new Limiter({ id, db: redis, max: 3, duration: 300_000 });
  return (await promisify(limiter.get).call(limiter)).remaining;
}

for (const expected of [3, 2, 1, 0]) assert.equal(await remaining("ada"), expected);
assert.equal(await remaining("grace"), 3);

redis.disconnect();
console.log("ratelimiter: fine");
