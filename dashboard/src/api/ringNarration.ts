// Narrates the changes between the reported states of the ring. One report can contain several changes, so each step
// gets a picture of its own: the previous step's picture with only the change that the step's sentence announces.
import { about, list } from "../trace/words";
import { isDue, type RingState, type Shard } from "./ring";

/** An episode with this many steps is closed, so that a node that keeps failing cannot fill the memory. */
const MAX_STEPS = 100;
const MAX_EPISODES = 5;

export interface RingStep {
  kind: string;
  text: string;
  ring: RingState;
  /** The shards that this step concerns. */
  changed: number[];
  /** The pairs of nodes between which a role or data passes. */
  flows: [from: string, to: string][];
  change: Change;
}

/** The steps from a stable ring to the next stable ring. */
export interface Episode {
  id: number;
  steps: RingStep[];
}

function areAlive({ nodes }: RingState): boolean {
  return nodes.every((node) => node.health === "alive");
}

function isStable(ring: RingState): boolean {
  return areAlive(ring) && !ring.shards.some((each) => each.isMoving || each.isUnavailable);
}

const counted = (shards: number[]) => `${shards.length} ${shards.length === 1 ? "shard" : "shards"}`;
const distinct = (names: string[]) => [...new Set(names)];

/** A change of the ring. Its sentence depends on its extent, because repeated changes of one kind share a step. */
interface Change {
  kind: string;
  /** The time of the latest report that contributed to the change. */
  at: number;
  shards: ShardChange[];
  apply: (ring: RingState, shards: ShardChange[]) => RingState;
  say: (shards: string, from: string[], to: string[], ring: RingState) => string;
}

interface ShardChange {
  index: number;
  /** The shard as it was reported after the change. */
  is: Shard;
  flows: [string, string][];
}

function plain(kind: string, text: string, at: number, apply: Change["apply"]): Change {
  return { kind, at, shards: [], apply, say: () => text };
}

function healthSentence(name: string, before: RingState, after: RingState): string {
  const { observer } = after;
  const [was, is] = [before, after].map(({ nodes }) => nodes.find((node) => node.name === name));
  if (!is) return `${name} has left the ring.`;
  if (!was) return `${name} joins the ring.`;
  if (was.run !== is.run) return `${name} has restarted and rejoins as a new incarnation, which must copy its data before it is in sync.`;
  // Another observer's opinion of a node is not a change of that node.
  if (was.health === is.health || (is.health === "alive" && observer !== before.observer)) return "";
  if (is.health === "suspect") return `${observer} suspects ${name}, because a gossip probe or a connection has failed, but ${name} may only be slow and can still refute this.`;
  if (is.health === "dead") return `${observer} now considers ${name} dead, because ${name} has not refuted the suspicion in time.`;
  return `${observer} considers ${name} alive again, because ${name} responds to gossip.`;
}

/** Returns the ring with the named nodes as `after` reports them. */
function withNodes(ring: RingState, after: RingState, names: string[]): RingState {
  const nodes = [...ring.nodes.filter(({ name }) => !names.includes(name)), ...after.nodes.filter(({ name }) => names.includes(name))];
  // A report can arrive after the failover, but the shards of a dead primary were unavailable until then.
  const dead = nodes.filter(({ health }) => health === "dead").map(({ name }) => name);
  const isOrphaned = ({ primary }: Shard, i: number) => dead.includes(primary) && after.shards[i]?.primary !== primary;
  const shards = ring.shards.map((shard, i) => (isOrphaned(shard, i) ? { ...shard, isUnavailable: true } : shard));
  return { ...ring, shards, observer: after.observer, nodes: nodes.sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

function gossip(before: RingState, after: RingState): Change[] {
  const names = distinct([...after.nodes, ...before.nodes].map(({ name }) => name));
  const unannounced = names.filter((name) => !healthSentence(name, before, after));
  const changes = names
    .filter((name) => !unannounced.includes(name))
    .map((name) => {
      const kind = after.nodes.some((node) => node.name === name) ? "gossip" : "departure";
      return plain(kind, healthSentence(name, before, after), after.at, (ring) => withNodes(ring, after, [name]));
    });
  if (after.observer === before.observer || (isStable(before) && isStable(after))) return changes;
  const text = `From here on, the ring is shown as ${after.observer} sees it, which may differ from the view of ${before.observer}.`;
  return [plain("gossip", text, after.at, (ring) => withNodes(ring, after, unannounced)), ...changes];
}

/** Recognizes one kind of change of a shard. */
interface Rule {
  kind: string;
  /** The pairs of nodes that the change involves, if it has happened. The second name is empty if there is only one. */
  flows: (was: Shard, is: Shard) => string[][];
  /** Applies the change between one pair of nodes to the drawn shard. */
  edit: (drawn: Shard, is: Shard, from: string, to: string) => Shard;
  say: Change["say"];
}

/** A shard that has only a part of the reported changes is not yet as planned, and may still lack a replica. */
function placed(drawn: Shard, is: Shard, primary: string, inSync: string[]): Shard {
  const isPartial = primary !== is.primary || inSync.toSorted().join() !== is.inSync.toSorted().join();
  const isDegraded = is.isDegraded || inSync.length < Math.min(is.inSync.length, is.planned.length);
  return { ...drawn, primary, inSync, isDegraded, isMoving: is.isMoving || isPartial };
}

const promote: Rule["edit"] = (drawn, is, from, to) => {
  const inSync = distinct([...drawn.inSync, to]).filter((name) => name !== from || is.inSync.includes(name));
  return { ...placed(drawn, is, to, inSync), isUnavailable: is.isUnavailable };
};

const drop: Rule["edit"] = (drawn, is, node) => placed(drawn, is, drawn.primary, drawn.inSync.filter((name) => name !== node));

function rules(observer: string, hasFailed: (node: string) => boolean): Rule[] {
  const moved = (was: Shard, is: Shard) => (was.primary === is.primary ? [] : [[was.primary, is.primary]]);
  const missing = (from: Shard, of: Shard) => from.inSync.filter((name) => !of.inSync.includes(name));
  const alone = (name: string) => [name, ""];
  const replaces = (shards: string, from: string[]) => `{replaces|replace} ${list(from)} as the primary of ${shards}`;
  return [
    {
      kind: "unavailable",
      edit: (drawn) => ({ ...drawn, isUnavailable: true }),
      flows: (was, is) => (is.isUnavailable && !was.isUnavailable ? [alone(is.primary)] : []),
      say: (shards, from) =>
        `${observer} cannot serve the keys of ${shards}` +
        (from.every(hasFailed) ? `, because it cannot reach ${list(from)}, where their primary is.` : " at the moment."),
    },
    {
      kind: "failover",
      edit: promote,
      flows: (was, is) => (hasFailed(was.primary) && was.inSync.includes(is.primary) ? moved(was, is) : []),
      say: (shards, from, to) =>
        about(to, `${replaces(shards, from)}, which needs no copying because {it was an in-sync replica|they were in-sync replicas}.`),
    },
    {
      kind: "reassignment",
      edit: promote,
      flows: (was, is) => (hasFailed(was.primary) && !was.inSync.includes(is.primary) ? moved(was, is) : []),
      say: (shards, from, to) => about(to, `${replaces(shards, from)}.`),
    },
    {
      kind: "eviction",
      edit: drop,
      flows: (was, is) =>
        missing(was, is)
          .filter((name) => (hasFailed(name) || is.planned.includes(name)) && !(name === was.primary && hasFailed(name)))
          .map(alone),
      say: (shards, from) =>
        about(from, `{is|are} removed from the in-sync replicas of ${shards}, so that writes do not wait for {it|them}.`),
    },
    {
      kind: "available",
      edit: (drawn) => ({ ...drawn, isUnavailable: false }),
      flows: (was, is) => (was.isUnavailable && !is.isUnavailable && !(hasFailed(was.primary) && moved(was, is).length) ? [alone(is.primary)] : []),
      say: (shards) => `${observer} can serve the keys of ${shards} again.`,
    },
    {
      kind: "plan",
      edit: (drawn, is) => ({ ...placed(drawn, is, drawn.primary, drawn.inSync), planned: is.planned, isDegraded: drawn.isDegraded }),
      flows: (was, is) => (was.planned.join() === is.planned.join() ? [] : [alone(is.primary)]),
      say: (shards, _from, _to, ring) =>
        `The plan changes the nodes of ${shards}, which leaves ${ring.shards.filter((shard) => isDue(ring, shard)).length} to move in all.`,
    },
    {
      kind: "copy",
      edit: (drawn, is, _, to) => placed(drawn, is, drawn.primary, distinct([...drawn.inSync, to])),
      flows: (was, is) =>
        missing(is, was)
          .filter((name) => name !== is.primary || !hasFailed(was.primary))
          .map((name) => [hasFailed(was.primary) ? is.primary : was.primary, name]),
      say: (shards, from, to) =>
        about(to, `{has|have} copied the data of ${shards} from ${from.length > 1 ? "the primaries" : from[0]} and caught up, `) +
        (to.length > 1 ? "so they become in-sync replicas." : "so it becomes an in-sync replica."),
    },
    {
      kind: "handover",
      edit: (drawn, is, _, to) => placed(drawn, is, to, drawn.inSync),
      flows: (was, is) => (hasFailed(was.primary) ? [] : moved(was, is)),
      say: (shards, from, to) =>
        about(from, `{hands|hand} the primary role of ${shards} over to ${list(to)}, so that each node serves its planned share.`),
    },
    {
      kind: "release",
      edit: drop,
      flows: (was, is) =>
        missing(was, is)
          .filter((name) => !hasFailed(name) && !is.planned.includes(name))
          .map(alone),
      say: (shards, from) =>
        about(from, `{leaves|leave} the in-sync replicas of ${shards}, because the plan places that data on other nodes.`),
    },
  ];
}

function ownership(before: RingState, after: RingState): Change[] {
  const failed = new Set(before.nodes.map((node) => node.name));
  for (const is of after.nodes) {
    const was = before.nodes.find((node) => node.name === is.name) ?? is;
    const hadFailed = was.health !== "alive" && before.observer === after.observer;
    if (!hadFailed && is.health === "alive" && was.run === is.run) failed.delete(is.name);
  }
  return rules(after.observer, (node) => failed.has(node)).flatMap(({ kind, flows, edit, say }) => {
    const shards = after.shards
      .map((is, index) => ({ index, is, flows: (before.shards[index] ? flows(before.shards[index], is) : []) as [string, string][] }))
      .filter((each) => each.flows.length);
    return shards.length ? [{ kind, at: after.at, shards, apply: editing(edit), say }] : [];
  });
}

function editing(edit: Rule["edit"]): Change["apply"] {
  return (ring, changes) => {
    const shards = [...ring.shards];
    for (const { index, is, flows } of changes) {
      for (const [from, to] of flows) shards[index] = edit(shards[index] ?? is, is, from, to);
    }
    return { ...ring, shards };
  };
}

/** The kinds of change that proceed a few shards at a time, in the order in which they happen to one shard. */
const GRADUAL = ["copy", "handover", "release"];

function draw(change: Change, previous: RingState): RingStep {
  const ring = { ...change.apply(previous, change.shards), at: Math.max(previous.at, change.at) };
  const changed = [...new Set(change.shards.map(({ index }) => index))];
  const flows = [...new Map(change.shards.flatMap((each) => each.flows).map((flow) => [flow.join(" "), flow])).values()];
  const [from, to] = [0, 1].map((end) => distinct(flows.map((flow) => flow[end])));
  return { kind: change.kind, text: change.say(counted(changed), from, to, ring), ring, changed, flows, change };
}

/** Adds a change as a step, or merges it into the recent step of its kind, and redraws the steps after it. */
function extend(steps: RingStep[], change: Change) {
  const order = GRADUAL.indexOf(change.kind);
  let place = steps.length;
  while (order >= 0 && GRADUAL.indexOf(steps[place - 1].kind) > order) place--;
  const later = steps.splice(place).map((step) => step.change);
  const earlier = change.shards.length && steps.at(-1)!.kind === change.kind ? steps.pop()!.change.shards : [];
  for (const each of [{ ...change, shards: [...earlier, ...change.shards] }, ...later]) steps.push(draw(each, steps.at(-1)!.ring));
}

/** Returns the episodes with the changes from `before` to `after` added, or the same array if nothing has changed. */
export function record(episodes: Episode[], before: RingState, after: RingState): Episode[] {
  const beginsToWait = after.waiting.length && !before.waiting.length;
  const waits = beginsToWait ? [plain("wait", `${after.observer} reports that ${after.waiting[0]}.`, after.at, (ring) => ring)] : [];
  // A node leaves only after it has handed over its shards.
  const isLast = ({ kind }: Change) => Number(kind === "departure");
  const changes = [...gossip(before, after), ...ownership(before, after), ...waits].sort((a, b) => isLast(a) - isLast(b));
  const hasSettled = isStable(after) && !isStable(before);
  if (!changes.length && !hasSettled) return episodes;
  const last = episodes.at(-1);
  const isNewFailure = areAlive(before) && !areAlive(after) && last?.steps.some(({ kind }) => kind === "failover");
  const continues = last && !isStable(before) && !isNewFailure && last.steps.length < MAX_STEPS;
  const opening = isStable(before)
    ? "At first, all nodes are alive, and each shard has a primary that serves its keys and all of its planned replicas."
    : `This is the ring as ${before.observer} reported it before the following changes.`;
  const steps = continues ? [...last.steps] : [draw(plain("opening", opening, before.at, () => before), before)];
  changes.forEach((change) => extend(steps, change));
  if (hasSettled) extend(steps, plain("stable", "The ring is stable: all nodes are alive, and every shard is where the plan places it.", after.at, () => after));
  const id = continues ? last.id : (last?.id ?? 0) + 1;
  return [...episodes.filter((episode) => episode.id !== id), { id, steps }].slice(-MAX_EPISODES);
}
