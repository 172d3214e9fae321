// The lines of a trace, as specified in docs/reference/formats.md, and their descriptions for display.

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
  entries?: number;
  pre?: boolean;
  ok?: boolean;
}

export interface Health extends Common {
  kind: "health";
  health: string;
  /** The faults injected into the node's outgoing links, for example `n2=cut,n3=slow`. */
  links: string;
}

export type Line = State | Message | Health;

export function content(message: Message): string {
  const vote = message.pre ? "pre-vote" : "vote";
  switch (message.type) {
    case "VoteRequest":
      return `${vote}?`;
    case "VoteResponse":
      return `${vote} ${message.ok ? "granted" : "denied"}`;
    case "AppendRequest":
      return message.entries ? `append ${message.entries} after index ${message.index}` : "heartbeat";
    case "AppendResponse":
      return message.ok ? `matched up to ${message.index}` : `no match at ${message.index}`;
    default:
      return message.type;
  }
}

export function describe(line: Line): string {
  switch (line.kind) {
    case "state":
      return `${line.node} is ${line.role} in term ${line.term} (last index ${line.last}, commit index ${line.commit})`;
    case "send":
      return `${line.node} sends to ${line.peer}: ${content(line)} (term ${line.term})`;
    case "receive":
      // The course's scenarios represent an election timeout as a message from a node to itself.
      if (line.peer === line.node) return `${line.node} times out`;
      return `${line.node} receives from ${line.peer}: ${content(line)} (term ${line.term})`;
    case "health":
      return `${line.node} is ${line.health}${line.links && `, with link faults ${line.links}`}`;
  }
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
