// Decides whether each system is serving. If the page cannot know, the verdict says so.
import { majority } from "./present";
import type { Moment, NodeMoment } from "../trace/timeline";
import type { Report } from "./freshness";
import type { Point } from "./load";
import type { RingState } from "./ring";

export const SYSTEMS: Record<string, string> = { kv: "Key-value store", cache: "Cache", events: "Event store" };

export const STATUSES = {
  serving: { word: "Serving", tone: "ok", symbol: "✓" },
  degraded: { word: "Degraded", tone: "warn", symbol: "!" },
  unknown: { word: "Unknown", tone: "warn", symbol: "?" },
  partial: { word: "Partly serving", tone: "alarm", symbol: "!" },
  down: { word: "Not serving", tone: "alarm", symbol: "✕" },
} as const;

export type Status = keyof typeof STATUSES;

export interface Verdict {
  status: Status;
  reason: string;
}

/** Whether a node is certainly not serving. A node that merely does not respond may still be serving. */
type IsDown = (node: string) => boolean;

/** Whether an injected fault drops the messages between two nodes, in either direction. */
type IsCut = (one: string, other: string) => boolean;

/** A system is degraded if a larger share of its recent requests has failed. */
const MAX_ERROR_RATIO = 0.05;

export const list = (words: string[]) => new Intl.ListFormat("en-GB").format(words);

function names(nodes: string[], singular: string, plural: string): string {
  return `${nodes.length > 4 ? `${nodes.length} nodes` : list(nodes)} ${nodes.length === 1 ? singular : plural}`;
}

function absences(nodes: string[], isDown: IsDown): string {
  const [down, others] = [nodes.filter(isDown), nodes.filter((node) => !isDown(node))];
  const parts = [down.length && names(down, "is", "are") + " down", others.length && names(others, "does", "do") + " not respond"];
  return parts.filter(Boolean).join("; ");
}

/**
 * A Raft leader steps down within an election timeout when it loses contact with a majority, so a group that
 * has a current leader is serving. An injected partition is known at once, before the nodes notice it.
 */
export function raftVerdict(moment: Moment, isDown: IsDown, isCut: IsCut): Verdict {
  const led = majority(moment).filter(({ name, state }) => !isDown(name) && !isDown(state?.leader ?? ""));
  const leader = moment.nodes.find(({ name }) => name === led[0]?.state?.leader);
  const known = leader?.state?.followers.map(({ node }) => node) ?? [];
  // A node without a state may not be a member of this group, unless it is missing and the leader is unknown.
  const members = moment.nodes.filter(
    ({ name, state, health }) => state || known.includes(name) || (!known.length && health !== "alive"),
  );
  const absent = members.filter(({ name, health }) => health !== "alive" || isDown(name)).map(({ name }) => name);
  const uncertain = absent.filter((node) => !isDown(node));
  const isMajority = (count: number) => 2 * count > members.length;
  const hasSteppedDown = leader?.health === "alive" && leader.state?.role !== "leader";
  if (leader && !hasSteppedDown && !isMajority(absent.length - uncertain.length)) {
    const cut = members.map(({ name }) => name).filter((name) => isCut(leader.name, name));
    if (cut.length && !isMajority(members.filter(({ name }) => !cut.includes(name) && !isDown(name)).length)) {
      return { status: "down", reason: `the leader ${leader.name} is partitioned from the majority` };
    }
    const follows = (node: NodeMoment) => led.includes(node) && !cut.includes(node.name);
    const apart = members.filter((node) => !follows(node) && !absent.includes(node.name)).map(({ name }) => name);
    const flaws = [absences(absent, isDown), apart.length && `${names(apart, "does", "do")} not follow it`].filter(Boolean);
    return { status: flaws.length ? "degraded" : "serving", reason: [`${leader.name} leads`, ...flaws].join("; ") };
  }
  if (!members.length || isMajority(uncertain.length)) {
    return { status: "unknown", reason: members.length ? absences(absent, isDown) : "no node has reported its state" };
  }
  const hasQuorum = isMajority(members.length - absent.length);
  return { status: "down", reason: hasQuorum ? "no leader has been elected" : `no majority: ${absences(absent, isDown)}` };
}

/** Describes a lack of memory and how to get more, or returns an empty string. */
function memoryWarning(reports: Report[]): string {
  const full = reports.filter((report) => report.isCacheNearlyFull);
  const ring = reports.find((report) => report.ring)?.ring;
  const remedy = !ring ? "raise its memory limit" : ring.vnodes > 1 ? "run trimaran ring add" : "see trimaran ring shard --plan";
  if (full.length) return `nearly full on ${full.map(({ node }) => node).join(", ")}, and cannot evict keys: ${remedy}`;
  return reports.some((report) => report.ring?.tooFull) ? `too full to replace a failed node: ${remedy}` : "";
}

/** Converts a ring into the summary that a node's statistics contain. */
function summarize({ observer, nodes, shards }: RingState) {
  const [unavailable, degraded] = [shards.filter((each) => each.isUnavailable), shards.filter((each) => each.isDegraded)];
  return {
    node: observer,
    ringNodesAlive: nodes.filter(({ health }) => health === "alive").length,
    ring: { nodes: nodes.length, vnodes: shards.length, unavailable: unavailable.length, degraded: degraded.length },
  };
}

/**
 * Uses the view of the node that sees the most nodes alive, which is on the larger side of a partition.
 *
 * @param drawn the ring that the page displays. It takes precedence over the statistics, which are up to a second older,
 *     unless it is a minority's view.
 */
export function cacheVerdict(reports: Report[], isDown: IsDown, starting: string[], drawn?: RingState): Verdict {
  const caches = reports.filter((report) => report.cache);
  const current = caches.filter((report) => report.isFresh && !isDown(report.node));
  const absent = caches.filter((report) => !current.includes(report)).map(({ node }) => node);
  const missing = absences(absent, isDown);
  if (!current.length) {
    return { status: absent.length && absent.every(isDown) ? "down" : "unknown", reason: missing || "no node has reported" };
  }
  const reported = current.reduce((a, b) => ((b.ringNodesAlive ?? 0) > (a.ringNodesAlive ?? 0) ? b : a));
  const shown = drawn?.shards.length ? summarize(drawn) : undefined;
  const best = shown && (shown.node === reported.node || 2 * shown.ringNodesAlive > shown.ring.nodes) ? shown : reported;
  const memory = memoryWarning(current);
  if (best.ringNodesAlive === undefined) {
    // Standalone caches do not share their keys.
    if (!absent.length && memory) return { status: "degraded", reason: memory };
    if (!absent.length) return { status: "serving", reason: "standalone, without replicas" };
    return { status: absent.some(isDown) ? "partial" : "degraded", reason: missing };
  }
  if (!best.ring?.vnodes) return { status: "unknown", reason: `${best.node} does not report the state of the ring` };
  const { nodes, vnodes, unavailable, degraded } = best.ring;
  const alive = best.ringNodesAlive;
  const down = absent.filter(isDown);
  if (2 * alive <= nodes && 2 * (nodes - current.length - down.length) > nodes) {
    return { status: "unknown", reason: `${best.node} sees only ${alive} of ${nodes} nodes` };
  }
  if (unavailable) {
    const status = unavailable < vnodes ? "partial" : "down";
    return { status, reason: `${unavailable} of ${vnodes} shards are unavailable` };
  }
  // The cache of a node that is starting can rejoin the ring before its dashboard responds.
  const stopped = down.filter((node) => !starting.includes(node));
  if (stopped.length && alive > nodes - stopped.length) {
    return { status: "partial", reason: `${absences(stopped, isDown)}; waiting for the failover` };
  }
  const flaws = [
    missing || (alive < nodes && `${alive} of ${nodes} nodes are in contact`),
    degraded && `${degraded} ${degraded === 1 ? "shard lacks" : "shards lack"} a replica`,
    memory,
  ].filter(Boolean);
  if (!flaws.length && current.some(({ links }) => links?.includes("=cut"))) flaws.push("a link between its nodes is cut");
  if (flaws.length) return { status: "degraded", reason: flaws.join("; ") };
  return { status: "serving", reason: "every shard has its replicas" };
}

/** A system can reject requests although it has a leader, for example when its disk is full. */
export function withErrors(verdict: Verdict, recent: Point | undefined): Verdict {
  const ratio = recent?.errors ? recent.errors / (recent.errors + recent.throughput) : 0;
  if (ratio <= MAX_ERROR_RATIO || !["serving", "degraded"].includes(verdict.status)) return verdict;
  return { status: "degraded", reason: `${verdict.reason}; ${Math.round(100 * ratio)}% of recent requests failed` };
}

/** Summarizes the verdicts in one line, which names the systems with the worst status. */
export function headline(verdicts: [system: string, Verdict][]): { status: Status; text: string } {
  const having = (status: Status) => verdicts.filter(([, each]) => each.status === status).map(([system]) => system);
  const status = (["down", "partial", "unknown", "degraded", "serving"] as const).find((each) => having(each).length);
  if (!status) return { status: "unknown", text: "It is not known whether the cluster is serving" };
  const isAll = having(status).length === verdicts.length;
  const systems = list(having(status).map((system) => `the ${SYSTEMS[system].toLowerCase()}`));
  const subject = isAll ? "the cluster is" : `${systems} ${having(status).length > 1 ? "are" : "is"}`;
  const text = {
    down: `${subject} not serving`,
    partial: `${systems} is serving only some of its keys`,
    unknown: `it is not known whether ${subject} serving`,
    degraded: `the cluster is serving, but ${isAll ? "is" : subject} degraded`,
    serving: "the cluster is serving",
  }[status];
  return { status, text: text[0].toUpperCase() + text.slice(1) };
}
