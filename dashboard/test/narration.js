// Replays simulated runs with known faults, and compares every sentence, picture and charted outage with the truth.
//   node test/narration.js FIRST-SEED COUNT < RUNS    FaultyRun in raft/node prints the runs
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { runnerImport } from "vite";
import { observe, SECOND, Truth } from "./observer.js";

const load = async (name) => (await runnerImport(fileURLToPath(new URL(`../src/${name}.ts`, import.meta.url)))).module;
const { Recording } = await load("trace/recording");
const { failoverLines, failoverReplay } = await load("trace/failover");
const { roleOf } = await load("trace/timeline");
const { LoadHistory } = await load("api/load");
const { outages } = await load("api/incidents");

/** How far a crash or a role may be misdated. The last moments of a crashed node are never recorded. */
const TOLERANCE = SECOND;

/** One step of a replay, with the questions that its sentence raises. */
class Claim {
  constructor(truth, replay, step) {
    const time = (i) => replay.timeline.lines[replay.steps[i].index].t;
    Object.assign(this, { truth, t: time(step), since: step ? time(step - 1) : time(0) - TOLERANCE, picture: replay.picture(step, 1) });
  }

  drawn(name) {
    const node = this.picture.moment.nodes.find((each) => each.name === name);
    return node && roleOf(node, this.picture.moment);
  }

  /** Returns the node's true lines since the previous step that have all these fields. */
  did(node, fields, from = this.since - 1_000) {
    const matches = (line) => from <= line.t && line.t <= this.t + 1_000 && Object.entries(fields).every(([name, value]) => line[name] === value);
    return this.truth.own.get(node).filter(matches);
  }

  had(node, fields) {
    const earlier = this.truth.own.get(node).findLast(({ kind, t }) => kind === "state" && t < this.t - TOLERANCE);
    const states = this.truth.own.get(node).filter(({ kind, t }) => kind === "state" && t >= (earlier?.t ?? 0) && t <= this.t + TOLERANCE);
    const ran = ["up", "paused", "cut"].some((condition) => this.is(node, condition));
    return ran && states.some((state) => Object.entries(fields).every(([name, value]) => state[name] === value));
  }

  is(node, condition) {
    return this.truth.is(node, condition, this.t - TOLERANCE, this.t + TOLERANCE);
  }

  /** Returns whether the node has sent such messages, and the picture shows each of them. */
  sent(node, fields) {
    const isDrawn = ({ peer }) =>
      this.picture.flights.some(({ from, to, message }) => from === node && to === peer && ["type", "pre", "ok"].every((name) => !(name in fields) || message[name] === fields[name]));
    const messages = this.did(node, { kind: "send", ...fields });
    return messages.length > 0 && messages.every(isDrawn);
  }

  hasMajority(node, pre, term) {
    const grants = this.did(node, { kind: "receive", type: "VoteResponse", ok: true, pre, term }, 0);
    return 2 * (1 + new Set(grants.map(({ peer }) => peer)).size) > this.truth.nodes.length;
  }

  crashed(node) {
    return Math.abs(this.truth.lastCrash(node, this.t + TOLERANCE) - this.t) <= TOLERANCE;
  }
}

const NODES = "(n\\d(?:(?:, | and )n\\d)*)";
const each = (names, test) => (names?.match(/n\d/g) ?? []).every(test);
const asks = (c, node, pre) => c.sent(node, { type: "VoteRequest", pre });
const replies = (c, nodes, peer, pre, ok) => each(nodes, (node) => c.sent(node, { type: "VoteResponse", peer, pre, ok }));
const starts = (c, node, term, rest) => c.did(node, { role: "candidate", term: +term }).length && c.drawn(node) === "candidate" && (!/asks/.test(rest) || asks(c, node, false));

/** Each sentence must match one pattern, in which N stands for a list of nodes, and pass its test. */
const RULES = Object.entries({
  "Before the failover, N is the leader of term (\\d+)(?:, and N follows? it)?": (c, leader, term, followers) =>
    c.had(leader, { role: "leader", term: +term }) && c.drawn(leader) === "leader" && each(followers, (node) => c.had(node, { leader }) && c.drawn(node) === "follower"),
  "The leader N goes down": (c, node) => c.crashed(node) && c.had(node, { role: "leader" }) && c.drawn(node) === "dead",
  "N goes down": (c, node) => c.crashed(node) && c.drawn(node) === "dead",
  "N is found to be down": (c, node) => c.is(node, "down") && c.drawn(node) === "dead",
  "The trace of (?:the leader )?N has a gap": (c, node) => c.drawn(node) === "unknown",
  "N appears? in the trace again": (c, nodes) => each(nodes, (node) => c.did(node, {}).length && !/unknown|dead/.test(c.drawn(node))),
  "N (?:is|are) running again": (c, nodes) => each(nodes, (node) => c.did(node, { started: true }).length && !/unknown|dead/.test(c.drawn(node))),
  "An injected fault drops all messages from N to N": (c, node, peers) => each(peers, (peer) => c.is(node, "cut") || c.is(peer, "cut")),
  "A network partition separates N from N": (c, one, other) => each(one, (a) => each(other, (b) => c.is(a, "cut") || c.is(b, "cut"))),
  "A network partition divides.*: (.*)": (c, sides) => sides.split("; ").filter((side) => !each(side, (node) => c.is(node, "cut"))).length <= 1,
  "The network faults end": (c) => c.truth.nodes.every((node) => ["up", "down", "paused"].some((condition) => c.is(node, condition))),
  "N ha(?:s|ve) lost (?:its|their) connection": (c, nodes) => each(nodes, (node) => c.did(node, { type: "shortened" }).length),
  "The election timer of N runs out, so it asks": (c, node) => asks(c, node, true) && c.drawn(node) === "pre-candidate",
  "N ha(?:s|ve) not (?:found|won) a majority": (c, nodes) => each(nodes, (node) => asks(c, node, true)),
  "A majority would vote for N, so it starts term (\\d+)(.*)": (c, node, term, rest) => c.hasMajority(node, true, +term) && starts(c, node, term, rest),
  "N starts term (\\d+)(.*), as N has requested": (c, node, term, rest, peer) => c.did(peer, { type: "TimeoutNow" }, 0).length && starts(c, node, term, rest),
  "N (?:has synced its vote|repeats its request)": (c, node) => asks(c, node, false),
  "N hands its leadership over by asking N": (c, node, peer) => c.sent(node, { type: "TimeoutNow", peer }),
  "N repl(?:y|ies) that (?:it|they) would vote for N": (c, nodes, peer) => replies(c, nodes, peer, true, true),
  "N votes? for N": (c, nodes, peer) => replies(c, nodes, peer, false, true),
  "N den(?:y|ies) N the (pre-)?vote": (c, nodes, peer, pre) => replies(c, nodes, peer, Boolean(pre), false),
  "N ignores? the request of N": (c, nodes, peer) => each(nodes, (node) => c.did(node, { kind: "receive", type: "VoteRequest", peer }).length),
  "N counts the vote of N": (c, node, peer) => c.did(node, { kind: "receive", type: "VoteResponse", peer, ok: true }).length,
  "N (?:has \\d of \\d votes.*)?becomes the leader of term (\\d+)(.*)": (c, node, term, rest) =>
    c.hasMajority(node, false, +term) && c.drawn(node) === "leader" && (!/sending/.test(rest) || c.sent(node, { type: "AppendRequest", term: +term, entries: 1 })),
  "N accepts? N as the leader": (c, nodes, leader) => each(nodes, (node) => c.had(node, { leader }) && c.drawn(node) === "follower"),
  "N (?:learns of term|has not heard from a majority)": (c, node) => c.did(node, { role: "follower", started: undefined }).length && c.drawn(node) !== "leader",
  "N rejects? the entries of N": (c, nodes, peer) => each(nodes, (node) => c.sent(node, { type: "AppendResponse", peer, ok: false })),
  "N lowers the next index of N": (c, node, peer) => c.did(node, { kind: "receive", peer, ok: false }, 0).length,
  "N deletes its entr": (c, node) => c.did(node, { kind: "receive", type: "AppendRequest" }, 0).length,
  "Entry (\\d+) is now stored on N, which is a majority, so N commits": (c, index, nodes, leader) =>
    c.did(leader, { commit: +index }).length && each(nodes, (node) => c.did(node, { kind: "state" }, 0).some(({ last }) => last >= +index)),
}).map(([pattern, holds]) => ({ pattern: new RegExp(`^${pattern.replaceAll(/\bN\b/g, NODES)}`), holds, uses: 0 }));

function* replayErrors(truth, replay) {
  const texts = replay.steps.map(({ text }) => text);
  for (const [step, text] of texts.entries()) {
    const claim = new Claim(truth, replay, step);
    const rule = RULES.find(({ pattern }) => pattern.test(text));
    if (!rule) yield `no rule checks: ${text}`;
    else if (++rule.uses && !rule.holds(claim, ...text.match(rule.pattern).slice(1))) yield `untrue or not drawn: ${text}`;
    for (const { name } of claim.picture.moment.nodes) {
      const drawn = claim.drawn(name);
      const isTrue = /unknown|no trace/.test(drawn) || (drawn === "dead" ? claim.is(name, "down") : claim.had(name, { role: drawn }));
      if (!isTrue) yield `${name} is drawn as ${drawn} at: ${text}`;
    }
    if (texts.slice(0, step).filter((earlier) => earlier === text).length === 3) yield `said four times: ${text}`;
  }
}

/** A crash that has caused the election is a step of the replay, unless the replay starts after the crash. */
function* omissions(truth, replay, victory) {
  const former = truth.lines.findLast(({ role, term, t }) => role === "leader" && term < victory.term && t < victory.t);
  const crashedAt = truth.lastCrash(former.node, victory.t);
  const mention = new RegExp(`${former.node} (goes down|has a gap)`);
  if (crashedAt > former.t && crashedAt - former.t <= TOLERANCE && !replay.steps.some(({ text }) => mention.test(text))) {
    if (!/dead|unknown/.test(new Claim(truth, replay, 0).drawn(former.node))) yield `the crash of ${former.node} is omitted`;
  }
}

function* chartErrors(truth, { timeline, history }, now) {
  for (const { node, text, startMs, endMs } of outages(undefined, timeline, history, 0)) {
    for (let t = 1000 * startMs; t < Math.min(1000 * endMs, now); t += SECOND) {
      const around = (condition, name = node) => truth.is(name, condition, t - 3 * SECOND, t + TOLERANCE);
      const isUnknown = text.startsWith("no data") && history.firstSampleMs(node, t / 1000) > t / 1000;
      const isTrue = text.endsWith("link fault") ? truth.nodes.some((name) => around("cut", name)) : text.endsWith("down") && around("down");
      if (!isUnknown && !isTrue) yield `untrue in the charts: ${text}`;
    }
  }
}

class Page {
  recording = new Recording();
  history = new LoadHistory();

  get timeline() {
    this.recording.settle();
    return this.recording.groups.get("kv");
  }

  connected() {
    this.recording.reconnected();
  }

  received(events) {
    events.forEach((event) => (event.load ? this.history.add(event) : this.recording.add({ ...event })));
  }
}

/** Returns the errors of a page, and of the files that it would save. */
function* pageErrors(truth, page, now) {
  for (const victory of page.timeline?.failovers() ?? []) {
    const saved = new Page();
    saved.received(failoverLines(page.timeline, victory));
    const savedVictory = saved.timeline.failovers().find(({ t }) => t === victory.t);
    if (!savedVictory) yield "a saved file lacks its failover";
    for (const replay of [failoverReplay(page.timeline, victory), ...(savedVictory ? [failoverReplay(saved.timeline, savedVictory)] : [])]) {
      replays++;
      const errors = [...replayErrors(truth, replay), ...omissions(truth, replay, victory)];
      if (errors.length && process.env.VERBOSE) console.log(truth.faults, replay.steps.map(({ index, text }) => `${replay.timeline.lines[index].t} ${text}`));
      yield* errors;
    }
  }
  if (page.timeline) yield* chartErrors(truth, page, now);
}

const [firstSeed, count] = process.argv.slice(2).map(Number);
let [seed, replays, failures, lines] = [firstSeed, 0, 0, []];
for await (const line of createInterface({ input: process.stdin })) {
  if (line) {
    lines.push(JSON.parse(line));
    continue;
  }
  const [truth, errors] = [new Truth(lines), new Set()];
  observe(truth, seed, () => new Page(), (page, now) => pageErrors(truth, page, now).forEach((error) => errors.add(error)));
  errors.forEach((error) => console.log(`FAILED seed ${seed}: ${error}`));
  [seed, failures, lines] = [seed + 1, failures + Math.sign(errors.size), []];
}
const uses = (start) => RULES.find(({ pattern }) => pattern.source.includes(start)).uses;
console.log(`narration: ${seed - firstSeed} runs, ${replays} replays, ${uses("The leader")} proven crashes, ${uses("has a gap")} gaps, ${failures} failed runs`);
assert.equal(seed - firstSeed, count, "the simulation has stopped early");
assert.equal(failures, 0, "to see the steps, run one seed with VERBOSE=1");
assert.ok(count < 100 || (uses("The leader") > replays / 4 && uses("has synced") > 0), "the runs prove too few crashes, or have no overlapping pre-votes");
