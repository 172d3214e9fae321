import { conflict, isMessage, isSimulated, linkFaults, termAt } from "./lines";
import type { Health, Line, Message, Note, State } from "./lines";

const MAX_LINES = 200_000;

/** How long a message that was never received is drawn as in flight, in microseconds. */
const FLIGHT = 250_000;
const MAX_IN_FLIGHT = 200;

/** How far apart the samples of two nodes can be, in microseconds. */
export const MAX_SAMPLE_SKEW = 3_000_000;

export interface NodeMoment {
  name: string;
  health: string;
  links: Map<string, string>;
  state?: State;
  /** How old the state is; set only where it is not current. */
  ageMs?: number;
}

/** The displayed state of one group. It depends only on the trace lines up to a given index. */
export interface Moment {
  nodes: NodeMoment[];
  leader?: State;
  /** For each link, the latest message that has not arrived yet. */
  inFlight: Message[];
}

/** The lines of one Raft group from all nodes, in chronological order. */
export class Timeline {
  lines: Line[] = [];
  private fresh: Line[] = [];
  private names = new Set<string>();
  readonly notes: Note[] = [];
  readonly healths: Health[] = [];
  private roles = new Map<string, string>();
  private victories: State[] = [];
  private firstLedTerm = Infinity;
  /** The timestamp of each node's latest merged line. Health lines do not count, because another node writes them. */
  private ends = new Map<string, number>();

  add(line: Line) {
    this.fresh.push(line);
    this.names.add(line.node);
    if (line.kind === "note") this.notes.push(line);
    if (line.kind === "health") this.healths.push(line);
    if (line.kind !== "state") return;
    if (line.role === "leader" && this.roles.get(line.node) === "candidate") this.victories.push(line);
    if (line.leader) this.firstLedTerm = Math.min(this.firstLedTerm, line.term);
    this.roles.set(line.node, line.role);
  }

  /** The recorded elections in which a node succeeded an earlier leader, oldest first. */
  failovers(): State[] {
    const start = this.lines[0]?.t ?? Infinity;
    return this.victories.filter(({ t, term }) => term > this.firstLedTerm && t >= start).sort((a, b) => a.t - b.t);
  }

  /** Returns the lines `from` to `to` inclusive, preceded by each node's last state, health and timer before them. */
  excerpt(from: number, to: number): Line[] {
    const latest = new Map<string, Line>();
    for (const line of this.lines.slice(0, from)) {
      if (["state", "health", "timer"].includes(line.kind)) latest.set(`${line.kind} ${line.node}`, line);
    }
    return [...latest.values()].sort((a, b) => a.t - b.t).concat(this.lines.slice(from, to + 1));
  }

  static of(lines: Line[]): Timeline {
    const timeline = new Timeline();
    lines.forEach((line) => timeline.add(line));
    timeline.settle();
    return timeline;
  }

  /** Merges new lines into the timeline. They arrive in batches from each node, so most belong near the end. */
  settle() {
    if (this.fresh.length === 0) return;
    const earliest = this.fresh.reduce((min, line) => Math.min(min, line.t), Infinity);
    const tail = this.lines.splice(this.firstFrom(earliest)).concat(this.fresh);
    for (const line of this.fresh) if (line.kind !== "health") this.ends.set(line.node, line.t);
    this.fresh = [];
    for (const line of tail.sort((a, b) => a.t - b.t)) this.lines.push(line);
    if (this.lines.length > 1.2 * MAX_LINES) this.lines = this.lines.slice(-MAX_LINES);
  }

  /** Returns the members whose lines have not passed the line at `index`. Each node's lines arrive in order. */
  lagging(index: number): string[] {
    if (index < 0) return [];
    const voters = this.moment(index, false).nodes.flatMap((node) => node.state?.voters ?? []);
    const members = new Set([...this.ends.keys(), ...voters]);
    return [...members].filter((node) => (this.ends.get(node) ?? -Infinity) <= this.lines[index].t);
  }

  /** Returns the index of the first line whose timestamp is at least `t`. */
  firstFrom(t: number): number {
    let [low, high] = [0, this.lines.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.lines[middle].t < t) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the index of the nth line with timestamp `t`, or of the last earlier line if there is none. */
  find(t: number, nth: number): number {
    return Math.min(this.firstFrom(t) + nth, this.firstFrom(t + 1) - 1);
  }

  /** The reverse of `find`. */
  place(index: number): { t: number; nth: number } {
    const t = this.lines[index].t;
    return { t, nth: index - this.firstFrom(t) };
  }

  /** Returns the index of the nearest matching line in the given direction, or undefined if there is none. */
  next(index: number, by: 1 | -1, wanted: (line: Line) => boolean | undefined): number | undefined {
    for (let i = index + by; i >= 0 && i < this.lines.length; i += by) {
      if (wanted(this.lines[i])) return i;
    }
  }

  /** The moment after a line. If `isShown`, that line is described on the page and must not be contradicted. */
  moment(index: number, isShown: boolean): Moment {
    const states = new Map<string, State>();
    const healths = new Map<string, Health>();
    const size = this.names.size;
    for (let i = index; i >= 0 && (states.size < size || healths.size < size); i--) {
      const line = this.lines[i];
      if (line.kind === "state" && !states.has(line.node)) states.set(line.node, line);
      if (line.kind === "health" && !healths.has(line.node)) healths.set(line.node, line);
    }
    const names = [...this.names].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
    const nodes = names
      .map((name) => nodeOf(name, this.lines[index]?.t, states.get(name), healths.get(name)))
      .filter((node) => node.health !== "removed");
    const leader = leaderOf(nodes);
    for (const node of nodes) {
      const isDescribed = isShown && node.state === this.lines[index];
      if (leader && node.state && !isDescribed) node.state = this.alignedWith(leader, node.state, index);
    }
    return { nodes, leader, inFlight: this.inFlight(index) };
  }

  /**
   * A follower that was sampled after its leader can seem to have committed more than the leader. This
   * returns the follower's sample from before that. A simulation records every state, so it needs none.
   */
  private alignedWith(leader: State, latest: State, index: number): State {
    if (isSimulated(latest.t) || latest.commit <= leader.commit) return latest;
    for (let i = index; i >= 0 && latest.t - this.lines[i].t <= MAX_SAMPLE_SKEW; i--) {
      const line = this.lines[i];
      if (line.kind !== "state" || line.node !== latest.node) continue;
      if (line.term !== leader.term || line.role !== latest.role) break;
      if (line.commit <= leader.commit) return line;
    }
    return latest;
  }

  private inFlight(index: number): Message[] {
    const links = new Map<string, Message[]>();
    const first = index < 0 ? 0 : Math.max(index - 5_000, this.firstFrom(this.lines[index].t - FLIGHT));
    for (const line of this.lines.slice(first, index + 1)) {
      if (!isMessage(line)) continue;
      const key = line.kind === "send" ? `${line.node} ${line.peer}` : `${line.peer} ${line.node}`;
      const sent = links.get(key) ?? [];
      links.set(key, sent);
      if (line.kind === "send") sent.push(line);
      else sent.splice(0, 1 + sent.findLastIndex((each) => isSame(each, line)));
    }
    return [...links.values()].flatMap((sent) => sent.slice(-1)).slice(0, MAX_IN_FLIGHT);
  }
}

/** The word that a picture shows in a node. A leader without a trace of its own is known from its followers. */
export function roleOf({ name, health, state }: NodeMoment, { nodes }: Moment): string {
  if (health !== "alive") return health;
  return state?.role ?? (nodes.some((other) => other.state?.leader === name) ? "leader" : "no trace");
}

/** The leader of the highest term among the nodes that are alive. */
export function leaderOf(nodes: NodeMoment[]): State | undefined {
  return nodes
    .flatMap((node) => (node.health === "alive" && node.state?.role === "leader" ? [node.state] : []))
    .sort((a, b) => b.term - a.term)[0];
}

export function isSame(sent: Message, got: Message): boolean {
  return (["type", "term", "index", "entries", "pre", "ok"] as const).every((field) => sent[field] === got[field]);
}

/**
 * A node counts as alive again if it has reported its state since it was last found unreachable. A real node repeats
 * its state every second, so a node whose lines have stopped may have crashed while no dashboard was watching.
 */
function nodeOf(name: string, t: number, state?: State, health?: Health): NodeMoment {
  const isBack = state && health && state.t > health.t;
  const reported = !health || isBack ? "alive" : health.health;
  const hasStopped = state && !isSimulated(t) && t - state.t > MAX_SAMPLE_SKEW;
  const word = reported === "alive" && hasStopped ? "unknown" : reported;
  return {
    name,
    state,
    health: word,
    ageMs: word === "alive" ? undefined : (t - (state?.t ?? -Infinity)) / 1000,
    links: linkFaults(health),
  };
}

/** Whether a node may have changed since its last recorded state. A simulation records every state. */
export function isOutdated({ state, ageMs }: NodeMoment): boolean {
  return state !== undefined && ageMs !== undefined && !isSimulated(state.t);
}

/**
 * The indexes that a node has reached according to the other nodes, whose samples can be newer than its own. A leader
 * has every entry of its term and commits first, and a follower has every entry that it has confirmed.
 */
export function reached(state: State, { nodes }: Moment): { last: number; commit: number } {
  let { last, commit } = state;
  for (const { state: other } of isSimulated(state.t) ? [] : nodes) {
    if (!other) continue;
    if (state.role === "leader" && termAt(other, other.last) === state.term) {
      last = Math.max(last, other.last);
      if (termAt(other, other.commit) === state.term) commit = Math.max(commit, other.commit);
    } else if (other.term >= state.term) {
      last = Math.max(last, other.followers.find(({ node }) => node === state.node)?.match ?? 0);
    }
  }
  return { last, commit };
}

/** The first index at which a log differs from the leader's: its entries from there on will be overwritten. */
export function divergence(node: NodeMoment, leader?: State): number | undefined {
  const { state } = node;
  return state && leader && !isOutdated(node) && state.term <= leader.term ? conflict(state, leader) : undefined;
}
