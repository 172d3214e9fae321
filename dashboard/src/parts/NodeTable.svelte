<!-- The state of each node of a Raft group, as a table. -->
<script lang="ts">
  import { age } from "../api/freshness";
  import { divergence, isOutdated, reached, type Moment, type NodeMoment } from "../trace/timeline";
  import Table, { lastKnown } from "./Table.svelte";

  const { moment, isLive }: { moment: Moment; isLive: boolean } = $props();

  const HEAD = ["node", "role", "term", "vote", "last", "commit", "applied", "match", "next", "mode", "diverges at", "as of"];

  const atLeast = (recorded = 0, known = 0) => (known > recorded ? `≥ ${known}` : recorded);

  function row(node: NodeMoment) {
    const { name, health, state, ageMs } = node;
    const seen = moment.leader?.followers.find((follower) => follower.node === name);
    const known = state && !isOutdated(node) ? reached(state, moment) : undefined;
    const indexes = (["last", "commit"] as const).map((field) => state && atLeast(state[field], known?.[field]));
    const own = [state?.term, state?.vote, ...indexes, state?.applied].map((value) => lastKnown(value, isOutdated(node)));
    const role = health === "alive" ? state?.role : health;
    const progress = [seen?.match, seen?.next, seen?.state];
    return [{ text: name, isNode: true }, role, ...own, ...progress, divergence(node, moment.leader), age(ageMs, isLive)];
  }
</script>

<section class="wide">
  <h2>State of each node</h2>
  <Table name="Nodes" head={HEAD} rows={moment.nodes.length ? moment.nodes.map(row) : undefined} />
</section>

<style>
  /* The values change ten times per second, which must not move the columns. */
  @media (min-width: 1100px) {
    section :global(table) { table-layout: fixed; }
  }
</style>
