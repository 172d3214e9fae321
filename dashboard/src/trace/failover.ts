// Selects the part of a trace that explains one election.
import { provenHealth, type LastMessage } from "./gaps";
import { isSimulated, type Health, type Line, type State } from "./lines";
import { narrate, type Step } from "./narration";
import { Replay } from "./replay";
import { MAX_SAMPLE_SKEW, roleOf, Timeline } from "./timeline";
import { about, groupName } from "./words";

/** How long before the leader's last message a fault is searched for, and how long an election's aftermath is followed, in microseconds. */
const MAX_LEAD = 10_000_000;
const MAX_AFTERMATH = 3_000_000;

/** The nodes report one injected fault at different times, which are at most this many microseconds apart. */
const MAX_FAULT_SKEW = 500_000;

export const MAX_LISTED_FAILOVERS = 4;

/** The lines from the cause of an election to the new leader's first commit. */
export interface Span {
  from: number;
  to: number;
  /** The state of a node that knew the leader before the election. */
  former?: State;
  /** The nodes' health up to the end of the span. */
  healths: Health[];
}

/** Returns the last line in which a node, or else any node, receives a message from the former leader or follows it. */
function lastContact(lines: Line[], former: State, node?: string): Line | undefined {
  const own = lines.filter((line) => node === undefined || line.node === node);
  const isFromLeader = (line: Line) =>
    line.kind === "receive" && line.peer === former.leader && line.term === former.term && !/^(Vote|Timeout)/.test(line.type);
  return (
    own.findLast(isFromLeader) ??
    own.findLast((line) => line.kind === "state" && line.leader === former.leader && line.term === former.term)
  );
}

/** Returns the time of the first line that belongs to the failover. */
function causeTime(lead: Line[], healths: Health[], victory: State, former: State): number {
  const contact = (lastContact(lead, former, victory.node) ?? former).t;
  const faults = healths.filter(({ t, health, links }) => t > contact - MAX_LEAD && t < victory.t && (health !== "alive" || links !== ""));
  const latest = healths.findLast(({ node, t }) => node === former.leader && t <= contact + MAX_FAULT_SKEW);
  const fault = faults.find((each) => each === latest);
  const handover = lead.findLast((line) => line.kind === "send" && line.type === "TimeoutNow" && line.term === former.term);
  return Math.min(contact + 1, handover?.t ?? Infinity, faults.find(({ t }) => fault && t >= fault.t - MAX_FAULT_SKEW)?.t ?? Infinity);
}

export function failoverSpan(timeline: Timeline, victory: State): Span {
  const { lines } = timeline;
  const at = lines.indexOf(victory, timeline.firstFrom(victory.t));
  const earlier = timeline.failovers().findLast(({ term }) => term < victory.term);
  const first = timeline.firstFrom(earlier ? earlier.t + 1 : 0);
  const lead = lines.slice(first, at);
  const followers = lead.filter((line) => line.kind === "state").filter(({ leader, term }) => leader !== "" && term < victory.term);
  const term = followers.reduce((highest, state) => Math.max(highest, state.term), earlier?.term ?? 0);
  const former = followers.findLast((state) => state.term === term);

  const last: LastMessage | undefined = former && { node: former.leader, t: lastContact(lead, former)!.t };
  const healths = isSimulated(victory.t) ? timeline.healths : provenHealth(lines, last);
  const from = Math.max(first, timeline.firstFrom(former ? causeTime(lead, healths, victory, former) : victory.t - MAX_LEAD));

  const aftermath = lines.slice(at, timeline.firstFrom(victory.t + MAX_AFTERMATH));
  const commit = aftermath.findIndex((line) => line.kind === "state" && line.node === victory.node && line.commit >= victory.last);
  const retreat = aftermath.findIndex((line) => line.kind === "state" && line.node === former?.leader && line.notable && !line.started);
  const to = at + (commit < 0 ? aftermath.length - 1 : Math.max(commit, retreat));
  return { from, to, former, healths: healths.filter(({ t }) => t <= lines[to].t) };
}

/** Counts the lines near an election, and the health lines, which can prove a crash much later. */
export function evidenceFor(timeline: Timeline, { t }: State): number {
  return timeline.firstFrom(t + MAX_AFTERMATH + MAX_SAMPLE_SKEW) - timeline.firstFrom(t - MAX_LEAD) + timeline.healths.length;
}

/** Returns the recorded lines that a file needs to replay a failover. The margins keep its ends from looking like gaps. */
export function failoverLines(timeline: Timeline, victory: State): Line[] {
  const { lines } = timeline;
  const { from, to } = failoverSpan(timeline, victory);
  const [start, end] = [lines[from].t - MAX_SAMPLE_SKEW, lines[to].t + 2 * MAX_SAMPLE_SKEW];
  const isEvidence = (line: Line) => line.kind === "health" || (line.kind === "state" && line.started);
  return lines.filter((line) => (start <= line.t && line.t <= end) || isEvidence(line));
}

/** The first step names only those followers that its picture shows. */
function opening(excerpt: Timeline, index: number, { leader, term }: State): Step[] {
  const moment = excerpt.moment(index, true);
  if (!moment.nodes.some((node) => node.name === leader && roleOf(node, moment) === "leader")) return [];
  const followers = moment.nodes.filter(({ name, health, state }) => name !== leader && health === "alive" && state?.leader === leader);
  const follow = followers.length ? `, and ${about(followers.map(({ name }) => name), "{follows|follow} it as long as its messages arrive")}` : "";
  return [{ index, text: `Before the failover, ${leader} is the leader of term ${term}${follow}.`, nodes: [leader] }];
}

export function failoverReplay(timeline: Timeline, victory: State): Replay {
  const { from, to, former, healths } = failoverSpan(timeline, victory);
  const before = timeline.lines[from - 1]?.t ?? -1;
  const own = timeline.excerpt(from, to).filter((line) => line.kind !== "health");
  const span = new Set(timeline.lines.slice(from, to + 1));
  // An old state of the leader would hide what its followers know.
  const isOutdated = (line: Line) => line.node === former?.leader && !isSimulated(line.t) && before - line.t > MAX_SAMPLE_SKEW / 2;
  const isInitial = ({ node, t }: Health) => t <= before && !healths.some((later) => later.node === node && later.t > t && later.t <= before);
  const present = former ? [{ kind: "health", t: 0, node: former.leader, health: "alive", links: "" } as Health] : [];
  const initial = [...present, ...healths.filter(isInitial), ...own.filter((line) => !span.has(line) && !isOutdated(line))];
  const played = [...own.filter((line) => span.has(line)), ...healths.filter(({ t }) => t > before)];
  const excerpt = Timeline.of([...initial, ...played]);
  const start = initial.length - 1;
  const steps = [...(former ? opening(excerpt, start, former) : []), ...narrate(excerpt.lines, start)];
  return new Replay(`${groupName(victory.group)}: ${victory.node} becomes the leader of term ${victory.term}`, excerpt, steps);
}
