<!-- Plots the last two minutes of a metric. Sampling starts when the view is opened. -->
<script lang="ts">
  import uPlot from "uplot";

  const { name, value }: { name: string; value: () => number | null } = $props();

  let latest = $state<number | null>(null);

  function draw(target: HTMLElement) {
    const axis = { stroke: "#7b8794", grid: { stroke: "#7b879433" }, ticks: { show: false } };
    const options: uPlot.Options = {
      width: target.clientWidth,
      height: 130,
      legend: { show: false },
      cursor: { show: false },
      scales: { y: { range: (_, __, max) => [0, 1.1 * max || 1] } },
      axes: [{ ...axis, size: 24, space: 90, values: "{HH}:{mm}:{ss}" }, axis],
      series: [{}, { stroke: "#2f86cf", fill: "#2f86cf22", width: 2, points: { show: false } }],
    };
    const [times, values]: [number[], (number | null)[]] = [[], []];
    const plot = new uPlot(options, [times, values], target);
    const timer = setInterval(() => {
      latest = value();
      times.push(Date.now() / 1000);
      values.push(latest);
      [times, values].forEach((series) => series.splice(0, series.length - 120));
      plot.setData([times, values]);
    }, 1000);
    return () => (clearInterval(timer), plot.destroy());
  }
</script>

<h3>{name}: {latest?.toFixed(0) ?? "unknown"}</h3>
<div aria-hidden="true" {@attach draw}></div>
