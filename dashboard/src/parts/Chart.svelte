<!-- Plots the last two minutes of one of the cache's metrics, from the history that the nodes keep. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { health } from "../health.svelte";
  import { page } from "../page.svelte";
  import Plot, { measure } from "./Plot.svelte";
  import TimeAxis from "./TimeAxis.svelte";

  const { name, field }: { name: string; field: "throughput" | "hitPercent" } = $props();

  const LENGTH_SECONDS = 120;

  const unit = $derived(field === "hitPercent" ? "%" : "");
  const current = $derived(health.recent("cache")?.[field]);
  const points = $derived.by(() => {
    const first = health.second - LENGTH_SECONDS;
    const at = (i: number) => page.load.point("cache", first + i, 1, page.hello?.nodes ?? {});
    return untrack(() => Array.from({ length: LENGTH_SECONDS + 1 }, (_, i) => at(i)));
  });
</script>

<h3>{name}: {current === undefined ? "unknown" : measure(current) + unit}</h3>
<div>
  <Plot
    series={[{ points: points.map((each, i) => [i / LENGTH_SECONDS, each?.[field]]), color: "var(--faint)", isFilled: true }]}
    partial={points.map((each) => Boolean(each?.missing.length))}
    height={72}
    top={unit ? 100 : undefined}
    {unit}
  />
  <TimeAxis end={health.second} length={LENGTH_SECONDS} />
</div>

<style>
  div { margin: 12px 0 0 40px; }
</style>
