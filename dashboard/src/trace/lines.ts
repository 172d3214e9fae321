// The lines of a trace, as specified in raft/node/FORMATS.md, and their descriptions for display.
import { entries } from "./words";

interface Common {
  /** Microseconds. */
  t: number;
  node: string;
  /** Whether the arrow keys stop at this line. Computed by the dashboard. */
  notable?: boolean;
}

export interface State extends Common {
  kind: "state";
  group: string;
  role: string;
  term: number;
  vote: string;
  leader: string;
  first: number;
  last: number;
  commit: number;
  applied: number;
  /** Marks the first line of a process. */
  started?: boolean;
  /** Absent in the traces of release 0.2.0. */
  voters?: string[];
  /** The old voters, during a change of members. */
  outgoing?: string[];
  terms: { index: number; term: number }[];
  followers: { node: string; match: number; next: number; state: string }[];
}

export interface Message extends Common {
  kind: "send" | "receive";
  group: string;
  peer: string;
  type: string;
  term: number;
  index?: number;
  logTerm?: number;
  entries?: number;
  pre?: boolean;
  ok?: boolean;
}

export interface Health extends Common {
  kind: "health";
  health: string;
  /** The faults injected into the node's outgoing links, for example `n2=cut,n3=slow`. */
  links: string;
  /** Whether the change may have happened long before `t`. Computed by the dashboard. */
  isLate?: boolean;
}

export interface Timer extends Common {
  kind: "timer";
  group: string;
  type: string;
  /** Microseconds until the election timer expires. */
  left: number;
  timeout: number;
}

export interface Client extends Common {
  kind: "client";
  group: string;
  type: string;
  id: number;
  index?: number;
}

export interface Note extends Common {
  kind: "note";
  group: string;
  type: string;
  text: string;
  line?: number;
  key?: string;
  command?: string;
}

export type Line = State | Message | Health | Timer | Client | Note;

/** A later release may write other kinds of lines, which this page skips. */
export const KINDS = ["state", "send", "receive", "health", "timer", "client", "note"];

export function isMessage(line: Line): line is Message {
  return line.kind === "send" || line.kind === "receive";
}

/** Returns the faults of a node's outgoing links, by the name of the peer. */
export function linkFaults(health?: Health): Map<string, string> {
  const links = (health?.links ?? "").split(",").filter(Boolean);
  return new Map(links.map((link) => link.split("=") as [string, string]));
}

/** The term of a log entry, or undefined if the log lacks the entry or the trace does not record its term. */
export function termAt(state: State, index: number): number | undefined {
  return index > state.last ? undefined : state.terms.findLast((run) => run.index <= index)?.term;
}

/** The first index at which two logs have entries of different terms. */
export function conflict(one: State, other: State): number | undefined {
  const starts = [...one.terms, ...other.terms].map((run) => run.index).sort((a, b) => a - b);
  return starts.find((index) => {
    const [a, b] = [termAt(one, index), termAt(other, index)];
    return a !== undefined && b !== undefined && a !== b;
  });
}

function content({ type, pre, ok, index = 0, entries: count }: Message): string {
  const vote = pre ? "pre-vote" : "vote";
  switch (type) {
    case "VoteRequest":
      return `a request for a ${vote}`;
    case "VoteResponse":
      return `a reply that ${ok ? "grants" : "denies"} the ${vote}`;
    case "AppendRequest":
      return count ? entries(index + 1, index + count) : "a heartbeat";
    case "AppendResponse":
      if (!ok) return `a rejection of the entries after index ${index}`;
      return index ? `a confirmation that their logs match up to entry ${index}` : "a reply that confirms no entries yet";
    case "TimeoutNow":
      return "a request to start an election at once";
    default:
      return `a message of type ${type}`;
  }
}

function describeHealth(line: Health): string {
  const links = [...linkFaults(line)].map(([peer, fault]) => `; its link to ${peer} is ${fault}`);
  const observations: Record<string, string> = {
    silent: "does not respond to the dashboard",
    unreachable: "cannot be reached by the dashboard",
    refuses: "rejects the dashboard's requests",
    unknown: "is not watched by the dashboard from here on",
    dead: "is found to be down",
  };
  return `${line.node} ${observations[line.health] ?? `is ${line.health}`}${links.join("")}`;
}

export function describe(line: Line): string {
  switch (line.kind) {
    case "state":
      return `${line.node} is ${line.role} in term ${line.term}; its log ends at index ${line.last}, and its commit index is ${line.commit}`;
    case "send":
      return `${line.node} sends ${line.peer} ${content(line)} (term ${line.term})`;
    case "receive":
      // The course's scenarios represent an election timeout as a message from a node to itself.
      if (line.peer === line.node) return `${line.node} times out`;
      return `${line.node} receives from ${line.peer} ${content(line)} (term ${line.term})`;
    case "health":
      return describeHealth(line);
    case "timer":
      return `${line.node}'s election timer expires in ${millis(line.left)}`;
    case "client":
      if (line.type === "read-served") return `${line.node} serves read ${line.id} at index ${line.index}`;
      if (line.type === "refused") return `${line.node} rejects request ${line.id}`;
      return `${line.node} receives ${line.type} ${line.id} from a client`;
    case "note":
      return line.line === undefined ? line.text : `Line ${line.line}: ${line.text}`;
  }
}

export function millis(micros: number): string {
  return `${Math.round(micros / 1000).toLocaleString("en")} ms`;
}

/** Simulated clocks start at zero, whereas real timestamps count from 1970. */
export function isSimulated(t: number): boolean {
  return t < 1e15;
}

/** The time of day; for a simulation, the time since its start. */
export function clock(t: number): string {
  const fraction = String(t % 1e6).padStart(6, "0");
  const seconds = isSimulated(t) ? Math.floor(t / 1e6) : new Date(t / 1e3).toTimeString().slice(0, 8);
  return `${seconds}.${fraction}`;
}
