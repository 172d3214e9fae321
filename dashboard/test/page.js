// The dashboard behaves like a page: Back, reload and links keep the user's place.
import assert from "node:assert/strict";
import { firstIs, follow, go, shows, text } from "./data.js";
import { row, rows, type, until } from "./harness.js";
import { scriptedStories } from "./stories.js";

async function backAndLinks(cluster, visit) {
  const page = await visit("raft");
  await page.click("text=The leader crashes");
  await page.waitForSelector("#sentence");
  await page.goBack();
  await page.waitForSelector("#moment");
  await page.goForward();
  await page.waitForSelector("#sentence");
  await follow(page, "Cluster");
  await follow(page, "Event store");
  await page.waitForSelector("#moment");
  await page.keyboard.press("5");
  await page.waitForSelector(".list");
  await page.goBack();
  await page.waitForSelector("#moment");
}

async function reload(cluster, visit) {
  const page = await visit("data?starts=item/");
  await page.setViewportSize({ width: 1280, height: 400 });
  for (const first of [25, 50]) {
    await follow(page, "Next");
    await firstIs(page, "Keys", `item/${first}`);
  }
  await page.evaluate(() => scrollTo(0, 300));
  await until("the position is stored", () => page.evaluate(() => history.state?.scrollY === 300));
  await page.reload();
  await until("the scroll position", () => page.evaluate(() => scrollY === 300));
  await follow(page, "Previous");
  await firstIs(page, "Keys", "item/25");
}

async function steppingThroughAStream(cluster, visit) {
  const snapshots = [{ revision: 2, stateType: "Stock", data: text("early state") }];
  cluster.nodes.n1.answers["data/stream"] = ({ revision }) => {
    const event = { revision, type: "Sold", data: text("{}") };
    return { stream: "s", first: 0, last: 9, event, nearby: [], snapshots, isSearchComplete: true };
  };
  const page = await visit("events?walk=s&revision=3");
  await shows(page, "early state");
  await page.keyboard.press("ArrowRight");
  await shows(page, "Revision 4 is Sold");
  snapshots[0] = { revision: 9, stateType: "Stock", data: text("late state") };
  await shows(page, "Snapshot at 9");
  await shows(page, "early state");
}

async function aStalledFeed(cluster, visit) {
  const page = await visit("cluster");
  await row(page, "Key-value store", ([, role]) => role === "leader");
  cluster.stalled = "n1";
  await shows(page, "served by n2", "header");
  await row(page, "Key-value store", ([node, role]) => node === "n1" && role === "leader");
  await page.keyboard.press("2");
  await page.waitForSelector('table[aria-label="History"] a');
  assert.deepEqual((await rows(page, "History")).filter(([, what]) => !/ is (leader|follower) /.test(what)), []);
}

async function aStoppedProjection(cluster, visit) {
  const report = (name, state) => ({ name, state, position: 30, quarantined: 0, atMs: 9e12 });
  cluster.nodes.n1.figures.projections = [report("orders", "failed"), { ...report("totals", "stopped"), atMs: Date.now() - 30_000 }];
  const page = await visit("events");
  await row(page, "Projections", (cells) => cells.join() === "orders,failed,10,0,");
  await row(page, "Projections", (cells) => /^totals,stopped,unknown,was 0,\d+ s ago$/.test(cells.join()));
}

async function aPassword(cluster, visit, writes) {
  cluster.password = "sesame";
  const page = await visit("data?open=order");
  await type(page, "Log in", "wrong");
  await shows(page, "rejected that password");
  await type(page, "Log in", "sesame");
  await shows(page, "at revision 7", "#detail");
  await page.click("#detail button.danger");
  await page.click("dialog button.danger");
  await until("the deletion", () => writes.length === 1);
}

async function aSmallPhone(cluster, visit) {
  const long = (end) => ({ key: `${"tenant/".repeat(20)}${end}`, revision: "1", value: text("v") });
  const big = [["key", "a\\x5cx41", "database", 0, "bytes", 5_000]];
  cluster.chaos = true;
  cluster.nodes.n1.answers["data/keys"] = { items: [long("a"), long("b")], next: "" };
  for (const node of [cluster.nodes.n2, cluster.nodes.n3]) node.figures.big = big;
  const page = await visit("data");
  await firstIs(page, "Keys", long("a").key);
  assert.ok(await page.$eval("td a", (link) => link.scrollWidth <= link.clientWidth), "the end of a long key is hidden");
  await go(page, "cache");
  await row(page, "Big keys", (cells) => cells.join() === "a\\x5cx41,n2 and n3,5.0 kB");

  await page.setViewportSize({ width: 320, height: 480 });
  await go(page, "cluster");
  const [badge, box] = [await page.locator("#leader .badge").boundingBox(), await page.locator("#leader strong").boundingBox()];
  assert.ok(badge.x + badge.width <= Math.min(320, box.x + box.width), "the leader's badge is cut off");
  await page.keyboard.press("?");
  await page.click('dialog a:text-is("Data")');
  await shows(page, "Data", "#help-title");
  assert.equal(await page.$eval("dialog", (dialog) => dialog.scrollTop), 0);
}

export const pageStories = scriptedStories({
  "Back leaves a replay, and no link leads back into it": backAndLinks,
  "a reload keeps the scroll position and the previous page": reload,
  "the arrows step through a stream, whose snapshot stays while it is read": steppingThroughAStream,
  "a stalled feed is no failure of its node": aStalledFeed,
  "a failed and a stopped projection": aStoppedProjection,
  "a password is asked for, and sent with reads and writes": aPassword,
  "long keys, big keys, and a phone of 320 px": aSmallPhone,
});
