// Bee-Queue: a job with a result, a delayed job, and a retry.
import assert from "node:assert/strict";
import Queue from "bee-queue";

const queue = new Queue("{bee}", {
  redis: { host: "127.0.0.1", port: Number(process.argv[2]) },
  activateDelayedJobs: true,
  delayedDebounce: 10,
});
queue.on("error", (error) => assert.ifError(error));
const runs = [];
const work = {
  add: (job) => job.data.a + job.data.b,
  later: () => Date.now(),
  flaky: (job) => {
    if (job.options.retries === 1) throw new Error("the first attempt fails");
    return "second attempt";
  },
};
await queue.ready();
queue.process(async (job) => {
  runs.push(job.data.name);
  return work[job.data.name](job);
});
// The queue's event comes through a channel; a job's own can pass before `save` has returned.
const result = (job) =>
  new Promise((resolve, reject) => {
    queue.once("job succeeded", (id, value) => resolve(value));
    job.save().catch(reject);
  });

assert.equal(await result(queue.createJob({ name: "add", a: 2, b: 3 })), 5);

const due = Date.now() + 500;
assert.ok((await result(queue.createJob({ name: "later" }).delayUntil(due))) >= due);

assert.equal(await result(queue.createJob({ name: "flaky" }).retries(1)), "second attempt");

assert.deepEqual(runs, ["add", "later", "flaky", "flaky"]);
assert.equal((await queue.checkHealth()).succeeded, 3);

await queue.close();
console.log("bee-queue: fine");
