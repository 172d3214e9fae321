// A write destroys nothing that its user has not seen, happens once, and follows a failover.
import assert from "node:assert/strict";
import { firstIs, go, press, send, shows, text } from "./data.js";
import { inspect, open, row, until } from "./harness.js";
import { scriptedStories } from "./stories.js";

const submit = (page, name) => page.locator("dialog").getByRole("button", { name }).click();
const closed = (page) => page.waitForSelector("dialog", { state: "detached" });

/** Both users open a form for the same value, and the second one saves later. */
async function editTogether([first, second], form, fields = {}) {
  await press(second, form);
  for (const [name, value] of Object.entries({ ...fields, value: "second draft" })) await second.fill(`dialog [name=${name}]`, value);
  await send(first, form, { ...fields, value: "first draft" }, "Save");
  await submit(second, "Save");
  await shows(second, "first draft", "#conflict");
  assert.equal(await second.inputValue("dialog [name=value]"), "second draft");
  await inspect(second, "conflict");
  await submit(second, "Save");
  await closed(second);
  await shows(first, "second draft", "#detail");
}

/** Two pages edit and delete the same data of a real cluster. */
export async function realEditors(url) {
  const pages = [await open(url), await open(url)];
  const [first, second] = pages;
  second.expectsFailures = true;
  const cases = [["kv", "New key", "Edit"], ["cache", "New entry", "Edit"], ["cache", "New entry", "Set field", { field: "f" }]];
  for (const [i, [store, create, edit, fields]] of cases.entries()) {
    await go(first, `data?store=${store}`);
    await press(first, create);
    if (fields) await first.selectOption("dialog [name=type]", "hash");
    for (const [name, value] of Object.entries({ key: `zz-${i}`, value: "original", ...fields })) await first.fill(`dialog [name=${name}]`, value);
    await submit(first, "Create");
    await row(first, store === "kv" ? "Keys" : "Cache entries", ([key]) => key === `zz-${i}`);
    await second.goto(first.url());
    for (const page of pages) await shows(page, "original", "#detail");
    await editTogether(pages, edit, fields);

    await press(second, "Delete");
    await send(first, edit, { ...fields, value: "newer" }, "Save");
    await submit(second, "Delete");
    await shows(second, "newer", "#conflict");
    await submit(second, "Delete");
    await closed(second);
  }
  await Promise.all(pages.map((page) => page.close()));
}

async function twoEditors(cluster, visit) {
  let stored = { revision: "7", created: "3", version: 2, value: text("original") };
  cluster.nodes.n1.answers["data/key"] = () => ({ shown: stored, isLatest: true, items: [] });
  cluster.nodes.n1.answers["POST data/key"] = ({ seen, value }) => {
    if (seen !== stored.revision) return { error: "the key has changed", current: { ...stored, seen: stored.revision } };
    stored = { ...stored, revision: `${Number(seen) + 1}`, value: text(value) };
    return { said: "Written." };
  };
  await editTogether([await visit("data?open=k"), await visit("data?open=k")], "Edit");
}

async function aLostReply(cluster, visit) {
  const forms = [];
  cluster.nodes.n1.answers["POST events"] = ({ form }) => (forms.push(form) === 1 ? { isLost: true } : { said: "Appended." });
  const page = await visit("data?store=events");
  const event = { stream: "s", type: "t", data: "1" };
  await press(page, "Append event");
  for (const [name, value] of Object.entries(event)) await page.fill(`dialog [name=${name}]`, value);
  await submit(page, "Append");
  await shows(page, "the outcome of the request is unknown", "dialog");
  await page.keyboard.press("Escape");
  await send(page, "Append event", event, "Append");
  await send(page, "Append event", event, "Append");
  assert.deepEqual(forms.map((form) => forms.indexOf(form)), [0, 0, 2], "only the repetition has the identity of the first attempt");
}

async function aWriteAfterAFailover(cluster, visit, writes) {
  const page = await visit("data?store=cache");
  await firstIs(page, "Cache entries", "user:1");
  Object.assign(cluster.nodes.n1, { refuses: true, health: "dead", silenceMs: 1_000 });
  await shows(page, "served by n2", "header");
  await send(page, "New entry", { key: "k", value: "v" }, "Create");
  assert.deepEqual(writes.map(({ key }) => key), ["k"]);
}

async function theEncodingConvertsTheDraft(cluster, visit) {
  const page = await visit("data");
  await press(page, "New key");
  const convert = async (draft, encoding) => {
    await page.fill("dialog [name=value]", draft);
    await page.selectOption("dialog [name=encoding]", encoding);
    return [await page.inputValue("dialog [name=value]"), await page.inputValue("dialog [name=encoding]")];
  };
  assert.deepEqual(await convert("ab é", "hex"), ["61 62 20 c3 a9", "hex"]);
  for (const bytes of ["61 ff", "61 0d", "6"]) assert.deepEqual(await convert(bytes, "text"), [bytes, "hex"]);
  assert.deepEqual(await convert("63 C3A9", "text"), ["cé", "text"]);
}

async function aPausedListShowsTheOwnWrite(cluster, visit) {
  const { answers } = cluster.nodes.n1;
  const items = answers["data/events"]({}).items.slice();
  answers["data/events"] = () => ({ items, next: "" });
  answers["POST events"] = ({ type }) => (items.unshift({ ...items[0], position: 2, type }), { said: "Appended." });
  const page = await visit("data?store=events&in=order-1");
  await page.hover('table[aria-label="Events"] tbody tr');
  await shows(page, "Paused while you point at the list");
  await send(page, "Append event", { stream: "order-1", type: "Mine", data: "1" }, "Append");
  await firstIs(page, "Events", "Mine");
}

async function parkedMessages(cluster, visit) {
  const { n1 } = cluster.nodes;
  const group = { stream: "orders", group: "mail", consumers: 1, lag: 0, inFlight: 0, parked: 3 };
  n1.figures.groups = [group];
  n1.answers["POST replay"] = ({ stream, group: name }) => ((group.parked = 0), { said: `Redelivering ${stream} to ${name}.` });
  const page = await visit("events");
  await until("three parked messages", async () => /Parked messages\s+3/.test(await page.innerText("main")));
  assert.match(decodeURIComponent(await page.getAttribute('table[aria-label="Subscriptions"] a:text-is("3")', "href")), /in=\$persistentsubscription-orders::mail-parked/);
  await press(page, "Replay parked");
  await shows(page, "Redelivering orders to mail.");
  await row(page, "Subscriptions", (cells) => cells.slice(-2).join() === "0,");
}

export const writeStories = scriptedStories({
  "the second of two editors sees both values, and keeps the draft": twoEditors,
  "an append keeps its identity after a lost reply": aLostReply,
  "a list that was loaded before a failover writes to a running node": aWriteAfterAFailover,
  "switching the encoding converts the draft": theEncodingConvertsTheDraft,
  "a paused list says so, and shows the user's own write": aPausedListShowsTheOwnWrite,
  "parked messages are listed and replayed": parkedMessages,
});
