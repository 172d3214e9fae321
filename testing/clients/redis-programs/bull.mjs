// Bull: a job with a result, a delayed job, and a retry.
import assert from "node:assert/strict";
import Queue from "bull";

const queue = new Queue("{bull}", { redis: { host: "127.0.0.1", port: Number(process.argv[2]) } });
queue.on("error", (error) => assert.ifError(error));
const runs = [];
const work = {
  add: (job) => job.data.a + job.data.b,
  later: () => Date.now(),
  flaky: (job) => {
    if (job.attemptsMade === 0) throw new Error("the first attempt fails");
    return "second attempt";
  },
};
queue.process("*", async (job) => {
  runs.push(job.name);
  return work[job.name](job);
});
const result = async (job) => (await job).finished();

assert.equal(await result(queue.add("add", { a: 2, b: 3 })), 5);

const due = Date.now() + 500;
assert.ok((await result(queue.add("later", {}, { delay: 500 }))) >= due);

assert.equal(await result(queue.add("flaky", {}, { attempts: 2, backoff: 100 })), "second attempt");

assert.deepEqual(runs, ["add", "later", "flaky", "flaky"]);
assert.equal(await queue.getCompletedCount(), 3);

await queue.close();
console.log("bull: fine");
