<!-- The data browser: a list of one store's items, and beside it the item that the URL opens. -->
<script lang="ts">
  import { SYSTEMS } from "../api/verdict";
  import Entries from "../data/Entries.svelte";
  import EventLog from "../data/EventLog.svelte";
  import Keys from "../data/Keys.svelte";
  import { dataLink } from "../data/links";
  import { page } from "../page.svelte";
  import Help from "../parts/Help.svelte";

  const running = $derived([...page.groups, page.statistics.some((node) => node.cache) && "cache"]);
  const store = $derived(page.param("store") || (Object.keys(SYSTEMS).find((name) => running.includes(name)) ?? "kv"));
  const listsStreams = $derived(page.param("list") === "streams");
</script>

<div class="wide row">
  <nav class="tabs" aria-label="Stores">
    {#each Object.entries(SYSTEMS) as [name, title] (name)}
      <a href={dataLink({ store: name })} aria-current={name === store ? "true" : undefined}>{title}</a>
    {/each}
  </nav>
  <Help topic="data" />
</div>
{#if !page.isLive}<p class="callout warn wide">This view shows the current data, not the data at the selected moment.</p>{/if}
<div class={["wide cards", { split: page.param("open") }]}>
  {#if store === "cache"}
    <Entries />
  {:else if store === "events"}
    {#key listsStreams}<EventLog {listsStreams} />{/key}
  {:else}
    <Keys />
  {/if}
</div>

<style>
  .row { justify-content: space-between; }
  .callout { margin: 0; }
  .cards { display: grid; grid-template-columns: 100%; gap: 16px; align-items: start; min-width: 0; }
  .cards :global(.list > .heading) { align-items: center; }
  .cards :global(.list > .heading h2) { min-width: 9em; }

  @media (max-width: 420px) {
    .tabs a { padding-inline: 9px; }
  }
  @media (min-width: 901px) {
    .split { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  }
  @media (max-width: 900px) {
    .split > :global(.list) { display: none; }
  }
</style>
