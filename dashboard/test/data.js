// The data browser, against a scripted node. Each story is one interaction.
import assert from "node:assert/strict";
import { inspect, open, row, rows, type, until } from "./harness.js";
import { healthyCluster, serve } from "./scripted.js";

const MARKUP = `<img src=x onerror="alert(1)"><b>&amp;`;
const ORDER = `{"id":9007199254740993,"price":1.10,"tags":[],"note":"a,\\"b"}`;
const TIME = Date.UTC(2026, 0, 2, 12);

export const text = (text) => ({ size: text.length, truncated: false, text });
export const shows = (page, part, selector = "main") => until(part, async () => (await page.innerText(selector)).includes(part));
export const press = (page, name) => page.getByRole("button", { name, exact: true }).first().press("Enter");
export const follow = (page, name) => page.getByRole("link", { name }).first().press("Enter");
export const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), `#/${hash}`);
export const firstIs = (page, table, cell) => until(`${cell} first in ${table}`, async () => (await rows(page, table))[0]?.[0] === cell);

/** Gives every node these answers, and returns the list that collects the writes. */
export function withData(cluster) {
  const writes = [];
  const write = (route) => (body) => (writes.push({ route, ...body }), body.key === "taken" ? { error: "this key already exists" } : { said: "Done." });
  const key = (key, value) => ({ key, revision: "7", created: "3", version: 2, value });
  const numbered = (first) => Array.from({ length: 25 }, (_, i) => key(`item/${first + i}`, text("v")));
  const lease = { lease: "694d", expiry: { ttlMs: 457_000, grantedMs: 3_600_000 } };
  const keys = [{ ...key("order", text(ORDER)), ...lease }, key("bin\\xff", { size: 3, hex: "00ff41" }), key(MARKUP, text(MARKUP))];
  const contender = (position) => ({ ...key(`billing/694d-${position}`, text("")), ...lease, lock: { position, waiting: 1, holder: "billing/694d-0" } });
  keys.push(contender(0), contender(1));
  const history = [{ revision: "5" }, { revision: "3", created: "3", version: 1, value: text("first value") }];
  const entries = [
    { key: "user:1", type: "hash", length: 2, ttlMs: 7_290_000, items: [{ field: "a", value: text("1") }, { field: MARKUP, value: text(MARKUP) }] },
    { key: "queue", type: "list", length: 1, items: [{ index: 0, value: { size: 2, hex: "00ff" } }] },
    { key: "tags", type: "set", length: 1, items: [{ value: text("red") }] },
    { key: "ranking", type: "zset", length: 1, items: [{ index: 0, value: text("ada"), score: "1.5" }] },
    { key: "log", type: "stream", length: 1, items: [{ id: `${TIME}-0`, fields: [{ field: "f", value: text("v") }], fieldCount: 1 }] },
    { key: "blob", type: "string", length: 900_000, value: { size: 900_000, truncated: true, text: "start" } },
  ].map((entry) => ({ ttlMs: -1, memoryBytes: 120, next: "", seen: "v1", place: ["slot", 9, "vnode", 0, "primary", "n2", "in-sync", ["n2", "n3"]], ...entry }));
  const event = (position, type, cause) => {
    return { position, type, cause, stream: "order-1", revision: `${position}`, id: `id${position}`, createdMs: TIME, tags: [], data: text(ORDER), metadata: text("") };
  };
  const events = [event(1, "OrderShipped", "id0"), event(0, "OrderPlaced", "")];
  const stream = { name: "order-1", state: "live", revision: "1", maxCount: 0, maxAgeSeconds: 86_400, truncateBefore: 0 };
  const answers = {
    "data/keys": ({ prefix, contains, cursor }) => {
      if (contains) return Number(cursor) < 5 ? { items: [], next: `${Number(cursor) + 1}` } : { items: contains === "rd" ? [keys[0]] : [], next: "" };
      if (prefix) return { items: numbered(Number(cursor)), next: cursor === "50" ? "" : `${Number(cursor) + 25}` };
      return { items: keys, next: "", total: 1_000_000 };
    },
    "data/key": ({ key, revision }) => {
      const items = [...keys.filter((each) => each.key === key), ...history];
      return { shown: items.find((each) => !revision || each.revision === revision), isLatest: !revision, lock: items[0].lock, items, next: "", compacted: "2" };
    },
    "data/entries": (query) => ({ items: entries.filter(({ type }) => !query.type || type === query.type), next: "", total: 6 }),
    "data/entry": ({ key }) => entries.find((each) => each.key === key) ?? { type: "none" },
    "data/events": (query) => ({ items: events, next: "", stream: query.stream ? stream : undefined }),
    "data/event": ({ position }) => events.filter((each) => each.position <= position),
    "data/streams": { items: [stream], next: "" },
  };
  for (const route of ["key", "key/delete", "entry", "entry/expire", "entry/delete", "stream/delete"]) answers[`POST data/${route}`] = write(route);
  answers["POST events"] = write("events");
  for (const node of Object.values(cluster.nodes)) Object.assign(node.answers, answers);
  return writes;
}

async function values(page) {
  await go(page, "data");
  await row(page, "Keys", (cells) => cells.join("|") === `order|${ORDER}|61 B|7|7 min 37 s`);
  await follow(page, "order");
  await shows(page, `{\n  "id": 9007199254740993,\n  "price": 1.10,\n  "tags": [],\n  "note": "a,\\"b"\n}`, "#detail");
  await shows(page, "7 min 37 s, of 1 h granted", "#detail");
  await inspect(page, "data-key");
  await press(page, "Hex");
  await shows(page, "0000  7b 22 69 64", "#detail");
  await row(page, "Keys", ([key, value]) => key === "billing/694d-0" && value === "(holds the lock)");
  await follow(page, "billing/694d-1");
  await follow(page, "Show the holder");
  await shows(page, "holds the lock, with the fencing token 3", "#detail");
  await follow(page, "bin\\xff");
  await until("a hex dump", async () => /00 ff 41 +\.\.A/.test(await page.innerText("#detail")));
  await follow(page, MARKUP);
  await shows(page, MARKUP, "#detail-title");
  assert.equal(await page.locator("main img, main b").count(), 0);
}

async function history(page) {
  await go(page, "data?open=order");
  await row(page, "History", ([revision, change]) => revision === "5" && change === "deleted");
  await follow(page, /^3$/);
  await shows(page, "This is an earlier revision.", "#detail");
  await shows(page, "first value", "#detail pre");
  assert.equal(await page.locator("#detail button.danger").count(), 0);
}

async function pagingAndSearch(page) {
  await go(page, "data");
  await firstIs(page, "Keys", "order");
  await type(page, "Search", "item/", "");
  for (const [link, first] of [["", 0], ["Next", 25], ["Next", 50], ["Previous", 25], ["First", 0]]) {
    if (link) await follow(page, link);
    await firstIs(page, "Keys", `item/${first}`);
  }
  // The node finds nothing in the first five parts of the store.
  await type(page, "Search", "", "rd");
  await firstIs(page, "Keys", "order");
  await type(page, "Search", "", "absent");
  await firstIs(page, "Keys", "No key matches this search.");
}

async function writeAndDelete(page, writes) {
  await go(page, "data?open=bin\\xff");
  await press(page, "Delete");
  await page.keyboard.press("Enter"); // Cancel has the focus.
  await press(page, "Edit");
  await press(page, "Save");
  await shows(page, "Done.", "#detail");
  await press(page, "Delete");
  await press(page, "Delete key");
  await page.waitForSelector("dialog", { state: "detached" });
  await press(page, "New key");
  await page.fill("dialog [name=key]", "taken");
  await page.fill("dialog [name=ttl]", "2");
  await page.selectOption("dialog [name=unit]", "hours");
  await press(page, "Create");
  await shows(page, "Error: this key already exists", "dialog");
  await inspect(page, "data-form");
  await page.keyboard.press("Escape");
  assert.deepEqual(writes, [
    { route: "key", key: "bin\\xff", value: "00 ff 41", encoding: "hex", seen: "7" },
    { route: "key/delete", key: "bin\\xff", seen: "7" },
    { route: "key", key: "taken", value: "", encoding: "text", ttlSeconds: "7200" },
  ]);
}

async function cacheTypes(page) {
  await go(page, "data?store=cache");
  await row(page, "Cache entries", (cells) => cells.join() === "user:1,hash,2 fields,120 B,2 h 1 min");
  const expected = { queue: /^0,hex 00 ff$/, tags: /^red$/, ranking: /^0,ada,1.5$/, log: /-0,2026-01-0\d \d\d:\d\d:00.000,f: v$/, "user:1": /^a,1$/ };
  for (const [key, cells] of Object.entries(expected)) {
    await follow(page, key);
    await row(page, "Elements", (found) => cells.test(found.join()));
  }
  assert.equal(await page.locator("main img, main b").count(), 0);
  assert.match(await page.innerText("#detail"), /Primary\s+n2\s+In-sync replicas\s+n3/);
  await follow(page, "blob");
  await shows(page, "Only the beginning of this value is shown.", "#detail");
  assert.equal(await page.getByRole("button", { name: "Edit" }).count(), 0, "saving would truncate the value");
  await page.selectOption("[name=type]", "set");
  await press(page, "Search");
  await firstIs(page, "Cache entries", "tags");
}

async function cacheWrites(page, writes) {
  await go(page, "data?store=cache&db=3&open=ranking");
  await press(page, "Add member");
  await page.fill("dialog [name=score]", "2");
  await page.fill("dialog [name=value]", "bob");
  for (const button of ["Save", "Change TTL", "Set TTL", "Delete", "Delete entry"]) {
    await press(page, button);
    await until(button, async () => (await page.locator("dialog").count()) === Number(/^(Change TTL|Delete)$/.test(button)));
  }
  const common = { key: "ranking", db: "3" };
  assert.deepEqual(writes, [
    { route: "entry", ...common, type: "zset", score: "2", value: "bob", encoding: "text", seen: "" },
    { route: "entry/expire", ...common },
    { route: "entry/delete", ...common, seen: "v1" },
  ]);
}

async function events(page, writes) {
  await go(page, "data?store=events&list=streams");
  await follow(page, "order-1");
  await shows(page, "keeps only events of the last 1 d");
  await row(page, "Events", (cells) => cells[0] === "OrderShipped" && /^2026-01-0\d /.test(cells.at(-1)));
  await follow(page, "OrderShipped");
  await shows(page, "OrderPlaced in order-1", "#causes");
  await press(page, "Delete stream");
  await page.press("dialog .danger", "Enter");
  await shows(page, "Done.");
  assert.deepEqual(writes, [{ route: "stream/delete", stream: "order-1", seen: "1" }]);
}

async function phone(page) {
  await page.setViewportSize({ width: 390, height: 800 });
  for (const [hash, table] of [["data?store=events", "Events"], ["data?store=cache", "Cache entries"], ["data?store=cache&open=log", "Elements"]]) {
    await go(page, hash);
    await row(page, table, (cells) => cells.length > 1);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  }
  assert.ok(await page.isHidden(".list"));
  await inspect(page, "data-phone");
  await follow(page, "Close");
  await page.waitForSelector(".list");
}

/** Opens a form, fills its fields, sends it, and waits until it has closed. */
export async function send(page, form, fields, button) {
  await press(page, form);
  for (const [name, value] of Object.entries(fields)) await page.fill(`dialog [name=${name}]`, value);
  await page.locator("dialog").getByRole("button", { name: button }).press("Enter");
  await page.waitForSelector("dialog", { state: "detached" });
}

/** Writes, finds and deletes keys of a real cluster, starting at the Cluster view. */
export async function demoKeysAndCache(page) {
  await inspect(page, "cluster");
  await page.keyboard.press("5");
  const [holder] = await row(page, "Keys", ([, value]) => value === "(holds the lock)");
  await row(page, "Keys", ([key, value]) => key !== holder && value === "(holds the lock)");
  await send(page, "New key", { key: MARKUP, value: MARKUP }, "Create");
  await shows(page, MARKUP, "#detail pre");
  await type(page, "Search", "<img", "");
  await row(page, "Keys", ([key, value]) => key === MARKUP && value === MARKUP);
  await go(page, "data?store=cache");
  await send(page, "New entry", { key: MARKUP, value: `${MARKUP}!` }, "Create");
  await shows(page, `${MARKUP}!`, "#detail pre");
  assert.match(await page.innerText("#detail"), /shard \d+\s+Primary\s+n\d/);
  assert.equal(await page.locator("main img, main b").count(), 0);
  await send(page, "Delete", {}, "Delete entry");
  await shows(page, "This key does not exist", "#detail");
  await page.keyboard.press("3");
  await shows(page, "256 shards: 0 to move", "#ring");
  for (const key of ["{}x", "}{é}{", "größe:😀", "user:1"]) {
    await page.getByLabel("Find a key").fill(key);
    const { place } = await (await fetch(new URL(`api/data/entry?${new URLSearchParams({ key })}`, page.url()))).json();
    const expected = new RegExp(`Slot ${place[1]} [^]*Shard ${place[3]} `);
    await until(expected, async () => expected.test(await page.textContent("#key-place")));
  }
  await row(page, "Caches", ([, keys]) => keys && keys !== "0");
  await row(page, "Hot keys", ([key]) => key === "bestsellers");
  await inspect(page, "cache");
  await follow(page, "bestsellers");
  await shows(page, "Sorted set", "#detail");
}

export async function demoEvents(page) {
  await page.keyboard.press("4");
  const [position] = await row(page, "Events", ([, kind]) => kind === "OrderShipped");
  await row(page, "Subscriptions", ([, group]) => group === "mail");
  await row(page, "Projections", ([name]) => name === "orders");
  await type(page, "Open", "stock-anchor");
  await shows(page, "Revision 0 is Delivered", "#stream-sentence");
  await press(page, "Next");
  await shows(page, "the result of applying 2 events", "#stream-sentence");
  // The demo replaces its snapshot twice a minute.
  await until("the state in a snapshot", async () => {
    await page.click("text=Snapshot at");
    return /◆ snapshot[^]*A snapshot holds the state[^]*"available": \d/.test(await page.innerText("#stream-steps"));
  });
  assert.doesNotMatch(await page.innerText('table[aria-label="Events"]'), /[$]/);
  await inspect(page, "events");
  await go(page, `data?store=events&open=${position}`);
  await shows(page, "OrderPlaced", "#causes");
  const data = JSON.stringify({ note: MARKUP });
  await send(page, "Append event", { stream: MARKUP, type: MARKUP, data }, "Append");
  await row(page, "Events", (cells) => cells.slice(0, 3).join() === [MARKUP, 0, data].join());
  assert.equal(await page.locator("main img, main b").count(), 0);
}

/** The stories share one page, to save time. */
let shared;
export const dataStories = Object.entries({
  "values are shown as exact JSON, text or hex": values,
  "a key's earlier revisions can be opened": history,
  "keys are paged, and a search continues until it has an answer": pagingAndSearch,
  "keys are written, and deleted after a confirmation": writeAndDelete,
  "each cache type has its own table": cacheTypes,
  "cache entries are changed and deleted": cacheWrites,
  "events have times and causes, and a stream can be deleted": events,
  "the data browser fits a phone": phone,
}).map(([name, story], i, all) => [
  name,
  async () => {
    if (!shared) {
      const cluster = healthyCluster();
      withData(cluster);
      shared = { cluster, page: await open(`${await serve(cluster)}#/data`) };
      shared.page.expectsFailures = true;
    }
    const { cluster, page } = shared;
    await story(page, withData(cluster), cluster);
    if (i === all.length - 1) await page.close();
  },
]);
