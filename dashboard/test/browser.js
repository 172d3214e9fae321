// Uses the dashboard as a person does, against scripted nodes and the cluster of `trimaran demo`.
// Times are printed, and not judged. Run it by .ci/check-dashboard; the demo runs only with `--long`.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { dataStories, demoEvents, demoKeysAndCache } from "./data.js";
import { closeAll, inspect, offences, open, report, row, rows, trimaran, until } from "./harness.js";
import { demoHealth, healthStories, manualPagesExist, realLinkFault, realManual } from "./health.js";
import { largeCluster } from "./large.js";
import { pageStories } from "./page.js";
import { replays } from "./replay.js";
import { realEditors, writeStories } from "./writes.js";
import { stories } from "./truthful.js";

const isLong = process.argv.includes("--long");
const scratch = mkdtempSync(`${tmpdir()}/dashboard-`);

async function check(what, work) {
  const began = Date.now();
  const result = await work();
  console.log(`check: ${what} (${Date.now() - began} ms)`);
  assert.deepEqual(offences, []);
  return result;
}

const leaderIn = (page, table, but) => row(page, table, ([node, role]) => role === "leader" && node !== but);
const text = (page, selector) => page.textContent(selector);
const shows = (page, selector, part) => until(part, async () => (await text(page, selector)).includes(part));

/** All that is drawn of a moment. The history is omitted, because it depends on where the retained trace begins. */
async function picture(page) {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const drawn = await page.$$eval('svg, #moment, table:not([aria-label="History"])', (all) => all.map((each) => each.outerHTML));
  // The order of an element's classes depends on the order in which they were switched on.
  const sorted = (classes) => classes.split(" ").sort().join(" ");
  return drawn.join("\n").replaceAll(/<!--.*?-->/g, "").replaceAll(/(?<= class=")[^"]*/g, sorted);
}

/** Steps back from a new leader to the first pre-vote, and forward again. */
async function rewind(page, winner) {
  await page.keyboard.press("2");
  await page.keyboard.press("[");
  await shows(page, "#moment", `${winner} is leader`);
  // The winner's lines can arrive before the voter's. Once this moment is complete, so is every earlier moment.
  await until("the trace of every node", async () => (await page.locator("#lagging").count()) === 0);
  const pictures = [await picture(page)];
  while (!/sends n\d a request for a pre-vote/.test(await text(page, "#moment"))) {
    assert.ok(pictures.length < 60, "no pre-vote was recorded");
    await page.keyboard.press("ArrowLeft");
    pictures.push(await picture(page));
  }
  assert.ok(pictures.some((each) => each.includes("grants the vote")), "no vote was recorded");
  assert.equal(new Set(pictures).size, pictures.length, "two steps have the same picture");
  for (const before of pictures.toReversed().slice(1)) {
    await page.keyboard.press("ArrowRight");
    assert.equal(await picture(page), before);
  }
}

async function otherFaults(page) {
  const press = async (fault, node) => {
    await page.press(`button[data-node="${node}"]`, "Enter");
    await page.press(`button[data-fault="${fault}"]`, "Enter");
    await shows(page, "#faults .outcome", `${fault} ${node}`);
  };
  const hasLinks = (node, links) => row(page, "Key-value store", (cells) => cells[0] === node && links.test(cells[5]));
  const [leader] = await leaderIn(page, "Key-value store");
  // Nobody hears the leader, but it hears of its successor.
  await press("oneway", leader);
  await leaderIn(page, "Key-value store", leader);
  await row(page, "Key-value store", (cells) => cells[0] === leader && cells[1] === "follower" && /cut to/.test(cells[5]));
  for (const fault of ["slow", "lossy"]) {
    await press(fault, leader);
    await hasLinks(leader, new RegExp(`${fault} to n\\d, ${fault} to n\\d`));
  }
  await press("heal", leader);
  await hasLinks(leader, /^$/);
}

async function pauseServingNode(page) {
  const [, node] = (await text(page, "header")).match(/served by (n\d)/);
  await page.press(`button[data-node="${node}"]`, "Enter");
  await page.press('button[data-fault="pause"]', "Enter");
  await shows(page, "#faults .outcome", `pause ${node}`);
  await page.keyboard.press("h");
  await shows(page, "#faults .outcome", "heal n1, n2, n3");
}

async function sameAt(url, page) {
  const other = await open(url);
  other.expectsFailures = true;
  await other.waitForSelector("#moment strong");
  await until("the same picture", async () => (await picture(other)) === (await picture(page)));
  await other.close();
}

/** The page of a partitioned node shows the ring as the other two see it. */
async function fromTheMinority(url, cut) {
  const page = await open(`${url}#/cache`);
  page.expectsFailures = true;
  await row(page, "Ring", ([node, health]) => node === cut && health !== "alive");
  await shows(page, "#ring", " 0 unavailable");
  assert.doesNotMatch(await text(page, "main"), new RegExp(`seen by ${cut}`));
  await page.close();
}

/** Opens a page whose faults last until the test ends them. The default of 30 s can pass within one step. */
async function openWithLongFaults(url) {
  const page = await open(url);
  page.expectsFailures = true;
  await page.route("**/api/fault", (route) => {
    const body = route.request().postDataJSON();
    return route.continue({ postData: body.fault === "heal" ? body : { ...body, seconds: "600" } });
  });
  return page;
}

/** Kills the node that serves the page. The notices disappear, so the test waits for all of them at once. */
async function killServingLeader(page, leader) {
  await row(page, "Key-value store", ([node, role]) => node === leader && role === "leader");
  await shows(page, "#verdict h2", "The cluster is serving");
  await page.click('button:has-text("Kill the leader")');
  await Promise.all([
    shows(page, "#faults .outcome", `kill ${leader}`),
    shows(page, ".gone", `${leader}, which served this page, was lost. Switched to`),
  ]);
  await shows(page, `button[data-node="${leader}"]`, "killed · ");
  await row(page, "Key-value store", ([node, role]) => node === leader && role === "dead");
  assert.doesNotMatch(await text(page, "header"), new RegExp(`served by ${leader}`));
}

/** Runs right after the election, because a node retains only the last minutes of its trace. */
async function sharedMoment(page, url) {
  await page.keyboard.press("2");
  await row(page, "Nodes", ([, role]) => role === "leader");
  await row(page, "Nodes", ([, role]) => role === "follower");
  await page.keyboard.press("[");
  await shows(page, "#moment", "is leader");
  await page.keyboard.press("ArrowLeft");
  writeFileSync(`${scratch}/trace.ndjson`, await (await fetch(`${url}api/trace`)).text());
  await check("a link rebuilds a moment", () => sameAt(page.url(), page));
  await check("trace open reads a saved page", async () => {
    const [download] = await Promise.all([page.waitForEvent("download"), page.click('button:text-is("Save")')]);
    await download.saveAs(`${scratch}/saved.html`);
    const viewer = await open((await trimaran("trace", "open", `${scratch}/saved.html`).said(/http:\S+/))[0]);
    await viewer.click("text=wins term");
    await shows(viewer, '[aria-label="Steps"]', "becomes the leader");
    await viewer.close();
  });
  await check("a trace file rebuilds the moment too", async () => {
    const [viewer] = await trimaran("trace", "open", scratch).said(/http:[^#]+/);
    await sameAt(viewer + new URL(page.url()).hash, page);
  });
}

async function live() {
  const demo = trimaran("demo", "--port-base", process.env.PORT_BASE);
  const [, first] = await check("the demo starts", () => demo.said(/Dashboard +(\S+)/));
  const [, directory] = await demo.said(/--dir (\S+)/);
  await check("ps finds the demo without --dir", () => trimaran("ps").said(/n3 +running/));
  const urlOf = (node) => `http://127.0.0.1:${Number(new URL(first).port) + 10 * (node[1] - 1)}/`;
  await check("the demo names the other nodes' dashboards", async () => {
    const [summary] = await demo.said(/Dashboard[^]*etcd API/);
    assert.deepEqual(summary.match(/http:[\d/.:]+/g).map((url) => `${url}/`), ["n1", "n2", "n3"].map(urlOf));
  });
  await check("up names the demo that holds its ports", () => {
    const words = ["up", "--port-base", process.env.PORT_BASE, "--dir", `${scratch}/up`];
    const { status, stderr } = spawnSync(process.env.TRIMARAN, words, { encoding: "utf8" });
    rmSync(`${scratch}/up`, { recursive: true, force: true });
    assert.equal(status, 1);
    assert.match(stderr, /next: trimaran demo is running, .* press q in its terminal.*--port-base/);
  });
  let page = await open(first);
  await check("the page shows a leader", () => leaderIn(page, "Key-value store"));
  await check("keys and cache, with text that looks like markup", () => demoKeysAndCache(page));
  await check("two editors of one real key and entry", () => realEditors(first));
  await check("events, the same", () => demoEvents(page));

  await page.keyboard.press("1");
  await check("health, load and acknowledged writes", () => demoHealth(page));
  await check("the help links to the manual", () => realManual(page));
  const [leader] = await leaderIn(page, "Key-value store");
  await page.close();
  page = await openWithLongFaults(urlOf(leader));
  await check("a kill is seen", () => killServingLeader(page, leader));
  const [winner] = await leaderIn(page, "Key-value store", leader);
  const [verdict, lost] = await demo.said(/n\d killed, .*, (\d+) acknowledged writes lost/);
  assert.equal(lost, "0", verdict);
  console.log(" ", (await demo.said(/n\d killed, n\d leads after \d+ ms, 0 acknowledged writes lost/))[0]);
  await check("back and forth give the same pictures", () => rewind(page, winner));
  await page.close();
  page = await openWithLongFaults(urlOf(winner));
  await sharedMoment(page, urlOf(winner));
  await inspect(page, "raft");

  await page.keyboard.press("l");
  await page.keyboard.press("1");
  await page.keyboard.press("h");
  await row(page, "Key-value store", ([node, role]) => node === leader && role === "follower");
  const [cut] = await leaderIn(page, "Key-value store");
  await page.keyboard.press("c");
  await shows(page, "#faults .outcome", `cut ${cut}`);
  await row(page, "Members", ([node, state]) => node === cut && state === "voter");
  await check("a cut is seen", () => row(page, "Key-value store", (cells) => cells[0] === cut && /cut to/.test(cells[5])));
  await leaderIn(page, "Key-value store", cut);
  await check("its node shows the majority's view", () => fromTheMinority(urlOf(cut), cut));
  await check("ring lookup warns on the partitioned node", () => lookupInMinority(cut, directory));
  await furtherFaults(page, { cut, directory, urlOf });

  demo.child.kill("SIGINT");
  await demo.ended;
  assert.ok(!existsSync(directory), "the demo has left its directory");
  for (const node of ["n1", "n2", "n3"]) {
    const socket = connect(new URL(urlOf(node)).port, "127.0.0.1");
    await new Promise((gone, runs) => socket.on("error", gone).on("connect", () => runs(`${node} runs on`)));
  }
}

async function lookupInMinority(cut, directory) {
  const run = (...words) => spawnSync(process.env.TRIMARAN, ["ring", ...words], { encoding: "utf8" });
  const [, address] = run("show", "--dir", directory).stdout.match(new RegExp(`^${cut} .*?(127[\\d.:]+)`, "m"));
  await until("a warning", () => /out of date, because n\d reaches only 1 of 3 voters/.test(run("lookup", "k", "--endpoints", address).stderr));
}

async function furtherFaults(page, { cut, directory, urlOf }) {
  await check("a cut and a pause end by themselves", async () => {
    await trimaran("fault", "cut", cut, "--for", "1", "--dir", directory).said(/for 1 s/);
    await row(page, "Key-value store", (cells) => cells[0] === cut && cells[1] === "follower" && !cells[5]);
    await trimaran("fault", "pause", cut, "--for", "600", "--dir", directory).said(/for 600 s/);
    await row(page, "Key-value store", ([node, role]) => node === cut && role === "silent");
    await trimaran("fault", "pause", cut, "--for", "1", "--dir", directory).said(/for 1 s/);
    await row(page, "Key-value store", ([node, role]) => node === cut && role === "follower");
  });
  await check("the buttons of the other faults", () => otherFaults(page));
  await check("one link is partitioned and healed", () => realLinkFault(page));
  await check("the serving node can be paused and healed immediately", () => pauseServingNode(page));
  await page.close();
  await check("a restart", async () => {
    const pid = () => readFileSync(`${directory}/n1/process`, "utf8");
    const earlier = pid();
    await trimaran("fault", "restart", "n1", "--dir", directory).said(/restart n1/);
    assert.notEqual(pid(), earlier);
    await until("n1 serves", () => fetch(urlOf("n1")).catch(() => false));
  });
}

/** A bug is a link: the command that a hunt prints opens its trace. */
async function hunt() {
  const file = `${scratch}/hunt/2.ndjson`;
  const [, words] = await trimaran("learn", "hunt", "2", "--trace", file).said(/viewer: .* (trace open .*)\n/);
  const [url] = await trimaran(...words.split(" ")).said(/http:\S+/);
  const page = await open(url);
  await shows(page, "#position", "Line 1 of");
  const [, line] = await trimaran("learn", "hunt", "2", "--reveal").said(/^ *(\d+) /);
  await page.click(`[aria-label="Steps"] li:nth-child(${line}) a`);
  await page.check('[aria-label="Question"] input[value="b"]');
  await shows(page, "#answer", `--rule b --line ${line}`);
  await trimaran(...(await text(page, "#answer")).match(/learn hunt .*/)[0].split(" ")).said(/^Right\./);
  await inspect(page, "hunt-lines");
  await page.click('button:has-text("Close")');
  await page.click('button:has-text("End")');
  await leaderIn(page, "Nodes");
  await page.keyboard.press("[");
  await shows(page, "#moment", "n3 is leader");
  await row(page, "Nodes", ([node, role]) => node === "n1" && role === "dead");
  await row(page, "History", ([, what]) => what === "n3 times out");
  await inspect(page, "hunt");
  await page.close();
}

async function large() {
  const page = await open(await largeCluster());
  await until("100 nodes", async () => (await rows(page, "Key-value store")).length === 100);
  for (const [key, table] of Object.entries({ 2: "Nodes", 3: "Caches", 1: "Key-value store" })) {
    await page.keyboard.press(key);
    await until(`100 in ${table}`, async () => (await rows(page, table)).length === 100);
    const longest = await page.evaluate(async () => {
      const times = [];
      while (times.length < 30) times.push(await new Promise(requestAnimationFrame));
      return Math.max(...times.slice(1).map((time, i) => time - times[i]));
    });
    console.log(`  view ${key}: the longest frame took ${Math.round(longest)} ms`);
  }
  await page.keyboard.press("4");
  await shows(page, "main", "10,000");
  await page.keyboard.press("5");
  await shows(page, "main", "1,000,000 in the store");
}

try {
  for (const [what, story] of stories) await check(what, story);
  for (const [what, story] of healthStories) await check(what, story);
  for (const [what, replay] of replays) await check(what, replay);
  await check("the help names existing manual pages", manualPagesExist);
  for (const [what, story] of dataStories) await check(what, story);
  for (const [what, story] of [...writeStories, ...pageStories]) await check(what, story);
  if (isLong) {
    await live();
    await check("the trace of a bug hunt", hunt);
    await check("100 nodes, 10,000 streams, a million keys", large);
  }
} catch (error) {
  report(error);
} finally {
  await closeAll();
  rmSync(scratch, { recursive: true });
}
