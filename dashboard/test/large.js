// A node that pretends a cluster of 100, with 10,000 streams and a million keys.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";

const names = Array.from({ length: 100 }, (_, i) => `n${i + 1}`);
const TYPES = { js: "text/javascript", css: "text/css", html: "text/html", svg: "image/svg+xml" };

function* lines(last) {
  const t = 1_800_000_000_000_000 + last * 100_000;
  const followers = names.slice(1).map((node) => ({ node, match: last, next: last + 1, state: "replicate" }));
  for (const node of names) {
    const leads = node === "n1";
    const log = { first: 1, last, commit: last, applied: last, terms: [{ index: 1, term: 1 }] };
    const role = { role: leads ? "leader" : "follower", term: 1, vote: "n1", leader: "n1" };
    yield { t, node, group: "kv", kind: "state", ...role, ...log, followers: leads ? followers : [] };
    if (leads) yield { t, node, group: "events", kind: "state", ...role, ...log, followers: [] };
    const append = { group: "kv", type: "AppendRequest", term: 1, index: last, entries: 1 };
    if (!leads) yield { t: t + 1, node: "n1", kind: "send", peer: node, ...append };
    const cache = { keys: 10_000, usedBytes: 1e6, maxBytes: 0, hits: last, misses: 1, commands: last };
    if (last % 3 === 0) yield { t, node, kind: "figures", cache, events: 1e6, streams: 10_000 };
  }
  const now = Date.now();
  yield { now, contacts: Object.fromEntries(names.map((node) => [node, { health: "alive", asked: now, answered: now }])) };
}

const holders = (i) => [names[i % 100], names[(i + 7) % 100]];
const node = (name) => ["name", name, "health", "alive", "primary-of", 3, "in-sets-of", 5, "planned", 5];
const vnode = (i) => ["primary", holders(i)[0], "in-sync", holders(i), "planned", holders(i)];
const answers = {
  "/api/ring": ["nodes", names.map(node), "vnodes", Array.from({ length: 256 }, (_, i) => vnode(i))],
  "/api/data/keys": { items: [], next: "", total: 1_000_000 },
  "/api/events": [],
  "/api/data/stream": { stream: "", snapshots: [] },
};

function feed(response) {
  const send = (all) => response.write([...all].map((line) => `data: ${JSON.stringify(line)}\n\n`).join(""));
  send([{ kind: "hello", node: "n1", now: Date.now(), nodes: Object.fromEntries(names.map((name) => [name, "."])) }]);
  let last = 0;
  while (last < 300) send(lines(++last));
  const timer = setInterval(() => send(lines(++last)), 100);
  response.on("close", () => clearInterval(timer));
}

export async function largeCluster() {
  const server = createServer((request, response) => {
    const path = request.url.split("?")[0];
    if (path === "/api/feed") return feed(response);
    if (answers[path]) return response.end(JSON.stringify(answers[path]));
    const file = path === "/" ? "index.html" : path.slice(1);
    response.setHeader("Content-Type", TYPES[file.split(".")[1]]);
    response.end(readFileSync(new URL(`../page/${file}`, import.meta.url)));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${server.address().port}/`;
}
