// A node whose feed and answers a test scripts, so that no test has to wait for data to become old.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

const NAMES = ["n1", "n2", "n3"];
const TYPES = { js: "text/javascript", css: "text/css", html: "text/html", svg: "image/svg+xml" };
const BATCH_MS = 100;

/** The cluster as the feed describes it: n1 leads, and everything is well. Tests change it in place. */
export function healthyCluster() {
  const node = (name) => ({
    health: "alive",
    /** How long ago the node last answered. */
    silenceMs: 0,
    state: { role: name === "n1" ? "leader" : "follower", term: 2, leader: "n1", commit: 10 },
    figures: { run: "first", ringNodesAlive: 3, events: 40, streams: 4, groups: [], projections: [] },
    answers: { ring: ring(NAMES), "data/keys": { items: [], next: "", total: 0 }, events: [] },
  });
  return { hasData: true, feedDelayMs: 0, nodes: Object.fromEntries(NAMES.map((name) => [name, node(name)])) };
}

/** The reply to RING SHOW of a node that sees these nodes alive. n2 is the primary of the one shard. */
export function ring(alive) {
  const counts = ["primary-of", 0, "in-sets-of", 1, "planned", 1];
  const node = (name) => ["name", name, "voter", 1, "health", alive.includes(name) ? "alive" : "dead", ...counts];
  const vnode = ["primary", "n2", "in-sync", ["n2", "n3"], "planned", ["n2", "n3"]];
  return ["nodes", NAMES.map(node), "vnodes", [vnode], "unavailable", alive.includes("n2") ? [] : [0]];
}

function* batch(cluster, isFirst) {
  const now = Date.now() - cluster.feedDelayMs;
  const contacts = {};
  for (const [index, [name, node]] of Object.entries(cluster.nodes).entries()) {
    const answered = now - node.silenceMs;
    contacts[name] = { health: node.health, asked: node.health === "alive" ? answered : now, answered };
    if (node.silenceMs && !isFirst) continue;
    const common = { t: answered * 1000 + index, node: name };
    const { commit } = node.state;
    const log = { vote: "", first: 1, last: commit, applied: commit, terms: [], followers: [] };
    for (const group of ["kv", "events"]) yield { ...common, kind: "state", group, ...log, ...node.state };
    const cache = { keys: 7, usedBytes: 1, maxBytes: 2, hits: 0, misses: 0, evicted: 0, clients: 1 };
    yield { ...common, kind: "figures", ageMs: 0, cache, ...node.figures };
    const latest = Math.floor(answered / 1000);
    const seconds = Array.from({ length: isFirst ? 150 : 1 }, (_, i) => latest - i).reverse();
    const sample = (second) => ({ second, seconds: node.sampleSeconds, systems: node.load(second), lookups: node.lookups });
    if (node.load) yield { node: name, load: seconds.map(sample) };
  }
  if (isFirst) yield* cluster.history ?? [];
  if (cluster.local) yield { local: cluster.local };
  yield { now, contacts };
}

function feed(cluster, response, served) {
  const send = (lines) => response.write([...lines].map((line) => `data: ${JSON.stringify(line)}\n\n`).join(""));
  // The viewer of `trimaran trace open` sends the lines of a file, and nothing else.
  if (cluster.file) return send([{ kind: "hello", file: true, nodes: {} }, ...cluster.file]), response.end();
  let announced = "";
  const hello = () => {
    const names = Object.keys(cluster.nodes);
    if (announced === names.join()) return;
    announced = names.join();
    const nodes = Object.fromEntries(names.map((name) => [name, `/${name}`]));
    send([{ kind: "hello", node: served, nodes, members: cluster.hasMembers, chaos: cluster.chaos, now: Date.now() }]);
  };
  hello();
  let isFirst = true;
  const timer = setInterval(() => {
    if (cluster.nodes[served].refuses) return response.destroy();
    if (cluster.stalled === served) return;
    hello();
    if (!cluster.hasData) return send([{}]);
    send(batch(cluster, isFirst));
    isFirst = false;
  }, BATCH_MS);
  response.on("close", () => clearInterval(timer));
}

/**
 * Serves the page as n1. A route without an answer never responds, and one with an `error` fails. An answer may be a
 * function of the request's fields, and one named "POST route" applies only to writes. With `isLost`, the
 * connection closes during the response.
 */
export async function serve(cluster) {
  const server = createServer(async (request, response) => {
    const path = request.url.split("?")[0];
    const [, node = "n1", route] = path.match(/^(?:\/(n\d))?\/api\/([\w/]+)/) ?? [];
    if (route && cluster.password && request.headers.authorization !== `Basic ${btoa(`:${cluster.password}`)}`) return response.writeHead(401).end("{}");
    if (cluster.nodes?.[node].refuses) return response.destroy();
    if (route === "feed") return feed(cluster, response, node);
    if (route) {
      const { answers } = cluster.nodes[node];
      let answer = answers[`${request.method} ${route}`] ?? answers[route];
      if (typeof answer === "function") {
        const query = Object.fromEntries(new URL(request.url, "http://n1").searchParams);
        answer = answer(request.method === "POST" ? await json(request) : query);
      }
      if (answer?.isLost) response.writeHead(200).write("{", () => response.destroy());
      else if (answer) response.writeHead(answer.error ? 503 : 200).end(JSON.stringify(answer));
      return;
    }
    const file = path === "/" ? "index.html" : path.split("/").at(-1);
    response.setHeader("Content-Type", TYPES[file.split(".")[1]]);
    response.end(readFileSync(new URL(`../page/${file}`, import.meta.url)));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return `http://127.0.0.1:${server.address().port}/`;
}
