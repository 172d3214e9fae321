<!-- The ring of a cache cluster, as one node reports it. -->
<script lang="ts" module>
  import { fields, type Reply } from "../api/connection";
  import type { Answer } from "../page.svelte";

  /** Returns a warning if the node that reported the ring cannot reach a majority, or else the empty string. */
  export function minorityWarning(shown: Answer<Reply>): string {
    const nodes = ((fields(shown.value ?? []).nodes ?? []) as Reply[]).map(fields);
    const voters = nodes.filter((node) => node.voter !== 0);
    const alive = voters.filter((node) => node.health === "alive").length;
    if (2 * alive > voters.length) return "";
    return `This is a minority's view: ${shown.node} sees only ${alive} of ${voters.length} voters.`;
  }
</script>

<script lang="ts">
  import Ring, { type VNode } from "./Ring.svelte";
  import Status from "./Status.svelte";
  import Table from "./Table.svelte";

  /** `shown` is the response of the route `ring`, and `marked` is the virtual node to point at. */
  const { shown, marked }: { shown: Answer<Reply>; marked?: number } = $props();

  const ring = $derived(fields(shown.value ?? []));
  const nodes = $derived(((ring.nodes ?? []) as Reply[]).map(fields));
  const listed = (field: string) => (ring[field] ?? []) as Reply[];
  const vnodes = $derived.by(() => {
    const [moving, unavailable] = [new Set(listed("moving")), new Set(listed("unavailable"))];
    return listed("vnodes")
      .map(fields)
      .map((row, i) => {
        const state = { isMoving: moving.has(i), isUnavailable: unavailable.has(i) };
        return { primary: row.primary, inSync: row["in-sync"], ...state } as VNode;
      });
  });
  const howMany = (field: string) => listed(field).length;
</script>

<section>
  <h2>Ring <span class="faint">Each node has a color. Primaries are outside and replicas inside. Hollow segments are unavailable, and marked ones are moving.</span></h2>
  <Status of={shown} warning={minorityWarning(shown)} />
  <p id="ring">
    {#if shown.value}
      {vnodes.length} virtual {vnodes.length === 1 ? "node" : "nodes"}: {howMany("moving")} moving, {howMany("unavailable")} unavailable, {howMany("degraded")} under-replicated
    {/if}
  </p>
  <Ring {vnodes} names={nodes.map((node) => `${node.name}`)} {marked} />
  <Table
    name="Ring"
    head={["node", "health", "primary of", "in-sync replica of", "planned"]}
    rows={shown.value ? nodes.map((node) => ["name", "health", "primary-of", "in-sets-of", "planned"].map((f) => `${node[f]}`)) : undefined}
  />
</section>
