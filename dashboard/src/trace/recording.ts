import { KINDS, type Health, type Line } from "./lines";
import { Timeline } from "./timeline";

/** All trace lines received so far, by Raft group. */
export class Recording {
  readonly groups = new Map<string, Timeline>();
  private healths: Health[] = [];
  private facts = new Map<string, string>();
  private latest = new Map<string, number>();
  private known = new Map<string, number>();

  /** A new feed resends its node's recorded lines, so lines that were already received must be skipped. */
  reconnected() {
    this.known = new Map(this.latest);
  }

  add(line: Line) {
    if (!KINDS.includes(line.kind)) return;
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

  /** Elections, rejections, health changes, clients, numbered lines and the first append of a term on each link are notable. */
  private isNotable(source: string, line: Line): boolean {
    if (line.kind === "health") return this.changes(source, line.health + line.links, "alive");
    if (line.kind === "state") return this.changes(source, `${line.role} ${line.term}`);
    if (line.kind === "timer") return line.type === "shortened";
    if (line.kind === "client") return true;
    if (line.kind === "note") return line.type === "line";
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
