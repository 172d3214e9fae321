<!-- The outcome of a request. Place it next to the control that sent the request. -->
<script lang="ts">
  import type { Action } from "../page.svelte";

  const { of }: { of: Action } = $props();
</script>

<div role="status" class="outcome">
  {#if of.isPending}
    <p class="loading">Waiting for the node …</p>
  {:else if of.outcome?.isError}
    <p class="callout alarm"><strong>Error:</strong> {of.outcome.text}</p>
  {:else if of.outcome}
    <p class="callout ok"><span aria-hidden="true">✓</span> {of.outcome.text}</p>
  {/if}
</div>
