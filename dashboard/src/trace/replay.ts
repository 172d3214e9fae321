// A replay is a part of a trace, divided into steps. This file computes the picture of a step.
import { isMessage, type Line, type Message } from "./lines";
import { narrate, type Step } from "./narration";
import { progress, type Progress } from "./progress";
import { isSame, Timeline, type Moment } from "./timeline";

/** The share of a step's animation in which messages arrive. In the remainder, the new messages set off. */
export const ARRIVAL = 0.65;

/** How far along its link a message waits between two steps. */
export const WAITING = 0.45;

export interface Flight {
  message: Message;
  from: string;
  to: string;
  /** The share of the link that the message has covered. */
  part: number;
  fate: "flying" | "arrived" | "lost";
}

export interface Picture {
  /** The last line that the picture includes. */
  index: number;
  t: number;
  moment: Moment;
  progress: Map<string, Progress>;
  flights: Flight[];
}

export class Replay {
  /** For each message whose two ends were recorded, the index of the other end. */
  private ends = new Map<number, number>();
  private moments = new Map<number, Moment>();

  constructor(
    readonly title: string,
    readonly timeline: Timeline,
    readonly steps: Step[],
  ) {
    const unreceived = new Map<string, number[]>();
    timeline.lines.forEach((line, index, lines) => {
      if (!isMessage(line)) return;
      const link = ends(line).join(" ");
      const sent = unreceived.get(link) ?? [];
      unreceived.set(link, sent);
      if (line.kind === "send") return void sent.push(index);
      const at = sent.findLastIndex((each) => isSame(lines[each] as Message, line));
      if (at < 0) return;
      this.ends.set(index, sent[at]).set(sent[at], index);
      sent.splice(at, 1);
    });
  }

  /** Returns the picture of a step. `phase` runs from 0 to 1 while the previous step changes into this step. */
  picture(step: number, phase: number): Picture {
    const { lines } = this.timeline;
    const to = this.steps[step].index;
    const from = this.steps[step - 1]?.index ?? to - 1;
    if (step === 0 || phase >= ARRIVAL) {
      const moment = this.moment(to);
      const share = step === 0 ? 1 : (phase - ARRIVAL) / (1 - ARRIVAL);
      const flights = this.departures(from, to, share, moment, this.steps[step].announced ?? []);
      return { index: to, t: lines[to].t, moment, progress: progress(lines, moment, to, lines[to].t, from + 1), flights };
    }
    const share = phase / ARRIVAL;
    const t = Math.round(lines[from].t + share * (lines[to].t - lines[from].t));
    // The timers follow the trace, which includes the restarts by heartbeats that have no step of their own.
    const timerIndex = Math.max(from, Math.min(to, this.timeline.firstFrom(t)) - 1);
    const moment = this.moment(from);
    const flights = this.arrivals(from, to, share);
    return { index: from, t, moment, progress: progress(lines, moment, timerIndex, t, timerIndex + 1), flights };
  }

  private moment(index: number): Moment {
    if (!this.moments.has(index)) this.moments.set(index, this.timeline.moment(index, true));
    return this.moments.get(index)!;
  }

  private messages(from: number, to: number, kind: string): [Message, number][] {
    return this.timeline.lines
      .slice(from + 1, to + 1)
      .flatMap((line, i) => (isMessage(line) && line.kind === kind && line.peer !== line.node ? [[line, from + 1 + i]] : []));
  }

  /** The messages that were sent up to the line `sentBy`, and are known to arrive after the line `to`. */
  private underway(sentBy: number, to: number): Flight[] {
    return this.messages(Math.max(-1, sentBy - 500), sentBy, "send")
      .filter(([, index]) => (this.ends.get(index) ?? -1) > to)
      .map(([message]) => flight(message, WAITING, "flying"));
  }

  private arrivals(from: number, to: number, share: number): Flight[] {
    const arriving = this.messages(from, to, "receive").map(([message, index]) => {
      const start = (this.ends.get(index) ?? Infinity) <= from ? WAITING : 0;
      return flight(message, start + share * (1 - start), share < 1 ? "flying" : "arrived");
    });
    // A numbered line describes the last message that arrived, so no earlier message may hide it.
    const isHidden = ({ from, to }: Flight, i: number) => arriving.slice(i + 1).some((each) => each.from === from && each.to === to);
    const shown = this.steps[0].number === undefined ? arriving : arriving.filter((each, i) => !isHidden(each, i));
    return onePerLink([...this.underway(from, to), ...shown]);
  }

  /** The messages that the step's sentence announces are always drawn, even if the step ends before the last of them is sent. */
  private departures(from: number, to: number, share: number, moment: Moment, announced: number[]): Flight[] {
    const { lines } = this.timeline;
    const node = (name: string) => moment.nodes.find((each) => each.name === name);
    const depart = (index: number): Flight[] => {
      const message = lines[index] as Message;
      const isAnnounced = announced.includes(index);
      if ((this.ends.get(index) ?? Infinity) <= to) return isAnnounced ? [flight(message, 1, "arrived")] : [];
      // A busy node skips lines, so a message without a recorded arrival is lost only if a fault explains that.
      const isBlocked = node(message.node)?.links.get(message.peer) === "cut" || /dead|paused/.test(node(message.peer)?.health ?? "");
      const isLost = !this.ends.has(index) && isBlocked;
      if (!this.ends.has(index) && !isLost && !isAnnounced && lines[to].t - message.t > 20_000) return [];
      return [flight(message, share * WAITING, isLost && share >= 1 ? "lost" : "flying")];
    };
    const subjects = announced.flatMap(depart);
    const isFree = (each: Flight) => !subjects.some(({ from, to }) => from === each.from && to === each.to);
    const leaving = this.messages(from, to, "send").flatMap(([, index]) => depart(index));
    const arrived = this.arrivals(from, to, 1).filter(({ fate }) => fate === "arrived");
    return [...arrived, ...onePerLink([...this.underway(from, to), ...leaving]).filter(isFree), ...subjects];
  }
}

function ends({ kind, node, peer }: Message): [string, string] {
  return kind === "send" ? [node, peer] : [peer, node];
}

export function flight(message: Message, part: number, fate: Flight["fate"]): Flight {
  const [from, to] = ends(message);
  return { message, from, to, part, fate };
}

/** Keeps the latest message on each link, except that a heartbeat never hides a more important message. */
function onePerLink(flights: Flight[]): Flight[] {
  const weight = ({ message }: Flight) => (!message.type.startsWith("Append") || message.ok === false ? 2 : message.entries ? 1 : 0);
  const chosen = new Map<string, Flight>();
  for (const each of flights) {
    const other = chosen.get(`${each.from} ${each.to}`);
    if (!other || weight(each) >= weight(other)) chosen.set(`${each.from} ${each.to}`, each);
  }
  return [...chosen.values()];
}

/** Whether the trace has the numbered lines of a hunt or of the grader. */
export function isNumbered(timeline: Timeline): boolean {
  return timeline.notes.some((note) => note.type === "line");
}

/**
 * Replays a whole trace. Numbered lines are shown as they are, without reasons, because such a trace may contain a
 * bug that the reader is supposed to find.
 */
export function wholeReplay(timeline: Timeline): Replay | undefined {
  const { lines, notes } = timeline;
  const title = notes.find((note) => note.type === "title")?.text ?? "The recorded run";
  const firstCaption = lines.findIndex((line) => line.kind === "note" && line.type === "caption");
  const steps = isNumbered(timeline) ? numbered(lines) : narrate(lines, firstCaption - 1);
  return steps.length ? new Replay(title, Timeline.of(lines), steps) : undefined;
}

function numbered(lines: Line[]): Step[] {
  return lines.flatMap((line, index) => {
    if (line.kind !== "note" || line.type !== "line") return [];
    return [{ index, text: line.text, number: line.line, nodes: line.text.startsWith(`${line.node} `) ? [line.node] : [] }];
  });
}
