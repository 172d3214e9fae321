// The messages that a node sends to the page.
import type { Line } from "../trace/lines";
import type { Samples } from "./load";

export interface Hello {
  kind: "hello";
  node?: string;
  nodes: Record<string, string>;
  chaos?: boolean;
  /** Whether the node serves the member list. */
  members?: boolean;
  file?: boolean;
  /** The node's monotonic clock, in milliseconds. */
  now?: number;
}

/** When the serving node last polled another node and last received a response, on the clock of `now`. */
export interface Contact {
  health: string;
  asked: number | null;
  answered: number | null;
}

/** Ends a batch of the feed: everything that the serving node knew at `now` has been sent. */
export interface Checkpoint {
  kind?: undefined;
  now: number;
  contacts: Record<string, Contact>;
}

/** The results of one of the demo's clients. The last three fields describe its checks for lost writes. */
export interface DemoResults {
  acknowledged: number;
  failed: number;
  checked?: number;
  lost?: number;
  /** Every checked write was read back at or after this time. */
  checkedAtMs?: number;
}

/** An entry of the log that `trimaran fault` keeps. `to` is empty unless the fault affects only one link. */
export interface LoggedFault {
  atMs: number;
  fault: string;
  node: string;
  to: string;
  seconds: number;
}

/** The reports that the CLI keeps about a local cluster. */
export interface LocalReports {
  kind?: undefined;
  local: { faults?: LoggedFault[]; demo?: { atMs: number; systems: Record<string, DemoResults> } };
}

export type FeedEvent = Hello | Statistics | Checkpoint | Samples | LocalReports | Line;

/** A reply of the cache. */
export type Reply = string | number | Reply[];

export interface Statistics {
  kind: "figures";
  node: string;
  t: number;
  /** Identifies the incarnation of the process. */
  run?: string;
  /** How long before `t` the statistics were collected. */
  ageMs?: number;
  cache?: Record<string, number>;
  ringNodesAlive?: number;
  /** Whether the cache is close to its memory limit, and cannot evict keys. */
  isCacheNearlyFull?: boolean;
  /** `tooFull` is 1 if the other nodes lack the memory to replace a failed node. */
  ring?: { nodes: number; vnodes: number; unavailable: number; degraded: number; tooFull?: number };
  /** The faults injected into the node's outgoing links, for example `n2=cut,n3=slow`. */
  links?: string;
  /** The remaining duration of those faults, by peer. */
  linkFaultsMs?: Record<string, number>;
  cacheTrouble?: string;
  hot?: Reply[][];
  big?: Reply[][];
  events?: number;
  streams?: number;
  groups?: Record<string, string | number>[];
  projections?: { name: string; state: string; position: number; quarantined: number; atMs: number; lagMs?: number }[];
}
