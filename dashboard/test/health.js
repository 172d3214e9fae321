// The Cluster view: the verdict, the charts, the demo's writes, fault injection and the help panel.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { inspect, open, row, rows, until } from "./harness.js";
import { healthyCluster, serve } from "./scripted.js";

const shows = (page, selector, pattern) =>
  until(`${pattern} in ${selector}`, async () => pattern.test(await page.innerText(selector)));

/** A cluster in which each node serves 10 requests per second to each system. One request of n3 takes 80 ms, and the others 2 ms. */
export function busyCluster() {
  const cluster = { ...healthyCluster(), chaos: true, local: { faults: [] } };
  for (const node of Object.values(cluster.nodes)) {
    const latency = node === cluster.nodes.n3 ? { 2000: 9, 80000: 1 } : { 2000: 10 };
    const counts = { requests: 10, errors: 0, timed: 10, latency };
    node.load = () => ({ kv: counts, cache: counts, events: counts });
    node.figures.ring = { nodes: 3, vnodes: 256, unavailable: 0, degraded: 0 };
  }
  return cluster;
}

async function verdicts(cluster, page) {
  const { n1, n2, n3 } = cluster.nodes;
  const verdict = (pattern) => shows(page, "#verdict h2", pattern);
  await verdict(/^The cluster is serving$/);

  n2.figures.isCacheNearlyFull = true;
  await shows(page, "#system-cache", /Degraded\s+nearly full on n2, and cannot evict keys: run trimaran ring add/);
  n2.figures.isCacheNearlyFull = false;
  n1.figures.ring.tooFull = 1;
  await shows(page, "#system-cache", /too full to replace a failed node/);
  n1.figures.ring.tooFull = 0;
  await verdict(/^The cluster is serving$/);

  // The nodes have not noticed these partitions yet.
  n1.figures.links = "n2=cut";
  await verdict(/^The cluster is serving, but is degraded$/);
  n3.figures.links = "n1=cut";
  await shows(page, "#system-kv", /Not serving\s+the leader n1 is partitioned from the majority/);
  n1.figures.links = n3.figures.links = "";

  n2.silenceMs = n3.silenceMs = 9_000;
  await page.reload();
  await shows(page, "#verdict", /not known whether the cluster is serving\s+Waiting for current data from n2, n3/);
  n2.silenceMs = 0;

  Object.assign(n3, { health: "dead", silenceMs: 1_000 });
  await verdict(/^The cache is serving only some of its keys$/);
  n3.health = "starting";
  await verdict(/^The cluster is serving, but is degraded$/);
  for (const node of [n1, n2]) node.figures.ringNodesAlive = 2;
  n3.health = "dead";
  await verdict(/^The cluster is serving, but is degraded$/);
  await shows(page, "#system-kv", /n1 leads; n3 is down/);

  Object.assign(n1.state, { role: "pre-candidate", leader: "" });
  Object.assign(n2, { health: "dead", silenceMs: 1_000 });
  n1.figures.ringNodesAlive = 1;
  n1.figures.ring.unavailable = 256;
  await verdict(/^The cluster is not serving$/);
  await shows(page, "#system-events", /no majority: n2 and n3 are down/);

  // Nodes that merely do not respond may have elected a leader.
  for (const node of [n2, n3]) node.health = "silent";
  await verdict(/^It is not known whether the cluster is serving$/);
  await shows(page, "#verdict", /minority's view/);

  Object.assign(cluster.nodes, busyCluster().nodes);
  await verdict(/^The cluster is serving$/);
  cluster.feedDelayMs = 60_000;
  await verdict(/^It is not known whether the cluster is serving$/);
  await shows(page, "#system-kv", /unknown/);
}

async function charts(cluster, page) {
  const { n1, n2, n3 } = cluster.nodes;
  await shows(page, "#system-kv", /requests\/s\s+30\s+errors\/s\s+0\s+p50 latency\s+2 ms\s+p99 latency\s+80 ms/);
  cluster.local.faults.push({ atMs: Date.now() - 40_000, fault: "pause", node: "n1", to: "", seconds: 10 });
  await shows(page, "#load .labels", /n1 paused/);

  for (const node of [n1, n2, n3]) Object.assign(node.state, { role: node === n2 ? "leader" : "follower", term: 3, leader: "n2" });
  await page.click('a[aria-label="Key-value store: n2 was elected for term 3"]');
  await until("the Raft view", () => /#\/raft\?.*t=\d+/.test(page.url()));

  for (const node of [n1, n2, n3]) node.load = () => ({ kv: { requests: 10, errors: 5, timed: 10 } });
  await page.goto(page.url().split("#")[0]);
  await shows(page, "#system-kv", /Degraded[^]*50% of recent requests failed/);
  assert.match(await page.innerText("#system-kv"), /p99 latency\s+–/, "these nodes send no histograms");
  const drawn = await page.locator("#load path.line").first().evaluate((path) => path.getBBox().width);
  assert.ok(drawn > 990, `a new page draws only ${drawn / 10}% of the history`);
  await page.hover("#load .plots", { position: { x: 40, y: 60 } });
  await shows(page, "#load h2", /at \d\d:\d\d:\d\d/);
  await page.click("text=10 min");
  await until("a longer axis", () => page.$eval("#load path.line", (path) => path.getBBox().width < 300));
}

async function outagesAndLayout(cluster, page) {
  const now = 1000 * Math.floor(Date.now() / 1000);
  const health = (node, agoMs, health) => ({ kind: "health", t: 1000 * (now - agoMs), node, health, links: "" });
  const kill = (node, agoMs) => ({ atMs: now - agoMs, fault: "kill", node, to: "", seconds: 5 });
  cluster.history = [health("n1", 100_000, "silent"), health("n1", 50_000, "alive")];
  // The samples of n1 show that only the dashboard was stalled this time.
  cluster.history.push(health("n1", 30_000, "silent"), health("n1", 15_000, "alive"));
  const usual = cluster.nodes.n1.load();
  cluster.nodes.n1.load = (second) => (1000 * second >= now - 100_000 && 1000 * second < now - 60_000 ? {} : usual);
  cluster.history.push(health("n2", 40_000, "dead"), health("n2", 10_000, "alive"));
  cluster.local.faults.push(kill("n2", 40_000), kill("n3", 39_000));
  // No dashboard was open during the outage of n3, so only its samples show when it was back.
  const since = (agoMs) => (second) => (1000 * second < now - agoMs ? {} : usual);
  [cluster.nodes.n2.load, cluster.nodes.n3.load] = [since(12_000), since(19_000)];
  await page.setViewportSize({ width: 390, height: 800 });
  await page.reload();
  await row(page, "Faults and elections", ([, text]) => text?.startsWith("n3 killed"));
  const listed = (await rows(page, "Faults and elections")).map(([, text]) => text);
  assert.deepEqual(listed, ["n3 killed for 20 s", "n2 killed for 30 s", "no data from n1 for 40 s"]);

  const box = (selector) => page.locator(selector).boundingBox();
  const [upper, lower] = [await box('.labels :text("n2 killed")'), await box('.labels :text("n3 killed")')];
  assert.ok(upper.y + upper.height <= lower.y, "two labels overlap");
  assert.ok((await box('button[data-node="n3"]')).y < 700, "the nodes are not on the first screen");
  await page.keyboard.press("2");
  await row(page, "Nodes", ([, role]) => role === "leader");
  await until("no table is cut off", () => page.$$eval(".table", (all) => all.every((each) => each.scrollWidth <= each.clientWidth + 1)));
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.waitForSelector('th:text-is("term")');
  assert.equal(await page.isVisible('th:text-is("diverges at")'), false, "an empty column is shown");
}

async function faultsBeforeARestart(cluster, page) {
  const now = Date.now();
  const load = cluster.nodes.n1.load();
  for (const node of Object.values(cluster.nodes)) node.load = (second) => (1000 * second < now - 10_000 ? {} : load);
  cluster.local.faults.push({ atMs: now - 40_000, fault: "pause", node: "n2", to: "", seconds: 5 });
  cluster.local.faults.push({ atMs: now - 30_000, fault: "kill", node: "n3", to: "", seconds: 5 });
  await page.reload();
  await page.waitForSelector("#load path.line", { state: "attached" });
  await row(page, "Faults and elections", ([, text]) => text?.startsWith("n3 killed"));
  const listed = (await rows(page, "Faults and elections")).map(([, text]) => text);
  assert.deepEqual(listed, ["n3 killed for 5 s", "n2 paused for 5 s"]);
}

async function lostWrites(cluster, page) {
  const kv = { acknowledged: 1_200, failed: 3 };
  cluster.local.demo = { atMs: Date.now() - 20_000, systems: { kv } };
  await shows(page, "#writes", /1,200\s+as of [2-5]\d s ago\s+Lost\s+unknown/);
  Object.assign(kv, { checked: 1_100, lost: 2, checkedAtMs: Date.now() });
  await shows(page, "#writes", /Lost\s+2\s+Key-value store: 2\s+1,100 read back in the last \d+ s/);
}

async function faults(cluster, page) {
  const { n1, n2 } = cluster.nodes;
  const sent = async (action) => (await Promise.all([page.waitForRequest(/api\/fault/), action()]))[0];

  // The node never answers, and the fault is shown nevertheless.
  await page.press('button[data-node="n1"]', "Enter");
  await inspect(page, "fault-menu");
  let request = await sent(() => page.keyboard.press("Enter"));
  assert.deepEqual(request.postDataJSON(), { fault: "kill", node: "n1", to: "", seconds: "30" });
  assert.match(request.url(), /\/n2\/api/, "a node must not be asked to kill itself");
  await shows(page, 'button[data-node="n1"]', /killing/);
  assert.equal(await page.evaluate(() => document.activeElement.dataset.node), "n1");
  cluster.local.faults.push({ atMs: Date.now(), fault: "kill", node: "n1", to: "", seconds: 30 });
  await shows(page, 'button[data-node="n1"]', /killed · [12]\d s/);
  cluster.local.faults.push({ atMs: Date.now(), fault: "resume", node: "n1", to: "", seconds: 0 });

  n1.answers.fault = { error: "n2 is not running" };
  await page.click('button[data-link="n2 n3"]');
  await page.selectOption('select[aria-label="Duration"]', "120");
  request = await sent(() => page.click("button:text-is('Partition')"));
  assert.deepEqual(request.postDataJSON(), { fault: "cut", node: "n2", to: "n3", seconds: "120" });
  await shows(page, "#faults .outcome", /Error: n2 is not running/);

  Object.assign(n2.figures, { links: "n3=cut", linkFaultsMs: { n3: 90_000 } });
  await shows(page, 'button[data-link="n2 n3"]', /n2→n3 cut · 1:[23]\d/);
  request = await sent(() => page.click('button[aria-label="Heal n2–n3"]'));
  assert.deepEqual(request.postDataJSON(), { fault: "heal", node: "n2", to: "n3", seconds: "" });

  await page.setViewportSize({ width: 390, height: 800 });
  await until("the page fits a phone", () => page.evaluate(() => document.documentElement.scrollWidth <= 390));
}

/** A busy page's estimate of the cluster's time can be earlier than the newest entry in the log. */
async function replacedFault(cluster, page) {
  const pause = { atMs: Date.now(), fault: "pause", node: "n1", to: "", seconds: 600 };
  cluster.local.faults.push(pause);
  await shows(page, 'button[data-node="n1"]', /paused/);
  cluster.local.faults.push({ ...pause, atMs: pause.atMs + 300_000, fault: "kill" });
  await shows(page, 'button[data-node="n1"]', /killed/);
}

async function killButton(cluster, page) {
  const { n1, n2, n3 } = cluster.nodes;
  const button = page.getByRole("button", { name: "Kill the leader" });
  await shows(page, "#verdict h2", /^The cluster is serving$/);
  assert.equal(await button.count(), 1, "the Cluster view has no button that kills the leader");
  for (const [width, height] of [[390, 844], [1366, 768]]) {
    await page.setViewportSize({ width, height });
    for (const view of ["2", "1"]) {
      await page.keyboard.press(view);
      const box = await button.boundingBox();
      assert.ok(box.y + box.height < height && box.x + box.width < width, "the button is not on the first screen");
    }
  }

  for (const node of [n1, n2, n3]) Object.assign(node.state, { role: node === n2 ? "leader" : "follower", term: 3, leader: "n2" });
  await shows(page, "#leader", /Key-value store: n2 leads/);
  assert.deepEqual(await page.$$eval(".member.leader", (all) => all.map((each) => each.dataset.node)), ["n2"]);
  let kills = 0;
  n1.answers.fault = () => (++kills === 1 ? { said: "kill n2 for 30 s" } : { error: "n2 is not running" });
  await button.dblclick();
  await shows(page, "#faults .outcome", /kill n2 for 30 s/);
  await until("the fault is no longer pending", async () => !/killing/.test(await page.innerText('button[data-node="n2"]')));
  for (const key of ["5", "k", "h", "1"]) await page.keyboard.press(key);
  assert.equal(kills, 1, "a double click, or a key in the Data view, has injected a fault");
  const [request] = await Promise.all([page.waitForRequest(/api\/fault/), button.click()]);
  assert.deepEqual(request.postDataJSON(), { fault: "kill", node: "n2", to: "", seconds: "" });
  await shows(page, ".dock", /Error: n2 is not running/);

  await page.keyboard.press("ArrowLeft");
  assert.ok(await button.isDisabled(), "the leader of a past moment can be killed");
  await page.keyboard.press("l");
  cluster.chaos = false;
  await page.reload();
  await shows(page, "#leader", /n2 leads/);
  assert.equal(await button.count(), 0, "the button is offered although faults are disabled");
}

/** Returns the texts in the charts that another text or a marker overlaps, or that an outage's line crosses. */
function overlaps() {
  const boxes = [];
  const walker = document.createTreeWalker(document.querySelector("#load .lanes"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const range = new Range();
    range.selectNode(walker.currentNode);
    const title = walker.currentNode.parentElement.closest("b");
    const isOpaque = title && getComputedStyle(title).backgroundColor !== "rgba(0, 0, 0, 0)";
    if (range.toString().trim()) boxes.push({ text: range.toString(), box: range.getBoundingClientRect(), isOpaque });
  }
  const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  const meets = (box, selector) => [...document.querySelectorAll(selector)].some((each) => meet(box, each.getBoundingClientRect()));
  return boxes
    .filter(
      ({ box, isOpaque }) =>
        boxes.some((other) => other.box !== box && meet(box, other.box)) || meets(box, ".clipped") || (!isOpaque && meets(box, ".outage")),
    )
    .map(({ text }) => text);
}

async function quickFailovers(cluster, page) {
  const now = Math.floor(Date.now() / 1000);
  const ages = [108, 104, 60, 12, 9, 6];
  const usual = cluster.nodes.n1.load();
  const burst = { requests: 900, errors: 0, timed: 900, latency: { 1500000: 900 } };
  cluster.nodes.n1.load = (second) => (ages.includes(now - second) ? { kv: burst, cache: burst, events: burst } : usual);
  cluster.local.faults = ages.map((age, i) => ({ atMs: 1000 * (now - age), fault: "kill", node: `n${1 + (i % 3)}`, to: "", seconds: 2 }));
  await page.reload();
  await shows(page, "#load", /killed[^]*peak/);
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    assert.deepEqual(await page.evaluate(overlaps), [], `labels overlap at a width of ${width}`);
  }
}

async function help(cluster, page) {
  await page.press("#faults a[aria-haspopup]", "Enter");
  await shows(page, "dialog", /Pause freezes a node/);
  assert.match(await page.getAttribute('dialog a:text("The fault command")', "href"), /\/manual\/faults\.md$/);
  await page.keyboard.press("Escape");
  await until("the panel is closed", () => !page.url().includes("help="));
}

export const healthStories = Object.entries({
  "the verdict follows the cluster, and admits what it cannot know": verdicts,
  "the charts have a history, faults and elections": charts,
  "an outage lasts until the node is back, and the views fit a phone": outagesAndLayout,
  "a fault does not last until the next start of the cluster": faultsBeforeARestart,
  "a fault replaces the node's previous fault": replacedFault,
  "the leader is marked, and a button kills it if faults are enabled": killButton,
  "no labels overlap after several quick failovers": quickFailovers,
  "lost writes, the help panel, and faults of nodes and links": async (cluster, page) => {
    for (const story of [lostWrites, help, faults]) await story(cluster, page);
  },
}).map(([name, story]) => [
  name,
  async () => {
    const cluster = busyCluster();
    const page = await open(await serve(cluster));
    page.expectsFailures = true;
    await story(cluster, page);
    await page.close();
  },
]);

/** Every manual page and section that the help panel names exists. */
export function manualPagesExist() {
  const source = readFileSync(new URL("../src/help.ts", import.meta.url), "utf8");
  for (const [, path, anchor] of source.matchAll(/"([\w/-]+\.md)(?:#([\w-]+))?"/g)) {
    const headings = readFileSync(`${dirname(process.env.TRIMARAN)}/docs/${path}`, "utf8").match(/^#+ .*/gm);
    const anchors = headings.map((each) => each.toLowerCase().replaceAll(/^#+ |[^\w -]/g, "").replaceAll(" ", "-"));
    assert.ok(!anchor || anchors.includes(anchor), `docs/${path} has no section ${anchor}`);
  }
}

/** The real demo reports load on each system, and has read its writes back. */
export async function demoHealth(page) {
  await shows(page, "#verdict h2", /^The cluster is serving/);
  for (const system of ["kv", "cache", "events"]) await shows(page, `#system-${system}`, /\w+\/s\s+[1-9][^]*errors\/s/);
  await shows(page, "#writes", /Acknowledged writes\s+[1-9][^]*Lost\s+0\s+[1-9][\d,]* read back/);
}

/** A link in the help panel opens the manual from the real node. */
export async function realManual(page) {
  await page.press("#faults a[aria-haspopup]", "Enter");
  const manual = await open(await page.locator('dialog a:text("Injecting faults")').first().evaluate((link) => link.href));
  await shows(manual, ":target", /^Injecting faults$/);
  await inspect(manual, "manual");
  await manual.click("text=Contents of the manual");
  await shows(manual, "h1", /^The Trimaran manual$/);
  await manual.close();
  await page.keyboard.press("Escape");
}

export async function realLinkFault(page) {
  const links = (node, wanted) => row(page, "Key-value store", (cells) => cells[0] === node && cells[5] === wanted);
  await page.click('button[data-link="n2 n3"]');
  await page.click('button[data-fault="cut"]');
  await shows(page, "#faults .outcome", /cut n2-n3 for/);
  await shows(page, 'button[data-link="n2 n3"]', /^cut · \d+:\d\d$/);
  await links("n2", "cut to n3");
  await links("n1", "");
  await page.click('button[aria-label="Heal n2–n3"]');
  await links("n2", "");
  await links("n3", "");
}
