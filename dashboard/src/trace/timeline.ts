import type { Health, Line, Message, State } from "./lines";

const MOST_LINES = 200_000;

/** A message that nobody got is drawn for so many microseconds. */
const FLIGHT = 250_000;
const MOST_IN_FLIGHT = 200;

export interface NodeMoment {
  name: string;
  health: string;
  links: Map<string, string>;
  state?: State;
}

/** All that is drawn of one group. It follows from the lines up to an index, and from nothing else. */
export interface Moment {
  nodes: NodeMoment[];
  leader?: State;
  inFlight: Message[];
}

/** The lines of one Raft group from all nodes, in the order of time. */
export class Timeline {
  lines: Line[] = [];
  private fresh: Line[] = [];
  private names = new Set<string>();

  add(line: Line) {
    this.fresh.push(line);
    this.names.add(line.node);
  }

  /** Sorts new lines in. They come in batches from each node, so most belong near the end. */
  settle() {
    if (this.fresh.length === 0) return;
    const earliest = this.fresh.reduce((least, line) => Math.min(least, line.t), Infinity);
    const tail = this.lines.splice(this.firstFrom(earliest)).concat(this.fresh);
    this.fresh = [];
    for (const line of tail.sort((a, b) => a.t - b.t)) this.lines.push(line);
    if (this.lines.length > 1.2 * MOST_LINES) this.lines = this.lines.slice(-MOST_LINES);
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

  /** The index of the nth line at a time, or of the last one before. */
  find(t: number, nth: number): number {
    return Math.min(this.firstFrom(t) + nth, this.firstFrom(t + 1) - 1);
  }

  /** The reverse of `find`. */
  place(index: number): { t: number; nth: number } {
    const t = this.lines[index].t;
    return { t, nth: index - this.firstFrom(t) };
  }

  /** The next index in a direction whose line is wanted; undefined where there is none. */
  next(index: number, by: 1 | -1, wanted: (line: Line) => boolean | undefined): number | undefined {
    for (let i = index + by; i >= 0 && i < this.lines.length; i += by) {
      if (wanted(this.lines[i])) return i;
    }
  }

  moment(index: number): Moment {
    const states = new Map<string, State>();
    const healths = new Map<string, Health>();
    const size = this.names.size;
    for (let i = index; i >= 0 && (states.size < size || healths.size < size); i--) {
      const line = this.lines[i];
      if (line.kind === "state" && !states.has(line.node)) states.set(line.node, line);
      if (line.kind === "health" && !healths.has(line.node)) healths.set(line.node, line);
    }
    const names = [...this.names].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
    const nodes = names.map((name) => nodeOf(name, states.get(name), healths.get(name)));
    const leader = nodes
      .flatMap((node) => (node.health === "alive" && node.state?.role === "leader" ? [node.state] : []))
      .sort((a, b) => b.term - a.term)[0];
    return { nodes, leader, inFlight: this.inFlight(index) };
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
    return [...links.values()].flatMap((sent) => sent.slice(-3)).slice(0, MOST_IN_FLIGHT);
  }
}

function isSame(sent: Message, got: Message): boolean {
  return (["type", "term", "index", "entries"] as const).every((field) => sent[field] === got[field]);
}

/** A node that has told its state after it was missed is back. */
function nodeOf(name: string, state?: State, health?: Health): NodeMoment {
  const isBack = state && health && state.t > health.t;
  const links = (health?.links ?? "").split(",").filter(Boolean);
  return {
    name,
    state,
    health: !health || isBack ? "alive" : health.health,
    links: new Map(links.map((link) => link.split("=") as [string, string])),
  };
}

function termAt(state: State, index: number): number | undefined {
  return index > state.last ? undefined : state.terms.findLast((run) => run.index <= index)?.term;
}

/** The first index at which a log differs from the leader's: from there on it will be replaced. */
export function divergence(state?: State, leader?: State): number | undefined {
  if (!state || !leader) return undefined;
  const starts = [...state.terms, ...leader.terms].map((run) => run.index).sort((a, b) => a - b);
  return starts.find((index) => {
    const [own, right] = [termAt(state, index), termAt(leader, index)];
    return own !== undefined && right !== undefined && own !== right;
  });
}
