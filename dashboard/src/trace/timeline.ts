import { isSimulated, type Health, type Line, type Message, type State } from "./lines";

const MAX_LINES = 200_000;

/** How long a message that was never received is drawn as in flight, in microseconds. */
const FLIGHT = 250_000;
const MAX_IN_FLIGHT = 200;

/** How far apart the samples of two nodes can be, in microseconds. */
const MAX_SAMPLE_SKEW = 3_000_000;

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

  add(line: Line) {
    this.fresh.push(line);
    this.names.add(line.node);
  }

  /** Merges new lines into the timeline. They arrive in batches from each node, so most belong near the end. */
  settle() {
    if (this.fresh.length === 0) return;
    const earliest = this.fresh.reduce((min, line) => Math.min(min, line.t), Infinity);
    const tail = this.lines.splice(this.firstFrom(earliest)).concat(this.fresh);
    this.fresh = [];
    for (const line of tail.sort((a, b) => a.t - b.t)) this.lines.push(line);
    if (this.lines.length > 1.2 * MAX_LINES) this.lines = this.lines.slice(-MAX_LINES);
  }

  private firstFrom(t: number): number {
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
      if (line.kind !== "send" && line.kind !== "receive") continue;
      const key = line.kind === "send" ? `${line.node} ${line.peer}` : `${line.peer} ${line.node}`;
      const sent = links.get(key) ?? [];
      links.set(key, sent);
      if (line.kind === "send") sent.push(line);
      else sent.splice(0, 1 + sent.findLastIndex((each) => isSame(each, line)));
    }
    return [...links.values()].flatMap((sent) => sent.slice(-1)).slice(0, MAX_IN_FLIGHT);
  }
}

/** The leader of the highest term among the nodes that are alive. */
export function leaderOf(nodes: NodeMoment[]): State | undefined {
  return nodes
    .flatMap((node) => (node.health === "alive" && node.state?.role === "leader" ? [node.state] : []))
    .sort((a, b) => b.term - a.term)[0];
}

function isSame(sent: Message, got: Message): boolean {
  return (["type", "term", "index", "entries"] as const).every((field) => sent[field] === got[field]);
}

/** A node counts as alive again if it has reported its state since it was last found unreachable. */
function nodeOf(name: string, t: number, state?: State, health?: Health): NodeMoment {
  const isBack = state && health && state.t > health.t;
  const word = !health || isBack ? "alive" : health.health;
  const links = (health?.links ?? "").split(",").filter(Boolean);
  return {
    name,
    state,
    health: word,
    ageMs: word === "alive" ? undefined : (t - (state?.t ?? -Infinity)) / 1000,
    links: new Map(links.map((link) => link.split("=") as [string, string])),
  };
}

function termAt(state: State, index: number): number | undefined {
  return index > state.last ? undefined : state.terms.findLast((run) => run.index <= index)?.term;
}

/** The first index at which a log differs from the leader's: its entries from there on will be overwritten. */
export function divergence(state?: State, leader?: State): number | undefined {
  if (!state || !leader) return undefined;
  const starts = [...state.terms, ...leader.terms].map((run) => run.index).sort((a, b) => a - b);
  return starts.find((index) => {
    const [own, right] = [termAt(state, index), termAt(leader, index)];
    return own !== undefined && right !== undefined && own !== right;
  });
}
