// BullMQ: a job with a result, a delayed job, a retry, and a flow whose parent waits for its children.
import assert from "node:assert/strict";
import { FlowProducer, Queue, QueueEvents, Worker } from "bullmq";

const connection = { host: "127.0.0.1", port: Number(process.argv[2]) };
const name = "{bullmq}";
const runs = [];
const work = {
  add: (job) => job.data.a + job.data.b,
  later: () => Date.now(),
  flaky: (job) => {
    if (job.attemptsMade === 0) throw new Error("the first attempt fails");
    return "second attempt";
  },
  part: (job) => job.data.n,
  total: async (job) => Object.values(await job.getChildrenValues()).reduce((a, b) => a + b),
};

const queue = new Queue(name, { connection });
const flows = new FlowProducer({ connection });
const events = new QueueEvents(name, { connection, lastEventId: "0" });
const worker = new Worker(
  name,
  async (job) => {
    runs.push(job.name);
    return work[job.name](job);
  },
  { connection },
);
const all = [worker, events, flows, queue];
for (const each of all) each.on("error", (error) => assert.ifError(error));
const result = async (job) => (await job).waitUntilFinished(events);

assert.equal(await result(queue.add("add", { a: 2, b: 3.5 })), 5.5);

const due = Date.now() + 500;
assert.ok((await result(queue.add("later", {}, { delay: 500 }))) >= due);

const twice = { attempts: 2, backoff: { type: "fixed", delay: 100 } };
assert.equal(await result(queue.add("flaky", {}, twice)), "second attempt");

const children = [10, 20].map((n) => ({ name: "part", queueName: name, data: { n } }));
const flow = await flows.add({ name: "total", queueName: name, children });
assert.equal(await result(flow.job), 30);

assert.deepEqual(runs, ["add", "later", "flaky", "flaky", "part", "part", "total"]);
const left = await queue.getJobCounts("active", "delayed", "failed", "completed");
assert.deepEqual(left, { active: 0, delayed: 0, failed: 0, completed: 6 });

for (const each of all) await each.close();
console.log("bullmq: fine");
