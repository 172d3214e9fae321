// The page never shows something false: each story gives it partial or old data, and reads what it says.
import assert from "node:assert/strict";
import { inspect, open, row, rows, until } from "./harness.js";
import { healthyCluster, ring, serve } from "./scripted.js";

const text = (page, selector = "main") => page.innerText(selector);
const shows = (page, pattern, selector) => until(pattern, async () => pattern.test(await text(page, selector)));
const isOnly = (page, table, word) => row(page, table, (cells) => cells.join() === word);
const view = (page, name) => page.evaluate((hash) => (location.hash = hash), `#/${name}`);

async function beforeAnyData(cluster, visit) {
  cluster.hasData = false;
  cluster.nodes.n1.answers = {};
  const page = await visit("events");
  await shows(page, /served by n1/, "header");
  await shows(page, /Waiting for current data/);
  assert.match(await text(page), /Events in the store\s+unknown/);
  for (const table of ["Subscriptions", "Projections", "Events"]) await isOnly(page, table, "unknown");
  await view(page, "cache");
  for (const table of ["Ring", "Caches", "Hot keys"]) await isOnly(page, table, "unknown");
  assert.doesNotMatch(await text(page), /\b0\b|none/);
}

async function servedByAnIsolatedNode(cluster, visit) {
  const { n1, n2, n3 } = cluster.nodes;
  n1.figures.ringNodesAlive = 1;
  n1.answers.ring = ring(["n1"]);
  n1.answers["data/keys"] = { error: "etcdserver: no leader" };
  for (const node of [n2, n3]) {
    Object.assign(node.state, { role: node === n2 ? "leader" : "follower", term: 3, leader: "n2" });
    node.figures.ringNodesAlive = 2;
    node.answers.ring = ring(["n2", "n3"]);
  }
  const page = await visit("cache");
  await shows(page, /As seen by n2[^]* 0 unavailable/);
  const drawn = await page.locator(".ring .hue1 .primary").first().evaluate((path) => path.getTotalLength() / (2 * Math.PI * 132));
  assert.ok(drawn > 0.99, `one shard fills ${drawn} of the ring`);
  await view(page, "cluster");
  await shows(page, /n2 leads term 3\. Not following this leader: n1\./);
  await view(page, "data");
  await shows(page, /in the store[^]*As seen by n2/);
  await view(page, "events");
  await shows(page, /Latest events[^]*As seen by n2/);
}

async function onlyTheMinorityAnswers(cluster, visit) {
  const { n1, n2, n3 } = cluster.nodes;
  Object.assign(n1.state, { role: "pre-candidate", leader: "" });
  n1.answers.ring = ring(["n1"]);
  n1.figures.projections = [{ name: "orders", state: "running", position: 40, quarantined: 0, atMs: 9e12 }];
  for (const node of [n2, n3]) Object.assign(node, { health: "silent", silenceMs: 9_000 });
  const page = await visit("cache");
  await shows(page, /Only 1 of 3 nodes respond to n1/);
  await shows(page, /minority's view: n1 sees only 1 of 3 voters/);
  await row(page, "Caches", (cells) => cells[0] === "n2" && /\d+ s ago/.test(cells.at(-1)));
  await inspect(page, "minority");
  await view(page, "events");
  await isOnly(page, "Projections", "orders,unknown,unknown,0,");
  await isOnly(page, "Subscriptions", "unknown");
  await shows(page, /in the store\s+unknown[^]*newer data may be missing/);
}

async function oldDataHasItsAge(cluster, visit) {
  const { n1, n3 } = cluster.nodes;
  n3.silenceMs = 9_000; // The serving node is still waiting for its answer.
  n1.figures.projections = [{ name: "orders", state: "running", position: 1, quarantined: 0, atMs: Date.now() - 30_000 }];
  const page = await visit("cluster");
  await row(page, "Key-value store", (cells) => /^n3,unknown,was 2,was 10,unknown,,\d+ s ago$/.test(cells.join()));
  await view(page, "data");
  await shows(page, /0 in the store/);
  n1.answers["data/keys"] = { error: "etcdserver: request timed out" };
  await shows(page, /Stale: last updated .* ago\. etcdserver: request timed out/);
  await view(page, "raft");
  await row(page, "Nodes", (cells) => cells[1] === "unknown" && /s ago/.test(cells.at(-1)));
  await inspect(page, "stale");
  await view(page, "events");
  await row(page, "Projections", (cells) => /^orders,unknown,unknown,was 0,\d+ s ago$/.test(cells.join()));
  n1.figures.projections = [{ name: "orders", state: "running", position: 1, quarantined: 0, atMs: 9e12, lagMs: 42_500 }];
  await row(page, "Projections", (cells) => cells[2].endsWith(" (42 s)"));
}

async function aFeedThatIsAMinuteBehind(cluster, visit) {
  cluster.feedDelayMs = 60_000;
  const page = await visit("cluster");
  await shows(page, /Not live: this page was last updated \d\d+ s ago/);
  assert.equal(await page.locator('button[aria-pressed="true"]').count(), 0);
  assert.deepEqual((await rows(page, "Key-value store")).map((cells) => cells[1]), ["unknown", "unknown", "unknown"]);
  cluster.feedDelayMs = 0;
  await row(page, "Key-value store", (cells) => cells[1] === "leader");
  await page.waitForSelector('button[aria-pressed="true"]');
}

async function aFollowerSampledAfterItsLeader(cluster, visit) {
  const page = await visit("cluster");
  await row(page, "Key-value store", (cells) => cells[1] === "leader");
  cluster.nodes.n2.state.commit = 12;
  cluster.nodes.n3.state.term = 7; // Arrives in the same batch, and shows that the page has it.
  const table = await until("the batch", async () => {
    const cells = await rows(page, "Key-value store");
    return cells[2][2] === "7" && cells;
  });
  assert.deepEqual(table.slice(0, 2).map((cells) => cells[3]), ["10", "10"]);
}

async function aRateSurvivesANodeThatJoins(cluster, visit) {
  const { n1, n2, n3 } = cluster.nodes;
  n1.load = () => ({ cache: { requests: 10, errors: 0, timed: 0 } });
  Object.assign(n2, { sampleSeconds: 4, load: () => ({ cache: { requests: 40, errors: 0, timed: 0 } }) });
  n1.lookups = { hits: 7, misses: 0 };
  const page = await visit("cache");
  const seen = [];
  const reaches = (wanted) =>
    until(`${wanted} commands per second`, async () => {
      seen.push(Number((await text(page)).match(/Commands per second: (\d+)/)?.[1] ?? 0));
      return Math.abs(seen.at(-1) - wanted) <= 3;
    });
  await reaches(20);
  await shows(page, /Hit ratio: 100%\s+100%\s+0\s/);
  const widths = (selector) => page.$$eval(selector, (all) => all.map((each) => each.getBBox().width));
  await until("the whole history", async () => (await widths(".charts path.line")).join() === "1000,1000");
  assert.ok(await page.locator(".charts .gap").count(), "the charts lack the counts of n3");
  n3.load = n1.load;
  await reaches(25);
  assert.ok(Math.max(...seen) < 40, `${Math.max(...seen)} commands per second`);
}

async function theHeaderAgreesWithTheRing(cluster, visit) {
  for (const node of Object.values(cluster.nodes)) node.figures.ring = { nodes: 3, vnodes: 1, unavailable: 0, degraded: 1 };
  cluster.nodes.n1.answers.ring = ring(["n1", "n3"]);
  const page = await visit("cache");
  await row(page, "Caches", ([node]) => node === "n1");
  await shows(page, / 1 unavailable/);
  await shows(page, /Not serving/, "header");
  cluster.nodes.n1.answers.ring = { error: "timed out" };
  await row(page, "Ring", ([, health]) => health === "was alive");
  await view(page, "raft?scene=minority");
  await shows(page, /Now: degraded/, "header");
}

async function aMemberIsReplaced(cluster, visit) {
  const member = (name, state, waitsFor = "") => ({ name, state, address: `${name}:2380`, reachable: true, waitsFor });
  const names = async (table) => (await rows(page, table)).map(([name]) => name).join();
  const { n1, n3 } = cluster.nodes;
  cluster.hasMembers = true;
  n1.answers.members = [member("n1", "voter"), member("n2", "voter"), member("n3", "voter")];
  const page = await visit("cluster");
  await until("three members", async () => (await names("Members")) === "n1,n2,n3");

  cluster.nodes.n4 = structuredClone(n3);
  n1.answers.members.push(member("n4", "joining", "events: 61 % copied"));
  await row(page, "Members", (cells) => cells.join() === "n4,joining,n4:2380,yes,events: 61 % copied");
  await until("n4 in the group", async () => (await names("Key-value store")) === "n1,n2,n3,n4");

  delete cluster.nodes.n3;
  await until("n3 has left the group", async () => (await names("Key-value store")) === "n1,n2,n4");
  assert.doesNotMatch(await text(page), /nodes respond/);
}

/** Each story is a function without arguments. */
export const stories = Object.entries({
  "values are unknown before any data": beforeAnyData,
  "an isolated node's page shows the majority's view": servedByAnIsolatedNode,
  "a minority's view is labelled": onlyTheMinorityAnswers,
  "stale data has its age": oldDataHasItsAge,
  "a page that is behind is not live": aFeedThatIsAMinuteBehind,
  "no follower is ahead of its leader": aFollowerSampledAfterItsLeader,
  "a rate does not jump when a node joins": aRateSurvivesANodeThatJoins,
  "the header agrees with the ring": theHeaderAgreesWithTheRing,
  "members join and leave": aMemberIsReplaced,
}).map(([name, story]) => [
  name,
  async () => {
    const cluster = healthyCluster();
    let page;
    await story(cluster, async (hash) => {
      page = await open(`${await serve(cluster)}#/${hash}`);
      page.expectsFailures = true;
      return page;
    });
    await page.close();
  },
]);
