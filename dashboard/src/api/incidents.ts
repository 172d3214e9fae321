// The faults, outages and elections that the charts mark on their time axis.
import { isSimulated } from "../trace/lines";
import type { Timeline } from "../trace/timeline";
import { FAULT_WORDS, isProcessFault, periods, target } from "./faults";
import type { LoggedFault } from "./feed";

export interface Outage {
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

/** Returns the injected faults, and the other periods in which a node did not respond or reported a link fault. */
export function outages(log: LoggedFault[] | undefined, timeline: Timeline, sinceMs: number): Outage[] {
  const injected = periods(log ?? []);
  const open = new Map<string, Outage>();
  const observed: Outage[] = [];
  scan(timeline, sinceMs, (index) => {
    const line = timeline.lines[index];
    // If the page loses a node before it has received any of its lines, the loss has no wall-clock time.
    if (line.kind !== "health" || isSimulated(line.t)) return;
    const atMs = line.t / 1000;
    const earlier = open.get(line.node);
    const isDown = !["alive", "removed"].includes(line.health);
    if (!isDown && (log || !line.links)) {
      if (earlier) earlier.endMs = atMs;
      open.delete(line.node);
    } else if (!earlier) {
      const text = `${line.node} ${isDown ? line.health : "has a link fault"}`;
      const outage = { text, startMs: atMs, endMs: Infinity };
      open.set(line.node, outage);
      const isInjected = injected.some(
        ({ fault, node, atMs: startMs, endMs }) =>
          node === line.node &&
          (isProcessFault(fault) || fault === "restart") &&
          atMs > startMs - ATTRIBUTION_MS &&
          atMs < endMs + ATTRIBUTION_MS,
      );
      if (!isInjected) observed.push(outage);
    }
  });
  return injected
    .map((each) => ({ text: `${target(each)} ${FAULT_WORDS[each.fault]}`, startMs: each.atMs, endMs: each.endMs }))
    .concat(observed)
    .filter(({ endMs }) => endMs >= sinceMs)
    .sort((a, b) => a.startMs - b.startMs);
}
