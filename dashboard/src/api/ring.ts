// Narrates the changes between the states of the ring that the nodes have reported with RING SHOW.
import { fields } from "./connection";
import type { Reply } from "./feed";
import { about, list } from "../trace/words";

/** An episode with this many steps is closed, so that a node that keeps failing cannot fill the memory. */
const MAX_STEPS = 100;
const MAX_EPISODES = 5;

export interface Shard {
  primary: string;
  inSync: string[];
  planned: string[];
  isMoving: boolean;
  isUnavailable: boolean;
  isDegraded: boolean;
}

export interface RingNode {
  name: string;
  health: string;
  /** Identifies the incarnation of the process. */
  run: string;
  isVoter: boolean;
  primaryOf: number;
  replicaOf: number;
  planned: number;
}

export interface RingState {
  /** The node that reported this state, and the browser's time of the report in milliseconds since 1970. */
  observer: string;
  at: number;
  version: number;
  nodes: RingNode[];
  shards: Shard[];
  /** The observer's own explanations of why failovers are waiting. */
  waiting: string[];
}

export interface RingStep {
  kind: string;
  text: string;
  ring: RingState;
  /** The shards that this step concerns. */
  changed: number[];
  /** The pairs of nodes between which a role or data passes. */
  flows: [from: string, to: string][];
}

/** The steps from a stable ring to the next stable ring. */
export interface Episode {
  id: number;
  steps: RingStep[];
}

export function ringState(reply: Reply, observer: string, at: number): RingState {
  const ring = fields(reply);
  const listed = (field: string) => (ring[field] ?? []) as Reply[];
  const [moving, unavailable, degraded] = ["moving", "unavailable", "degraded"].map((field) => new Set(listed(field)));
  const nodes = listed("nodes").map(fields).map((node) => ({
    name: `${node.name}`,
    health: `${node.health}`,
    run: `${node.run}`,
    isVoter: node.voter !== 0,
    primaryOf: Number(node["primary-of"]),
    replicaOf: Number(node["in-sets-of"]),
    planned: Number(node.planned),
  }));
  const shards = listed("vnodes").map(fields).map((row, i) => ({
    primary: `${row.primary}`,
    inSync: row["in-sync"] as string[],
    planned: (row.planned ?? []) as string[],
    isMoving: moving.has(i),
    isUnavailable: unavailable.has(i),
    isDegraded: degraded.has(i),
  }));
  return { observer, at, version: Number(ring.version ?? 0), nodes, shards, waiting: listed("waiting").map(String) };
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
  changed?: number[];
  flows?: [string, string][];
  say: (shards: string, from: string[], to: string[]) => string;
}

function gossip(before: RingState, after: RingState): Change[] {
  const { observer } = after;
  const gone = before.nodes.filter(({ name }) => !after.nodes.some((node) => node.name === name));
  const sentences = after.nodes.map(({ name, health, run }) => {
    const was = before.nodes.find((node) => node.name === name);
    if (!was) return `${name} joins the ring.`;
    if (was.run !== run) return `${name} has restarted and rejoins as a new incarnation, which must copy its data before it is in sync.`;
    // Another observer's opinion of a node is not a change of that node.
    if (was.health === health || (health === "alive" && observer !== before.observer)) return "";
    if (health === "suspect") return `${observer} suspects ${name}, because a gossip probe or a connection has failed, but ${name} may only be slow and can still refute this.`;
    if (health === "dead") return `${observer} now considers ${name} dead, because ${name} has not refuted the suspicion in time.`;
    return `${observer} considers ${name} alive again, because ${name} responds to gossip.`;
  });
  const isOtherView = observer !== before.observer && !(isStable(before) && isStable(after));
  const handoff = isOtherView ? `From here on, the ring is shown as ${observer} sees it, which may differ from the view of ${before.observer}.` : "";
  const all = [handoff, ...sentences, ...gone.map(({ name }) => `${name} has left the ring.`)];
  return all.filter(Boolean).map((text) => ({ kind: "gossip", say: () => text }));
}

/** Recognizes one kind of change of a shard. */
interface Rule {
  kind: string;
  /** The pairs of nodes that the change involves, if it has happened. The second name is empty if there is only one. */
  flows: (was: Shard, is: Shard) => string[][];
  say: Change["say"];
}

function rules(observer: string, hasFailed: (node: string) => boolean): Rule[] {
  const moved = (was: Shard, is: Shard) => (was.primary === is.primary ? [] : [[was.primary, is.primary]]);
  const missing = (from: Shard, of: Shard) => from.inSync.filter((name) => !of.inSync.includes(name));
  const alone = (name: string) => [name, ""];
  const replaces = (shards: string, from: string[]) => `{replaces|replace} ${list(from)} as the primary of ${shards}`;
  return [
    {
      kind: "unavailable",
      flows: (was, is) => (is.isUnavailable && !was.isUnavailable ? [alone(is.primary)] : []),
      say: (shards, from) =>
        `${observer} cannot serve the keys of ${shards}` +
        (from.every(hasFailed) ? `, because it cannot reach ${list(from)}, where their primary is.` : " at the moment."),
    },
    {
      kind: "failover",
      flows: (was, is) => (hasFailed(was.primary) && was.inSync.includes(is.primary) ? moved(was, is) : []),
      say: (shards, from, to) =>
        about(to, `${replaces(shards, from)}, which needs no copying because {it was an in-sync replica|they were in-sync replicas}.`),
    },
    {
      kind: "reassignment",
      flows: (was, is) => (hasFailed(was.primary) && !was.inSync.includes(is.primary) ? moved(was, is) : []),
      say: (shards, from, to) => about(to, `${replaces(shards, from)}.`),
    },
    {
      kind: "eviction",
      flows: (was, is) =>
        missing(was, is)
          .filter((name) => (hasFailed(name) || is.planned.includes(name)) && name !== was.primary)
          .map(alone),
      say: (shards, from) =>
        about(from, `{is|are} removed from the in-sync replicas of ${shards}, so that writes do not wait for {it|them}.`),
    },
    {
      kind: "plan",
      flows: (was, is) => (is.isMoving && !was.isMoving && !is.isDegraded && !was.isDegraded ? [alone(is.primary)] : []),
      say: (shards) => `The planned placement of ${shards} now differs from the actual placement, so the ring starts to rebalance.`,
    },
    {
      kind: "copy",
      flows: (was, is) =>
        missing(is, was)
          .filter((name) => name !== is.primary || !hasFailed(was.primary))
          .map((name) => [name === is.primary ? was.primary : is.primary, name]),
      say: (shards, from, to) =>
        about(to, `{has|have} copied the data of ${shards} from ${from.length > 1 ? "the primaries" : from[0]} and caught up, `) +
        (to.length > 1 ? "so they become in-sync replicas." : "so it becomes an in-sync replica."),
    },
    {
      kind: "handover",
      flows: (was, is) => (hasFailed(was.primary) ? [] : moved(was, is)),
      say: (shards, from, to) =>
        about(from, `{hands|hand} the primary role of ${shards} over to ${list(to)}, so that each node serves its planned share.`),
    },
    {
      kind: "release",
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
  return rules(after.observer, (node) => failed.has(node)).flatMap(({ kind, flows, say }) => {
    const found = after.shards.map((is, i) => (before.shards[i] ? flows(before.shards[i], is) : []));
    const changed = found.flatMap((each, i) => (each.length ? [i] : []));
    return changed.length ? [{ kind, changed, flows: found.flat() as [string, string][], say }] : [];
  });
}

/** The kinds of change that proceed a few shards at a time. */
const GRADUAL = ["plan", "copy", "handover", "release"];

function extend(steps: RingStep[], { kind, changed = [], flows = [], say }: Change, ring: RingState) {
  const boundary = GRADUAL.includes(kind) ? steps.findLastIndex((step) => !GRADUAL.includes(step.kind)) : steps.length - 2;
  const same = changed.length ? steps.findLastIndex((step, i) => i > boundary && step.kind === kind) : -1;
  const earlier = steps[same];
  const pairs = new Map([...(earlier?.flows ?? []), ...flows].map((flow) => [flow.join(" "), flow]));
  const all = [...new Set([...(earlier?.changed ?? []), ...changed])];
  const [from, to] = [0, 1].map((end) => distinct([...pairs.values()].map((flow) => flow[end])));
  const step = { kind, text: say(counted(all), from, to), ring, changed: all, flows: [...pairs.values()] };
  // The merged step keeps its place, and the steps after it move forward in time with it.
  if (earlier) steps.splice(same, Infinity, step, ...steps.slice(same + 1).map((later) => ({ ...later, ring })));
  else steps.push(step);
}

const plain = (kind: string, text: string, ring: RingState): RingStep => ({ kind, text, ring, changed: [], flows: [] });

/** Returns the episodes with the changes from `before` to `after` added, or the same array if nothing has changed. */
export function record(episodes: Episode[], before: RingState, after: RingState): Episode[] {
  const waits = after.waiting.length && !before.waiting.length ? [{ kind: "wait", say: () => `${after.observer} reports that ${after.waiting[0]}.` }] : [];
  const changes = [...gossip(before, after), ...ownership(before, after), ...waits];
  const hasSettled = isStable(after) && !isStable(before);
  if (!changes.length && !hasSettled) return episodes;
  const last = episodes.at(-1);
  const isNewFailure = areAlive(before) && !areAlive(after) && last?.steps.some(({ kind }) => kind === "failover");
  const continues = last && !isStable(before) && !isNewFailure && last.steps.length < MAX_STEPS;
  const opening = isStable(before)
    ? "At first, all nodes are alive, and each shard has a primary that serves its keys and all of its planned replicas."
    : `This is the ring as ${before.observer} reported it before the following changes.`;
  const steps = continues ? [...last.steps] : [plain("opening", opening, before)];
  changes.forEach((change) => extend(steps, change, after));
  if (hasSettled) steps.push(plain("stable", "The ring is stable: all nodes are alive, and every shard is where the plan places it.", after));
  const id = continues ? last.id : (last?.id ?? 0) + 1;
  return [...episodes.filter((episode) => episode.id !== id), { id, steps }].slice(-MAX_EPISODES);
}
