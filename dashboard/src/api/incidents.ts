// The faults, outages and elections that the charts mark on their time axis.
import { isSimulated } from "../trace/lines";
import type { Timeline } from "../trace/timeline";
import { FAULT_WORDS, periods, stopsNode, target } from "./faults";
import type { LoggedFault } from "./feed";
import type { LoadHistory } from "./load";

export interface Outage {
  node: string;
  text: string;
  startMs: number;
  endMs: number;
}

export interface Election {
  group: string;
  node: string;
  term: number;
  /** The timestamp of the trace line, in microseconds. */
  t: number;
}

/** A node that stops responding this close to the start of an injected fault has stopped because of it. */
const ATTRIBUTION_MS = 5_000;

/** The last sample of a node that is stopped can be this much later than the start of its outage. */
const STOPPING_MS = 2_000;

/** Calls `visit` for the notable lines since a time, oldest first. */
function scan(timeline: Timeline, sinceMs: number, visit: (index: number) => void) {
  for (let i = Math.max(0, timeline.find(1000 * sinceMs, 0)); i < timeline.lines.length; i++) {
    if (timeline.lines[i].notable) visit(i);
  }
}

export function elections(group: string, timeline: Timeline, sinceMs: number): Election[] {
  const byTerm = new Map<number, Election>();
  scan(timeline, sinceMs, (index) => {
    const line = timeline.lines[index];
    if (line.kind !== "state" || line.role !== "leader" || line.t < 1000 * sinceMs || byTerm.has(line.term)) return;
    // If the trace starts in the middle of a term, its first line is notable although no election took place.
    const before = timeline.next(index, -1, (each) => each.kind === "state" && each.node === line.node);
    if (before !== undefined) byTerm.set(line.term, { group, node: line.node, term: line.term, t: line.t });
  });
  return [...byTerm.values()];
}

/** The return of a stopped node is noticed only while a dashboard is open, so its first sample can be much earlier. */
function returnMs(noticedMs: number, sampledMs: number): number {
  return noticedMs > sampledMs + ATTRIBUTION_MS ? sampledMs : noticedMs;
}

/** Returns the periods in which a node did not respond or, if `withLinks` is set, reported a link fault. */
function observed(timeline: Timeline, load: LoadHistory, withLinks: boolean): Outage[] {
  const open = new Map<string, Outage & { hasCrashed: boolean }>();
  const all: Outage[] = [];
  for (const { node, health, links, t } of timeline.healths) {
    // If the page loses a node before it has received any of its lines, the loss has no wall-clock time.
    if (isSimulated(t)) continue;
    const atMs = t / 1000;
    const earlier = open.get(node);
    const isDown = !["alive", "removed"].includes(health);
    if (!isDown && !(withLinks && links)) {
      if (earlier) {
        const stoppedMs = earlier.startMs + STOPPING_MS;
        const sampledMs = load.firstSampleMs(node, stoppedMs);
        earlier.endMs = earlier.hasCrashed && sampledMs > stoppedMs ? returnMs(atMs, sampledMs) : atMs;
      }
      open.delete(node);
    } else if (!earlier) {
      const text = `${node} ${isDown ? health : "has a link fault"}`;
      const outage = { node, text, startMs: atMs, endMs: Infinity, hasCrashed: ["dead", "starting"].includes(health) };
      open.set(node, outage);
      all.push(outage);
    }
  }
  return all;
}

/**
 * Returns the injected faults and the observed outages. The outage of a stopped node lasts until the node responds
 * again, which can be long after the fault has ended.
 */
export function outages(log: LoggedFault[] | undefined, timeline: Timeline, load: LoadHistory, sinceMs: number): Outage[] {
  const seen = observed(timeline, load, !log);
  const unexplained = new Set(seen);
  const injected = periods(log ?? []).map((period, i, all) => {
    const { fault, node, atMs, endMs } = period;
    const outage = { node, text: `${target(period)} ${FAULT_WORDS[fault]}`, startMs: atMs, endMs };
    if (!stopsNode(fault)) return outage;
    const nextMs = all.slice(i + 1).find((later) => later.node === node && stopsNode(later.fault))?.atMs ?? Infinity;
    const effects = seen.filter((each) => each.node === node && each.endMs > atMs && each.startMs < endMs + ATTRIBUTION_MS);
    effects.filter((each) => each.startMs > atMs - ATTRIBUTION_MS).forEach((each) => unexplained.delete(each));
    const sampledMs = load.firstSampleMs(node, Math.max(endMs, atMs + STOPPING_MS));
    const noticedMs = effects.at(-1)?.endMs;
    if (noticedMs) return { ...outage, endMs: Math.min(nextMs, returnMs(noticedMs, sampledMs)) };
    // A later kill, or a restart of the cluster, discards the samples that showed when the node was back.
    const wasStarting = fault !== "pause" && sampledMs < nextMs && load.covers(endMs);
    return wasStarting ? { ...outage, endMs: Math.max(endMs, sampledMs) } : outage;
  });
  return [...injected, ...unexplained].filter(({ endMs }) => endMs >= sinceMs).sort((a, b) => a.startMs - b.startMs);
}
