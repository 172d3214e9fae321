// Decides what a gap in a real node's trace means.
//
// A health line says only what a dashboard saw, and when. The dashboard may have been closed or stalled, and a crash
// loses the node's last lines. A node is therefore called down only if the trace proves it, and otherwise unknown.
import type { Health, Line } from "./lines";
import { MAX_SAMPLE_SKEW } from "./timeline";

/** A crash is dated at the node's last sign of life if it was noticed within this many microseconds. */
const MAX_CRASH_DELAY = 700_000;

/** The messages of a crashed node can be received this much later than a dashboard has noticed the crash. */
const MAX_MESSAGE_DELAY = 300_000;

/** The latest lines of a running node are always still on their way, but normally for less than this. */
const MAX_LAG = 1_000_000;

/** The time from the last line of a node's own trace to its next state. */
interface Gap {
  node: string;
  from: number;
  to: number;
  /** Whether the line at the end is the first line of a new process. */
  endsWithStart: boolean;
  /** The times at which other nodes received a message from the node. */
  heard: number[];
  observations: Health[];
}

/** The leader before a failover, and the time at which a follower last received one of its messages. */
export interface LastMessage {
  node: string;
  t: number;
}

const isDown = ({ health }: Health) => health === "dead" || health === "starting";

function gaps(lines: Line[], leader?: string): Gap[] {
  const all: Gap[] = [];
  const open = new Map<string, Gap>();
  const [latest, resumedAt] = [new Map<string, number>(), new Map<string, number>()];
  const gapOf = (node: string) => {
    if (!open.has(node)) open.set(node, { node, from: -Infinity, to: Infinity, endsWithStart: false, heard: [], observations: [] });
    return open.get(node)!;
  };
  for (const line of lines) {
    const gap = gapOf(line.node);
    if (line.kind === "health") {
      gap.observations.push(line);
      continue;
    }
    // After a pause, a node reads messages that were sent long ago.
    if (line.t - (latest.get(line.node) ?? line.t) > MAX_LAG) resumedAt.set(line.node, line.t);
    latest.set(line.node, line.t);
    const isBacklog = line.t - (resumedAt.get(line.node) ?? -Infinity) < MAX_MESSAGE_DELAY;
    if (line.kind === "receive" && !isBacklog) gapOf(line.peer).heard.push(line.t);
    if (line.kind === "state") line.voters?.forEach(gapOf);
    const endsWithStart = line.kind === "state" && line.started === true;
    const isGap = endsWithStart || line.t - gap.from > MAX_SAMPLE_SKEW;
    if (isGap && line.kind !== "state") continue;
    if (isGap) all.push({ ...gap, to: line.t, endsWithStart });
    gap.from = line.t;
    if (isGap || gap.heard.length > 0) gap.heard = [];
    if (isGap || gap.observations.length > 0) gap.observations = [];
  }
  const hasEnded = ({ node, from, observations }: Gap) =>
    node === leader || lines.at(-1)!.t - from > MAX_LAG || observations.some(isDown);
  return [...all, ...[...open.values()].filter(hasEnded)];
}

type Change = Pick<Health, "t" | "health" | "isLate">;

/** Returns the node's health from the start of the gap to its end. */
function explain(gap: Gap, lostConnections: number[], leader?: LastMessage): Change[] {
  const { from, to, heard, observations } = gap;
  const noticed = observations.find(isDown)?.t ?? (gap.endsWithStart ? to : undefined);
  const last = heard.findLast((t) => t < (noticed ?? to) + MAX_MESSAGE_DELAY) ?? from;
  // While its messages arrive, a leader is known to lead even without its own trace.
  const led = leader?.node === gap.node && leader.t < to ? Math.max(from, Math.min(last, leader.t)) : from;
  const evidence = leader?.node === gap.node ? [...lostConnections.filter((t) => t >= last), noticed] : [noticed];
  const hasCrashed = noticed !== undefined && evidence.some((t) => t! - last <= MAX_CRASH_DELAY);
  const isPaused = observations.some(({ t, health }) => health === "paused" && t - last <= MAX_CRASH_DELAY);
  const startsWithCrash = hasCrashed && last - led <= MAX_CRASH_DELAY;
  const changes: Change[] = startsWithCrash ? [] : [{ t: led + 1, health: isPaused ? "paused" : "unknown" }];
  const downAt = hasCrashed ? last + 1 : Math.max(last + 1, noticed ?? to);
  if (downAt < to) {
    // The node may have restarted once it is heard again, or once no dashboard watches it.
    const unwatched = observations.find((each) => each.t > downAt && !isDown(each))?.t;
    const doubtedAt = Math.min(heard.find((t) => t > downAt) ?? to, unwatched ?? to);
    changes.push({ t: downAt, health: "dead", isLate: !hasCrashed });
    if (doubtedAt < to) changes.push({ t: doubtedAt, health: "unknown" });
  }
  return [...changes, { t: to, health: "alive" }];
}

/** Returns the health lines that the whole trace supports, in chronological order. */
export function provenHealth(lines: Line[], leader?: LastMessage): Health[] {
  const lostConnections = lines.filter((line) => line.kind === "timer" && line.type === "shortened").map(({ t }) => t);
  const all = gaps(lines, leader?.node);
  const explained = all.flatMap((gap) =>
    explain(gap, lostConnections, leader)
      .filter(({ t }) => t < Infinity)
      .map((change): Health => ({ ...change, kind: "health", t: Math.max(0, change.t), node: gap.node, links: "" })),
  );
  // A node reports the faults of its links itself.
  const isInGap = ({ node, t }: Health) => all.some((gap) => gap.node === node && gap.from < t && t < gap.to);
  const reports = lines.filter((line) => line.kind === "health").filter((line) => line.health === "removed" || !isInGap(line));
  // When a dashboard stops watching, the faults may end unnoticed.
  const links = reports.flatMap((line) => {
    if (line.health === "unknown") return [{ ...line, health: "alive", isLate: true }];
    return ["alive", "removed"].includes(line.health) ? [line] : [];
  });
  return [...explained, ...links].sort((a, b) => a.t - b.t);
}
