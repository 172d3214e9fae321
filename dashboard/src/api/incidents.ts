// The faults, outages and elections that the charts mark on their time axis.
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

type Observation = Outage & { cause: "crash" | "silence" | "link" };

/** Returns what each health line says about the time until the node's next health line. */
function observations(timeline: Timeline, withLinks: boolean): Observation[] {
  const all: Observation[] = [];
  const open = new Map<string, Observation>();
  for (const { node, health, links, t } of timeline.healths) {
    const cause = ["dead", "starting"].includes(health) ? "crash" : ["alive", "removed"].includes(health) ? "link" : "silence";
    const text = { crash: `${node} down`, silence: `no data from ${node}`, link: withLinks && links ? `${node} has a link fault` : "" }[cause];
    const earlier = open.get(node);
    if (earlier?.text === text) continue;
    if (earlier) earlier.endMs = t / 1000;
    open.delete(node);
    if (!text) continue;
    all.push({ node, text, startMs: t / 1000, endMs: Infinity, cause });
    open.set(node, all.at(-1)!);
  }
  return all;
}

/**
 * Returns the periods in which a node was down, sent no data or, if `withLinks` is set, reported a link fault. A request
 * can also time out because the dashboard is busy, so the samples that the node sends later count for more.
 */
function observed(timeline: Timeline, load: LoadHistory, withLinks: boolean): Outage[] {
  return observations(timeline, withLinks).flatMap((outage) => {
    if (outage.cause === "link") return [outage];
    // A node takes samples a little before it responds again.
    const slackMs = outage.cause === "crash" ? STOPPING_MS : 0;
    const sampledMs = load.firstSampleMs(outage.node, outage.startMs + slackMs);
    const endMs = outage.endMs > sampledMs + slackMs ? sampledMs : outage.endMs;
    return endMs > outage.startMs ? [{ ...outage, endMs }] : [];
  });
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
    const effects = seen.filter((each) => each.node === node && each.endMs > atMs && each.startMs < Math.min(nextMs, endMs + ATTRIBUTION_MS));
    effects.filter((each) => each.startMs > atMs - ATTRIBUTION_MS).forEach((each) => unexplained.delete(each));
    const sampledMs = load.firstSampleMs(node, Math.max(endMs, atMs + STOPPING_MS));
    const noticedMs = effects.at(-1)?.endMs;
    if (noticedMs && noticedMs <= nextMs) return { ...outage, endMs: noticedMs };
    // A later kill, or a restart of the cluster, discards the samples that showed when the node was back.
    const wasStarting = fault !== "pause" && sampledMs < nextMs && load.covers(endMs);
    return wasStarting ? { ...outage, endMs: Math.max(endMs, sampledMs) } : outage;
  });
  return [...injected, ...unexplained].filter(({ endMs }) => endMs >= sinceMs).sort((a, b) => a.startMs - b.startMs);
}
