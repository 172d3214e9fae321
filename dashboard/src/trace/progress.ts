// The election timers, vote tallies and client requests at one moment of a trace.
import type { Client, Line, State, Timer } from "./lines";
import type { Moment } from "./timeline";

/** How many lines are searched backward. A busy group writes that many in several seconds. */
const MAX_LOOKBACK = 5_000;

/** A node's tick can be this late, in microseconds. A timer that is more overdue is unknown, not expired. */
const MAX_OVERDUE = 50_000;

export interface Tally {
  isPreVote: boolean;
  /** The nodes whose vote has arrived, and the candidate itself. */
  granted: string[];
  denied: string[];
  voters: number;
  /** Unknown while the members change, because the old and the new voters then each need a majority. */
  needed?: number;
}

export interface Progress {
  /** Present only if the node has recorded its timer. */
  timer?: { left: number; timeout: number };
  tally?: Tally;
  request?: Client;
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Counts the replies that a candidate has received up to the line `index`. `size` is the number of nodes. */
export function tally(lines: Line[], index: number, state: State, size: number): Tally {
  const isPreVote = state.role === "pre-candidate";
  const replies = new Map([[state.node, true]]);
  for (let i = index; i >= Math.max(0, index - MAX_LOOKBACK); i--) {
    const line = lines[i];
    if (line.node !== state.node) continue;
    if (line.kind === "state" && (line.term < state.term || line.role === "follower")) break;
    // Each pre-vote round has its own count.
    if (line.kind === "send" && line.type === "VoteRequest" && line.pre) break;
    if (line.kind !== "receive" || line.type !== "VoteResponse" || Boolean(line.pre) !== isPreVote) continue;
    if (line.term === state.term + (isPreVote ? 1 : 0) || (isPreVote && !line.ok)) replies.set(line.peer, line.ok === true);
  }
  const who = (isGranted: boolean) => [...replies.keys()].filter((node) => replies.get(node) === isGranted);
  const voters = state.voters?.length || size;
  const needed = state.outgoing?.length ? undefined : majorityOf(voters);
  return { isPreVote, granted: who(true), denied: who(false), voters, needed };
}

/**
 * Returns the progress of each running node at the time `t`, which is at or after the line `index`.
 *
 * @param since the first line that counts as news. A finished request or a won election is included only if it is news.
 */
export function progress(lines: Line[], moment: Moment, index: number, t: number, since: number): Map<string, Progress> {
  const timers = new Map<string, Timer>();
  const requests = new Map<string, Client>();
  const settled = new Set<string>();
  const winners = new Set<string>();
  const hasCrashed = new Set<string>();
  for (let i = index; i >= Math.max(0, index - MAX_LOOKBACK); i--) {
    const line = lines[i];
    if (hasCrashed.has(line.node)) continue;
    if (line.kind === "health" && line.health === "dead") hasCrashed.add(line.node);
    if (line.kind === "timer" && !timers.has(line.node)) timers.set(line.node, line);
    if (line.kind === "state" && line.role === "leader" && line.notable && i >= since) winners.add(line.node);
    if (line.kind !== "client") continue;
    const isWaiting = line.type === "read" && !settled.has(`${line.node} ${line.id}`);
    settled.add(`${line.node} ${line.id}`);
    if ((i >= since || isWaiting) && !requests.has(line.node)) requests.set(line.node, line);
  }
  const all = new Map<string, Progress>();
  for (const { name, health, state } of moment.nodes) {
    if (health !== "alive" || !state) continue;
    const timer = state.role === "leader" ? undefined : timers.get(name);
    const left = timer ? timer.t + timer.left - t : -Infinity;
    const isCounting = state.role.endsWith("candidate") || (state.role === "leader" && winners.has(name));
    const count = isCounting ? tally(lines, index, state, moment.nodes.length) : undefined;
    all.set(name, {
      timer: timer && left >= -MAX_OVERDUE ? { left: Math.max(0, left), timeout: timer.timeout } : undefined,
      // A trace that starts in the middle of a term has no votes for its leader.
      tally: state.role === "leader" && count?.granted.length === 1 ? undefined : count,
      request: requests.get(name),
    });
  }
  return all;
}
