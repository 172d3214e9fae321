// The live state of a Raft group: its latest recorded state, with outdated nodes marked as such.
import { STALE_MS, type Report, type Sighting } from "./freshness";
import { leaderOf, type Moment, type NodeMoment } from "../trace/timeline";

/** A running group repeats its state every 100 ticks, which is every second by default. */
const STATE_STALE_MS = 15_000;

export function present(
  recorded: Moment,
  sightingOf: (node: string) => Sighting,
  reports: Map<string, Report>,
): Moment {
  const nodes = recorded.nodes.map((node) => {
    const { health, ageMs } = sightingOf(node.name);
    const answeredAt = reports.get(node.name)?.t;
    const stateAgeMs = node.state && answeredAt ? Math.max(0, answeredAt - node.state.t) / 1000 : 0;
    const hasStalled = health === "alive" && stateAgeMs > STATE_STALE_MS;
    const isCurrent = health === "alive" && !hasStalled;
    return {
      ...node,
      health: hasStalled ? "unknown" : health,
      links: isCurrent ? node.links : new Map<string, string>(),
      ageMs: isCurrent && stateAgeMs <= STALE_MS ? undefined : ageMs + stateAgeMs,
    };
  });
  const alive = new Set(nodes.filter((node) => node.health === "alive").map((node) => node.name));
  return { nodes, leader: leaderOf(nodes), inFlight: recorded.inFlight.filter((each) => alive.has(each.node)) };
}

/**
 * The nodes that follow the leader of the latest term, or are that leader. A node partitioned from
 * the majority drops out after an election timeout, or as soon as the others have a new leader.
 */
export function majority({ nodes }: Moment): NodeMoment[] {
  const dead = nodes.filter((node) => ["dead", "starting"].includes(node.health)).map((node) => node.name);
  const led = nodes.filter(
    ({ health, state }) =>
      health === "alive" && state?.leader && !state.role.endsWith("candidate") && !dead.includes(state.leader),
  );
  const term = Math.max(...nodes.map(({ state }) => (state?.leader ? state.term : 0)));
  return led.filter((node) => node.state?.term === term);
}

/** Describes which node leads a group, and which nodes do not follow that leader. */
export function leadership(moment: Moment): string {
  const led = majority(moment);
  const state = led[0]?.state;
  const isUnknown = moment.nodes.some(({ health }) => health === "unknown");
  if (!state) return isUnknown ? "The leader is unknown." : "No reachable node has a leader.";
  const others = moment.nodes.filter((node) => node.health === "alive" && node.state && !led.includes(node));
  const apart = others.length ? ` Not following this leader: ${others.map((node) => node.name).join(", ")}.` : "";
  return `${state.leader} leads term ${state.term}.${apart}`;
}
