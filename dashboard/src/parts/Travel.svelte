<!-- The controls that step through a recorded trace. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { clock, describe } from "../trace/lines";

  const last = $derived(page.timeline().lines.length - 1);
  const line = $derived(page.timeline().lines[page.index]);
</script>

<section class="wide travel row" aria-label="Time">
  <button onclick={() => page.stepElection(-1)}><kbd>[</kbd> Previous election</button>
  <button onclick={() => page.step(-1)}><kbd>←</kbd> Back</button>
  <button onclick={() => page.step(1)}>Forward <kbd>→</kbd></button>
  <button onclick={() => page.stepElection(1)}>Next election <kbd>]</kbd></button>
  <input
    type="range"
    aria-label="Moment"
    max={Math.max(0, last)}
    value={page.index}
    oninput={(event) => last >= 0 && page.seek(event.currentTarget.valueAsNumber)}
  />
  <button onclick={() => page.seek()} aria-pressed={page.isLive && page.isCurrent}>
    {page.hello?.file ? "End" : "Live"}
    <kbd>l</kbd>
  </button>
  <p id="moment" aria-live={page.isLive ? "off" : "polite"}>
    {#if !line}
      The trace does not cover this moment.
    {:else if page.isLive && !page.isCurrent}
      <time>{clock(line.t)}</time> This is the last state received. It is not current.
    {:else if page.isLive}
      <time>{clock(line.t)}</time> Step back to see what happened, one message at a time.
    {:else}
      <time>{clock(line.t)}</time> <strong>{describe(line)}</strong>
    {/if}
  </p>
</section>

<style>
  input { flex: 1 1 100px; padding: 0; }
  p { flex-basis: 100%; margin: 0; overflow-wrap: anywhere; }
</style>
