// What a page learns of a simulated run: each node has a collector, which polls the others only while it feeds the page.
// Polls and feeds stall, a page opens late or is reloaded, and a crash loses everything that was not collected.

export const SECOND = 1_000_000;
const POLL = SECOND / 10;
const SILENCE = 2 * SECOND;

/** Returns a seeded source of numbers from 0 to 1. */
function randomness(seed) {
  let state = BigInt(seed);
  return () => {
    state = BigInt.asUintN(64, state * 6364136223846793005n + 1442695040888963407n);
    return Number(state >> 32n) / 2 ** 32;
  };
}

/** The complete trace of a run, and its faults. */
export class Truth {
  constructor(all) {
    this.lines = all.filter(({ kind }) => kind !== "truth");
    this.faults = all.filter(({ kind }) => kind === "truth");
    this.own = Map.groupBy(this.lines, ({ node }) => node);
    this.nodes = [...this.own.keys()];
  }

  /** Returns "up", "down", "paused" or "cut". */
  condition(node, t) {
    return this.faults.findLast((fault) => fault.node === node && fault.t <= t)?.condition ?? "up";
  }

  /** Returns whether a node is in a condition at some time from `from` to `to`. */
  is(node, condition, from, to) {
    const enters = (fault) => fault.node === node && fault.condition === condition && from <= fault.t && fault.t <= to;
    return this.condition(node, from) === condition || this.faults.some(enters);
  }

  lastCrash(node, t) {
    return this.faults.findLast((fault) => fault.node === node && fault.condition === "down" && fault.t <= t)?.t ?? 0;
  }

  links(node, t) {
    const isCut = (peer) => peer !== node && [node, peer].some((each) => this.condition(each, t) === "cut");
    return this.nodes.filter(isCut).map((peer) => `${peer}=cut`).join();
  }
}

class Collector {
  events = [];
  sources = new Map();

  constructor(truth, isStalled) {
    Object.assign(this, { truth, isStalled });
    for (const node of truth.nodes) this.sources.set(node, { next: 0, second: 0, condition: "" });
  }

  record(node, t, health, links = "") {
    const source = this.sources.get(node);
    if (source.condition !== health + links) this.events.push({ kind: "health", t, node, health, links });
    source.condition = health + links;
  }

  poll(t) {
    const { truth } = this;
    for (const [node, source] of this.sources) {
      const condition = truth.condition(node, t);
      if (condition !== "down" && (condition === "paused" || this.isStalled(node, t))) {
        source.waitingSince ??= t;
        if (t - source.waitingSince > SILENCE) this.record(node, t, "silent");
        continue;
      }
      source.waitingSince = undefined;
      if (condition === "down") this.record(node, t, "dead");
      else this.receive(node, source, t);
    }
  }

  receive(node, source, t) {
    const { truth } = this;
    const [own, crashedAt] = [truth.own.get(node), truth.lastCrash(node, t)];
    for (; own[source.next]?.t <= t; source.next++) {
      const line = own[source.next];
      const second = Math.floor(line.t / SECOND);
      if (line.t < crashedAt) continue;
      this.events.push(line);
      if (second > source.second) this.events.push({ node, load: [{ second, systems: { kv: {} } }] });
      source.second = second;
    }
    this.record(node, t, "alive", truth.links(node, t));
  }

  stop(t) {
    for (const [node, source] of this.sources) {
      if (source.condition !== "alive") this.record(node, t, "unknown");
      Object.assign(source, { condition: "", waitingSince: undefined });
    }
  }
}

/** Feeds pages that `open` returns, and calls `look` with the current page from time to time. */
export function observe(truth, seed, open, look) {
  const random = randomness(seed);
  const [start, end] = [truth.lines[0].t, truth.lines.at(-1).t];
  const period = (seconds) => {
    const from = (truth.faults[Math.floor(random() * truth.faults.length)]?.t ?? start) + (random() - 0.7) * 4 * SECOND;
    return { from, to: Math.min(from + random() * seconds * SECOND, end - 4 * SECOND), node: truth.nodes[Math.floor(random() * truth.nodes.length)] };
  };
  const some = (seconds) => (random() < 0.5 ? [] : [period(seconds), period(seconds)]);
  const covers = (periods, t, node) => periods.some((each) => each.from <= t && t < each.to && (node ?? each.node) === each.node);
  const [stalledPolls, stalledFeeds] = [some(6), some(6)];
  const closed = random() < 0.6 ? [] : [{ ...period(30), ...(random() < 0.5 && { from: start }) }];
  const collectors = new Map();
  let [page, feed] = [];
  let turn = Math.floor(random() * truth.nodes.length);
  for (let t = start + POLL; t < end; t += POLL) {
    const node = truth.nodes[turn % truth.nodes.length];
    const condition = truth.condition(node, t);
    const isLost = condition === "down" || (feed && t - feed.at > SILENCE);
    if (isLost || covers(closed, t)) {
      if (feed && condition !== "down") feed.collector.stop(t);
      if (isLost) turn++;
      [page, feed] = [isLost ? page : undefined, undefined];
      continue;
    }
    const name = `${node} ${truth.lastCrash(node, t)}`;
    if (!collectors.has(name)) collectors.set(name, new Collector(truth, (peer, at) => peer !== node && covers(stalledPolls, at, peer)));
    page ??= open();
    if (!feed) page.connected();
    feed ??= { collector: collectors.get(name), sent: 0, at: t };
    if (condition === "paused") continue;
    feed.collector.poll(t);
    if (covers(stalledFeeds, t, node)) continue;
    page.received(feed.collector.events.slice(feed.sent));
    Object.assign(feed, { sent: feed.collector.events.length, at: t });
    if (random() < 0.005 || t + POLL >= end) look(page, t);
  }
}
