<!-- The origin and age of a page of data, with a way to reload data that does not update. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import Status from "../parts/Status.svelte";
  import type { Listing, Paged } from "./paged.svelte";

  const { of, warning = "" }: { of: Paged<Listing<unknown>>; warning?: string } = $props();
</script>

<div class="row">
  <Status {of} {warning} />
  {#if of.value && !of.isLive && !of.isSearching}
    <span class="faint">Loaded {of.ageMs < 5_000 ? "just now" : ago(of.ageMs)}.</span>
    <button class="quiet small" onclick={() => of.reload()}>Reload</button>
  {/if}
</div>

<style>
  div { gap: 0 4px; font-size: 13px; }
</style>
