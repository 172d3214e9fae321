<!-- The state of each node of a Raft group, as a table. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import { divergence, type Moment, type NodeMoment } from "../trace/timeline";
  import Table from "./Table.svelte";

  const { moment, isLive }: { moment: Moment; isLive: boolean } = $props();

  const HEAD = ["node", "role", "term", "vote", "last", "commit", "applied", "match", "next", "mode", "diverges at"];

  function row({ name, health, state, ageMs }: NodeMoment) {
    const seen = moment.leader?.followers.find((follower) => follower.node === name);
    const own = [state?.term, state?.vote, state?.last, state?.commit, state?.applied];
    const role = health === "alive" ? state?.role : health;
    const age = isLive ? [ageMs === undefined ? "" : ago(ageMs)] : [];
    const progress = [seen?.match, seen?.next, seen?.state];
    return [{ text: name, isNode: true }, role, ...own, ...progress, divergence(state, moment.leader), ...age];
  }
</script>

<section class="wide">
  <h2>State of each node</h2>
  <Table name="Nodes" head={isLive ? [...HEAD, "as of"] : HEAD} rows={moment.nodes.length ? moment.nodes.map(row) : undefined} />
</section>
