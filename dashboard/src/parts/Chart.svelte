<script lang="ts" module>
  const LENGTH_SECONDS = 120;

  /** The samples of one metric. Sampling starts when its chart is first shown, and continues in other views. */
  class Sampled {
    samples = $state.raw<[second: number, value: number | undefined][]>([]);
    read: () => number | null = () => null;

    constructor() {
      setInterval(() => {
        this.samples = [...this.samples.slice(-LENGTH_SECONDS), [Date.now() / 1000, this.read() ?? undefined]];
      }, 1000);
    }
  }

  const metrics: Record<string, Sampled> = {};
</script>

<!-- Plots the last two minutes of a metric. `value` must not depend on the state of a component. -->
<script lang="ts">
  import Plot from "./Plot.svelte";
  import TimeAxis from "./TimeAxis.svelte";

  const { name, value }: { name: string; value: () => number | null } = $props();

  // svelte-ignore state_referenced_locally
  const metric = (metrics[name] ??= new Sampled());
  metric.read = () => value();

  const end = $derived(metric.samples.at(-1)?.[0] ?? Date.now() / 1000);
  const points = $derived(
    metric.samples
      .filter(([second]) => end - second <= LENGTH_SECONDS)
      .map(([second, sample]): [number, number | undefined] => [1 - (end - second) / LENGTH_SECONDS, sample]),
  );
</script>

<h3>{name}: {metric.samples.at(-1)?.[1]?.toFixed(0) ?? "unknown"}</h3>
<div>
  <Plot series={[{ points, color: "var(--faint)", isFilled: true }]} height={72} unit="" />
  <TimeAxis {end} length={LENGTH_SECONDS} />
</div>

<style>
  div { margin: 12px 0 0 36px; }
</style>
