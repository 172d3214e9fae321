<script lang="ts" module>
  /** Formats a time in seconds since the Unix epoch, in the browser's time zone. */
  export function timeOfDay(second: number): string {
    return new Date(1000 * second).toLocaleTimeString("en-GB");
  }
</script>

<!-- The time axis below a plot that spans `length` seconds and ends at the second `end`. -->
<script lang="ts">
  const { end, length }: { end: number; length: number } = $props();

  const MIN_LABEL_DISTANCE_PX = 72;

  let width = $state(0);
  const step = $derived([15, 30, 60, 120].find((each) => (width * each) / length >= MIN_LABEL_DISTANCE_PX) ?? 300);
  const ticks = $derived(
    Array.from({ length: Math.ceil(length / step) }, (_, i) => (Math.floor(end / step) - i) * step)
      .map((second) => ({ second, x: 1 - (end - second) / length }))
      .filter(({ x }) => Math.min(x, 1 - x) * width > MIN_LABEL_DISTANCE_PX / 3),
  );
</script>

<div aria-hidden="true" bind:clientWidth={width}>
  {#each ticks as { second, x } (second)}<span style:left="{100 * x}%">{timeOfDay(second)}</span>{/each}
</div>

<style>
  div { position: relative; height: 22px; }
  span { position: absolute; top: 5px; translate: -50%; color: var(--faint); font-size: 11px; }
  span::before { content: ""; position: absolute; top: -5px; left: 50%; height: 4px; border-left: 1px solid var(--edge); }
</style>
