// The replays of Raft and of the ring, the viewer's support for hunts, and saved files. No test needs a JVM.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { pathToFileURL } from "node:url";
import { inspect, open, row, until } from "./harness.js";
import { healthyCluster, serve } from "./scripted.js";

const HOSTILE = `</script><!--<script>alert(1)</script><img src=x onerror="alert(1)">`;

/** The crash of a leader, recorded from `trimaran demo`. */
const FAILOVER = readFileSync(new URL("failover.ndjson", import.meta.url), "utf8").trim().split("\n").map((line) => JSON.parse(line));

const shows = (page, selector, pattern) => until(pattern, async () => pattern.test(await page.textContent(selector)));
const sentences = (page) => page.locator('[aria-label="Steps"] span').allTextContents();
const goTo = (page, text) => page.locator('[aria-label="Steps"] a', { hasText: text }).first().click();

/** Opens these lines as `trimaran trace open` does. */
async function view(lines, hash = "#/raft") {
  return open((await serve({ file: lines })) + hash);
}

function assertInOrder(actual, patterns) {
  let next = 0;
  for (const pattern of patterns) {
    next = 1 + actual.findIndex((text, i) => i >= next && pattern.test(text));
    assert.ok(next > 0, `${pattern} is missing or out of order in:\n${actual.join("\n")}`);
  }
}

async function aFailoverIsOffered() {
  const cluster = healthyCluster();
  const { n1, n2, n3 } = cluster.nodes;
  const page = await open(`${await serve(cluster)}#/raft`);
  await shows(page, "main", /No failover has been recorded/);
  Object.assign(n2.state, { role: "candidate", term: 3, leader: "" });
  await row(page, "Nodes", ([, role]) => role === "candidate");
  for (const node of [n1, n2, n3]) Object.assign(node.state, { role: node === n2 ? "leader" : "follower", term: 3, leader: "n2" });
  await shows(page, '[aria-label="Failover"]', /Key-value store: n2 was elected for term 3/);
  await page.click("text=Replay the election");
  await shows(page, "#sentence", /Before the failover, n1 is the leader of term 2/);
  // These nodes record no timers, as in release 0.2.0, so none may be drawn.
  assert.equal(await page.locator(".scene .timer").count(), 0);
  await page.keyboard.press("Escape");
  await page.click("text=Dismiss");
  await page.waitForSelector('[aria-label="Failover"]', { state: "detached" });
  await page.close();
}

async function anIncompleteMomentIsMarked() {
  const cluster = healthyCluster();
  const { n2, n3 } = cluster.nodes;
  for (const node of [n2, n3]) node.silenceMs = 60_000;
  const page = await open(`${await serve(cluster)}#/raft`);
  await row(page, "Nodes", ([, role]) => role === "leader");
  assert.equal(await page.locator("#lagging").count(), 0);
  await page.keyboard.press("ArrowLeft");
  await shows(page, "#lagging", /may still change. Waiting for the trace of n2, n3 …/);
  n2.silenceMs = 0;
  await shows(page, "#lagging", /the trace of n3 …/);
  n3.health = "dead";
  await until("a complete moment", async () => (await page.locator("#lagging").count()) === 0);
  await page.close();
}

async function aRealFailoverIsNarrated() {
  const page = await view(FAILOVER);
  await page.click("text=wins term");
  assertInOrder(await sentences(page), [
    /^The leader n\d goes down/,
    /^The election timer of n\d runs out/,
    /^A majority would vote for n\d/,
    /votes for n\d, because/,
    /has 2 of 3 votes/,
    /is ready to serve clients/,
  ]);
  await page.click("text=Pause");
  await goTo(page, "A majority would vote");
  await shows(page, ".scene", /●○○ 1 of 3 votes/);
  await goTo(page, "has 2 of 3 votes");
  await shows(page, ".scene", /●●○ 2 of 3 votes/);
  await shows(page, ".strips", /match \d+, next \d+/);
  await shows(page, '.strips [data-node="n2"]', /last known, \d+ m?s earlier/);
  await page.click("text=Inspect messages");
  await page.waitForSelector("#moment strong");
  await page.close();
}

/** The leader n1 replicates entries 6 to 8 after its last recorded state, and crashes. The lines of n3 just stop. */
async function unrecordedEntriesAreUnknown() {
  const at = (ms) => 1_800_000_000_000_000 + 1000 * ms;
  const state = (ms, node, last) => ({
    ...{ t: at(ms), node, kind: "state", group: "kv", role: node === "n1" ? "leader" : "follower", term: 1, vote: "", leader: "n1" },
    ...{ first: 1, last, commit: 5, applied: 5, terms: [{ index: 1, term: 1 }], followers: [] },
  });
  const crash = { t: at(90), node: "n1", kind: "health", health: "dead", links: "" };
  const lines = [state(0, "n1", 5), state(1, "n3", 5), state(50, "n2", 8), crash, state(9_000, "n2", 8)];
  const page = await view(lines, `#/raft?t=${at(50)}`);
  const count = (node, selector) => page.locator(`.strips [data-node="${node}"] ${selector}`).count();
  assert.equal((await row(page, "Nodes", ([node]) => node === "n1"))[4], "≥ 8");
  assert.deepEqual([await count("n1", ".unknown"), await count("n3", ".unknown")], [1, 0]);
  await page.keyboard.press("ArrowRight");
  assert.equal((await row(page, "Nodes", ([, role]) => role === "dead"))[4], "was 5");
  await shows(page, '.strips [data-node="n1"]', /unknown[^]*last known, 90 ms earlier/);
  assert.equal(await count("n1", ".committed"), 0);
  await page.keyboard.press("l");
  await row(page, "Nodes", ([node, role]) => node === "n3" && role === "unknown");
  await page.close();
}

async function theScenesPlay() {
  const page = await view(FAILOVER, "#/raft?scene=leader-crash&step=7");
  await shows(page, "#sentence", /^n1 crashes/);
  await page.selectOption('[aria-label="Speed"]', "4");
  await page.evaluate(() => {
    const timer = () => document.querySelector('[data-node="n2"] .timer')?.getAttribute("stroke-dasharray");
    const message = () => document.querySelector(".scene .message")?.getAttribute("transform");
    window.seen = { timers: new Set(), messages: new Set() };
    const observer = new MutationObserver(() => (window.seen.timers.add(timer()), window.seen.messages.add(message())));
    observer.observe(document.querySelector(".scene"), { attributes: true, subtree: true });
  });
  await page.click('button:text-is("Play")');
  await shows(page, "#sentence", /^The election timer of n2 runs out/);
  await until("movement", () => page.evaluate(() => window.seen.timers.size > 2 && window.seen.messages.size > 2));

  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.click("text=Uncommitted entries are overwritten");
  await shows(page, "#position", /^Step 1 of/);
  assert.equal(await page.locator('button:text-is("Play")').count(), 1, "a replay does not start on its own");
  assertInOrder(await sentences(page), [
    /n3 denies n1 the pre-vote, because the log of n1 ends in term 1 and its own in term 2/,
    /n1 rejects the entries of n3, because they follow an entry 2 of term 2/,
    /n3 lowers the next index of n1 from 3 to 2/,
    /n1 deletes its entries 2 and 3/,
  ]);
  await goTo(page, "lowers the next index");
  await shows(page, '.strips [data-node="n1"]', /match 0, next 2/);
  assert.equal(await page.locator(".strips .conflicting").count(), 2);
  await inspect(page, "scene");
  await page.keyboard.press("ArrowRight");
  assert.equal(await page.locator(".strips .conflicting").count(), 0, "with reduced motion, a step appears at once");

  await page.click("text=A minority is partitioned");
  await goTo(page, "Only n2 replies");
  await shows(page, '.scene [data-node="n1"]', /read is waiting/);
  assert.equal(await page.locator('.scene [data-fault="cut"]').count(), 12);
  await page.close();
}

/** A hunt whose text tries to break out of the file, with a kind of line that only a later release knows. */
function hunt() {
  const common = { v: 1, node: "n1", group: "lab" };
  const note = (t, type, text, more) => ({ ...common, t, kind: "note", type, text, ...more });
  const log = { first: 1, last: 1, commit: 1, applied: 1, terms: [{ index: 1, term: 1 }], followers: [] };
  return [
    note(0, "title", HOSTILE),
    note(0, "question", "Which rule is broken?", { command: "trimaran learn hunt 4" }),
    note(0, "choice", "Fresh Reads", { key: "f" }),
    { ...common, t: 0, kind: "state", role: "leader", term: 1, vote: "n1", leader: "n1", ...log },
    note(0, "line", `n1 starts ${HOSTILE}`, { line: 1 }),
    { v: 1, node: "n1", t: 1, kind: "future" },
    { ...common, t: 2000, kind: "client", type: "read", id: 1 },
    { ...common, t: 2000, kind: "client", type: "read-served", id: 1, index: 1 },
    note(2000, "line", "n1 gets a read, serves the read at index 1", { line: 2 }),
  ];
}

async function solve(page) {
  await shows(page, "#position", /Line 1 of 2/);
  assert.equal(await page.textContent("#sentence"), `n1 starts ${HOSTILE}`);
  await page.keyboard.press("ArrowRight");
  await shows(page, ".scene", /read served at index 1/);
  await page.check("text=Fresh Reads");
  await shows(page, "#answer", /^trimaran learn hunt 4 --rule f --line 2$/);
  assert.equal(await page.locator("img").count(), 0);
}

async function saved(page, file) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('button:text-is("Save")')]);
  await download.saveAs(file);
  await shows(page, "main", /Saved as trimaran-trace-/);
  await page.close();
  return open(pathToFileURL(file).href);
}

async function aHuntIsSolvedAndSaved() {
  const directory = mkdtempSync(`${tmpdir()}/saved-`);
  try {
    let page = await view(hunt());
    await page.emulateMedia({ reducedMotion: "reduce" });
    await solve(page);
    page = await saved(page, `${directory}/first.html`);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await solve(page);
    const policy = await page.getAttribute('meta[http-equiv="Content-Security-Policy"]', "content");
    assert.match(policy, /^default-src 'none'; script-src 'nonce-\w+'; style-src 'nonce-\w+';/);
    await inspect(page, "saved");
    // A saved file has the scenes, and can save again.
    await page.click("text=The leader crashes");
    page = await saved(page, `${directory}/second.html`);
    await shows(page, "#sentence", /^n1 is the leader/);
    await page.close();
  } finally {
    rmSync(directory, { recursive: true });
  }
}

async function theRingIsNarrated() {
  const ring = (health, primary, inSync, flags = []) => {
    const node = (name) => ["name", name, "run", 1, "voter", 1, "health", name === "n2" ? health : "alive", "primary-of", 0, "in-sets-of", 1, "planned", 1];
    const vnode = ["primary", primary, "in-sync", inSync, "planned", ["n2", "n3"]];
    return ["nodes", ["n1", "n2", "n3"].map(node), "vnodes", [vnode], ...flags.flatMap((flag) => [flag, [0]])];
  };
  const cluster = healthyCluster();
  const { answers } = cluster.nodes.n1;
  answers.ring = ring("alive", "n2", ["n2", "n3"]);
  const page = await open(`${await serve(cluster)}#/cache`);
  await shows(page, "#ring", /1 shard: 0 to move/);
  answers.ring = ring("suspect", "n2", ["n2", "n3"], ["unavailable"]);
  await shows(page, "#ring-change", /n1 cannot serve the keys of 1 shard/);
  answers.ring = ring("dead", "n3", ["n3"], ["moving", "degraded"]);
  await shows(page, "#ring-change", /n3 replaces n2/);
  await shows(page, "#ring", /0 to move now, 0 unavailable, 1 under-replicated, 1 to move after the return of n2/);
  answers.ring = ring("alive", "n3", ["n3", "n2"]);
  await shows(page, "#ring-change", /The ring is stable/);
  await page.click("text=Replay the ring");
  await page.click("text=Pause");
  assertInOrder(await sentences(page), [
    /^n1 suspects n2/,
    /^n1 now considers n2 dead/,
    /^n3 replaces n2 as the primary of 1 shard, which needs no copying/,
    /^n2 has copied the data of 1 shard from n3/,
  ]);
  await goTo(page, "suspects");
  await row(page, "Ring", ([node, health]) => node === "n2" && health === "suspect");
  // Each report has two changes, of which the first step's picture may show only the first.
  await shows(page, "#ring", / 0 unavailable/);
  await goTo(page, "considers n2 dead");
  await row(page, "Ring", (cells) => cells.join() === "n2,dead,1,0,1");
  await goTo(page, "n3 replaces n2");
  await row(page, "Ring", (cells) => cells.join() === "n3,alive,1,0,1");
  await goTo(page, "alive again");
  await row(page, "Ring", (cells) => cells.join() === "n2,alive,0,0,1");
  await goTo(page, "has copied");
  await page.waitForSelector(".ring .flow");
  await inspect(page, "ring");
  await page.close();
}

/** Returns a ring of living nodes. Each shard is its in-sync replicas and its plan, as in "12>23", with the primaries first. */
function ringOf(...shards) {
  const names = (digits) => [...digits].map((digit) => `n${digit}`);
  const pairs = shards.map((shard) => shard.split(">"));
  const vnodes = pairs.map(([actual, planned = actual]) => ["primary", `n${actual[0]}`, "in-sync", names(actual), "planned", names(planned)]);
  const nodes = names("123").map((name) => ["name", name, "run", 1, "voter", 1, "health", "alive"]);
  return ["nodes", nodes, "vnodes", vnodes, "moving", pairs.flatMap((pair, i) => (pair.length > 1 ? [i] : []))];
}

async function aRebalanceIsDrawnStepByStep() {
  const cluster = healthyCluster();
  const { answers } = cluster.nodes.n1;
  answers.ring = ringOf("12", "12");
  const page = await open(`${await serve(cluster)}#/cache`);
  await shows(page, "#ring", /0 to move/);
  answers.ring = ringOf("32", "12>32");
  await shows(page, "#ring", /1 to move/);
  answers.ring = ringOf("32", "32");
  await shows(page, "#ring-change", /The ring is stable/);
  await page.click("text=Replay 6 steps");
  await page.click("text=Pause");
  const expected = {
    "leaves 2 to move": ["n1,alive,2,0,0", "n3,alive,0,0,2", "2 to move"],
    "n3 has copied the data of 2 shards": ["n1,alive,2,0,0", "n3,alive,0,2,2", "2 to move"],
    "n1 hands the primary role of 2 shards": ["n1,alive,0,2,0", "n3,alive,2,0,2", "2 to move"],
    "n1 leaves the in-sync replicas of 2 shards": ["n1,alive,0,0,0", "n3,alive,2,0,2", "0 to move"],
  };
  for (const [sentence, [n1, n3, summary]] of Object.entries(expected)) {
    await goTo(page, sentence);
    await shows(page, "#sentence", new RegExp(sentence));
    for (const node of [n1, n3]) await row(page, "Ring", (cells) => cells.join() === node);
    await shows(page, "#ring", new RegExp(summary));
  }
  await page.close();
}

async function aKeyIsLocated() {
  const cluster = healthyCluster();
  cluster.nodes.n1.answers.ring = ringOf("31", "23", "23", "12");
  const page = await open(`${await serve(cluster)}#/cache`);
  // The CRC16 of "123456789" is 0x31C3, the check value in the Redis Cluster specification.
  for (const key of ["123456789", "a{123456789}{b}", "\\x3123456789"]) {
    await page.getByLabel("Find a key").fill(key);
    await shows(page, "#key-place", /Hash 12739[^]*Slot 12739[^]*Shard 3[^]*Primary n1[^]*Replicas n2/);
    await page.getByLabel("Find a key").fill("hello");
    await shows(page, "#key-place", /Slot 866[^]*Shard 0[^]*Primary n3[^]*Replicas n1/);
  }
  const [n1, n2, n3] = await Promise.all(["n1", "n2", "n3"].map((name) => page.locator(`.ring [data-node="${name}"]`).boundingBox()));
  assert.ok(n1.x < n2.x && n2.x < n3.x && n2.y > n1.y, "each node is next to its own shards");
  await page.close();
}

async function aSentenceWaitsForItsPicture() {
  const page = await view(FAILOVER, "#/raft?scene=leader-crash");
  await goTo(page, "would vote for n2, because");
  await shows(page, "#sentence", /would vote for n2, because/);
  const drawn = await page.evaluateHandle(() => {
    const seen = [];
    const text = (selector) => document.querySelector(selector).textContent;
    const note = () => text("#sentence").includes("starts term") && seen.push(text('.scene [data-node="n2"]'));
    new MutationObserver(note).observe(document.body, { subtree: true, characterData: true, childList: true });
    return seen;
  });
  await page.keyboard.press("ArrowRight");
  await shows(page, "#sentence", /starts term 2/);
  const [first] = await drawn.jsonValue();
  assert.match(first, /(?<!pre-)candidate\s*term 2/);
  await page.close();
}

export const replays = Object.entries({
  "a failover is offered for replay": aFailoverIsOffered,
  "a past moment is marked until every running node's trace has arrived": anIncompleteMomentIsMarked,
  "a real failover is narrated": aRealFailoverIsNarrated,
  "entries that were not recorded are drawn as unknown": unrecordedEntriesAreUnknown,
  "the guided scenes play, and respect reduced motion": theScenesPlay,
  "a hunt can be solved in the viewer and in a saved file": aHuntIsSolvedAndSaved,
  "the ring's changes are narrated": theRingIsNarrated,
  "a rebalance is drawn one announced change at a time": aRebalanceIsDrawnStepByStep,
  "a typed key is located on the ring": aKeyIsLocated,
  "a sentence appears together with its picture": aSentenceWaitsForItsPicture,
});
