<!-- The controls that step through a recorded trace. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { clock, describe } from "../trace/lines";

  const last = $derived(page.timeline().lines.length - 1);
  const line = $derived(page.timeline().lines[page.index]);
</script>

<section class="wide travel" aria-label="Time">
  <button onclick={() => page.stepElection(-1)}><kbd>[</kbd> previous election</button>
  <button onclick={() => page.step(-1)}><kbd>←</kbd> back</button>
  <button onclick={() => page.step(1)}><kbd>→</kbd> forward</button>
  <button onclick={() => page.stepElection(1)}><kbd>]</kbd> next election</button>
  <button onclick={() => page.seek()} aria-pressed={page.isLive && page.isCurrent}>
    <kbd>l</kbd>
    {page.hello?.file ? "end" : "live"}
  </button>
  <input
    type="range"
    aria-label="Moment"
    max={Math.max(0, last)}
    value={page.index}
    oninput={(event) => last >= 0 && page.seek(event.currentTarget.valueAsNumber)}
  />
  <p id="moment" aria-live={page.isLive ? "off" : "polite"}>
    {#if !line}
      The trace does not cover this moment.
    {:else if page.isLive && !page.isCurrent}
      <time>{clock(line.t)}</time> This is the last state received. It is not current.
    {:else if page.isLive}
      <time>{clock(line.t)}</time> Press the left arrow key to step back in time.
    {:else}
      <time>{clock(line.t)}</time> <strong>{describe(line)}</strong>
    {/if}
  </p>
</section>
