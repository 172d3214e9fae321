// BullMQ: a round adds a job and waits until a worker has done it; see faults.py.
import { setTimeout as sleep } from "node:timers/promises";
import { Queue, Worker } from "bullmq";

const connection = { host: "127.0.0.1", port: Number(process.argv[2]) };
const queue = new Queue("jobs", { connection });
const worked = new Set();
// A job whose fetch was cut off returns when its lock has run out.
const patience = { lockDuration: 2000, stalledInterval: 1000, runRetryDelay: 100 };
const worker = new Worker("jobs", async (job) => void worked.add(job.data.round), { connection, ...patience });
for (const each of [queue, worker]) each.on("error", () => {});

for (let round = 0; ; round++) {
  try {
    await queue.add("job", { round });
    while (!worked.has(round)) await sleep(5);
    console.log("BullMQ done");
  } catch (error) {
    console.log("BullMQ failed", error.message);
  }
  await sleep(50);
}
