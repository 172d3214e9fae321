<!-- Shows which node sent a response, and warns if the response is missing, stale or from a minority. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import type { Answer } from "../page.svelte";

  const { of, warning = "" }: { of: Answer<unknown>; warning?: string } = $props();
</script>

<p class="status">
  {#if of.value !== undefined}
    <span class="faint">As seen by {of.node}.</span>
    {#if of.isStale}<strong class="warning">Stale: last updated {ago(of.ageMs)}.</strong>{/if}
    {#if warning}<strong class="warning">{warning}</strong>{/if}
  {:else if !of.error}
    <span class="loading">Loading …</span>
  {/if}
  {#if of.error}<span class="error">{of.error}</span>{/if}
</p>
