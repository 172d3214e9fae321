import type { Health, Line } from "./lines";
import { Timeline } from "./timeline";

/** All lines that the page has got, by group. */
export class Recording {
  readonly groups = new Map<string, Timeline>();
  private healths: Health[] = [];
  private facts = new Map<string, string>();
  private latest = new Map<string, number>();
  private known = new Map<string, number>();

  /** A new feed repeats what its node has kept. */
  reconnected() {
    this.known = new Map(this.latest);
  }

  /** The node of the feed is gone. Nobody else may have seen when: after its last line. */
  ended(node: string, health: string) {
    const times = [...this.latest].flatMap(([source, t]) => (source.startsWith(`${node} `) ? [t] : []));
    this.add({ kind: "health", t: Math.max(0, ...times) + 1, node, health, links: "" });
  }

  add(line: Line) {
    const source = `${line.node} ${line.kind === "health" ? "" : line.group}`;
    if (line.t <= (this.known.get(source) ?? -1)) return;
    this.latest.set(source, line.t);
    line.notable = this.isNotable(source, line);
    if (line.kind !== "health") {
      this.timeline(line.group).add(line);
    } else {
      this.healths.push(line);
      this.groups.forEach((timeline) => timeline.add(line));
    }
  }

  private timeline(group: string): Timeline {
    const found = this.groups.get(group);
    if (found) return found;
    const made = new Timeline();
    this.healths.forEach((line) => made.add(line));
    this.groups.set(group, made);
    return made;
  }

  /** All but the routine of a term: elections, refusals, deaths, and each link's first append. */
  private isNotable(source: string, line: Line): boolean {
    if (line.kind === "health") return this.changes(source, line.health + line.links, "alive");
    if (line.kind === "state") return this.changes(source, `${line.role} ${line.term}`);
    if (!line.type.startsWith("Append")) return /^(Vote|Timeout|Rejoin)/.test(line.type);
    const link = `${source} ${line.kind} ${line.peer} ${line.type}`;
    return this.changes(link, `${line.term}`) || line.ok === false;
  }

  private changes(key: string, value: string, first?: string): boolean {
    const before = this.facts.get(key) ?? first;
    this.facts.set(key, value);
    return before !== value;
  }

  settle() {
    this.groups.forEach((timeline) => timeline.settle());
  }
}
