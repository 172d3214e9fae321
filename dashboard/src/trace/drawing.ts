// The geometry and the labels of a drawn Raft group, for the page and for the animation in the README.
import type { Client, Message } from "./lines";
import type { Tally } from "./progress";
import { entries } from "./words";

export interface Point {
  x: number;
  y: number;
}

/** Places the nodes on an ellipse around the origin, with the first node at the top. */
export function places(names: string[]): Map<string, Point> {
  const [width, height] = names.length === 3 ? [178, 116] : [176, 128];
  return new Map(
    names.map((name, i) => {
      const angle = (2 * Math.PI * i) / names.length;
      return [name, { x: width * Math.sin(angle), y: -height * Math.cos(angle) }];
    }),
  );
}

/** Returns a point on the link between two nodes. Each direction has its own lane, beside the center line. */
export function between(a: Point, b: Point, radius: number, part: number): Point & { degrees: number } {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const way = radius + part * (length - 2 * radius);
  const lane = radius / 4;
  return { x: a.x + dx * way - dy * lane, y: a.y + dy * way + dx * lane, degrees: (Math.atan2(dy, dx) * 180) / Math.PI };
}

export function messageLabel({ type, pre, ok, index = 0, entries: count }: Message): string {
  switch (type) {
    case "VoteRequest":
      return pre ? "pre-vote?" : "vote?";
    case "VoteResponse":
      return ok ? "yes" : "no";
    case "AppendRequest":
      return count ? entries(index + 1, index + count).replace(/ (and|to) /, "–") : "heartbeat";
    case "AppendResponse":
      return ok ? `has ${index}` : "rejected";
    default:
      return { TimeoutNow: "take over", ForwardedProposals: "write" }[type] ?? type.replace(/(?<=.)[A-Z].*/, "").toLowerCase();
  }
}

export function messageTone({ ok }: Message): string {
  return ok === undefined ? "neutral" : ok ? "ok" : "warn";
}

export function tallyLabel({ isPreVote, granted, denied, voters, needed }: Tally): string {
  const open = Math.max(0, voters - granted.length - denied.length);
  const marks = voters <= 9 && needed ? `${"●".repeat(granted.length)}${"×".repeat(denied.length)}${"○".repeat(open)} ` : "";
  return `${marks}${granted.length}${needed ? ` of ${voters}` : ""} ${isPreVote ? "pre-votes" : "votes"}`;
}

export function requestLabel({ type, index }: Client): string {
  return { read: "read is waiting", "read-served": `read served at index ${index}`, refused: "request rejected" }[type] ?? `client's ${type}`;
}
