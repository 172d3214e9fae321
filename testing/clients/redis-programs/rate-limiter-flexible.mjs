// rate-limiter-flexible: of twenty requests at once, five pass.
import assert from "node:assert/strict";
import Redis from "ioredis";
import { RateLimiterRedis, RateLimiterRes } from "rate-limiter-flexible";

const redis = new Redis(Number(process.argv[2]), "127.0.0.1");
const limiter = new RateLimiterRedis({ storeClient: redis, points: 5, duration: 300 });

const answers = await Promise.allSettled(Array.from({ length: 20 }, () => limiter.consume("ada")));
const refusals = answers.filter(({ status }) => status === "rejected").map(({ reason }) => reason);
assert.equal(refusals.length, 15);
for (const refusal of refusals) {
  assert.ok(refusal instanceof RateLimiterRes, refusal);
  assert.ok(refusal.msBeforeNext > 0);
}
assert.equal((await limiter.consume("grace")).remainingPoints, 4);

redis.disconnect();
console.log("rate-limiter-flexible: fine");
