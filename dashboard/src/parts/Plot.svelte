<script lang="ts" module>
  export interface Series {
    /** Pairs of a position from 0 to 1 and a value. The line has a gap where the value is undefined. */
    points: [x: number, value: number | undefined][];
    color: string;
    isFilled?: boolean;
    /** Whether the line is drawn only where it leaves zero. */
    hidesZero?: boolean;
  }

  /** Rounds up to a number that reads well on an axis. */
  function ceiling(value: number): number {
    const unit = 10 ** Math.floor(Math.log10(value || 1));
    return unit * ([1, 1.5, 2, 3, 5, 7.5].find((step) => step * unit >= value) ?? 10);
  }

  /** Formats a measurement with at most three significant digits. */
  export function measure(value: number): string {
    const digits = value < 10 ? 2 : 3;
    return value.toLocaleString("en", { maximumSignificantDigits: digits, notation: value < 1e4 ? "standard" : "compact" });
  }
</script>

<!-- Lines on a common scale that starts at zero. The parent supplies the time axis, a text alternative,
     and a left margin for the label of the scale. -->
<script lang="ts">
  interface Props {
    series: Series[];
    title?: string;
    height: number;
    unit: string;
    /** Whether a short burst may leave the scale, so that it does not flatten the rest of the line. */
    clipsBursts?: boolean;
    /** A fixed top of the scale, such as 100 for a percentage. */
    top?: number;
    /** For each point, whether it lacks the counts of a node. */
    partial?: boolean[];
  }

  const { series, title, height, unit, clipsBursts = false, top, partial = [] }: Props = $props();

  const values = $derived(series.flatMap(({ points }) => points.flatMap(([, value]) => value ?? [])));
  const max = $derived.by(() => {
    if (top) return top;
    const sorted = values.filter((value) => value > 0).sort((a, b) => a - b);
    const limit = clipsBursts ? 2 * sorted[Math.floor(0.9 * sorted.length)] : Infinity;
    return ceiling(sorted.length ? Math.min(sorted.at(-1)!, limit) : 0);
  });

  /** The points above the scale. Each is marked, and the value of the highest follows the title. */
  const clipped = $derived(series.flatMap(({ points }) => points.filter(([, value = 0]) => value > max)));
  const peak = $derived(clipped.toSorted((a, b) => b[1]! - a[1]!)[0]);

  /** The ranges of positions in which the points are partial. */
  const gaps = $derived(
    partial.flatMap((isPartial, i) => {
      if (!isPartial || partial[i - 1]) return [];
      const last = [...partial, false].indexOf(false, i) - 1;
      return [[Math.max(0, i - 1), last].map((each) => each / (partial.length - 1))];
    }),
  );

  /** Splits a series at its gaps, and returns the coordinates of each part. */
  function parts({ points, hidesZero }: Series): string[][] {
    const all: string[][] = [[]];
    points.forEach(([x, value], i) => {
      const isHidden = hidesZero && !value && !points[i - 1]?.[1] && !points[i + 1]?.[1];
      if (value === undefined || isHidden) all.push([]);
      else all.at(-1)!.push(`${(1000 * x).toFixed(1)},${(100 - 100 * Math.min(1, value / max)).toFixed(1)}`);
    });
    return all.filter((part) => part.length);
  }

  const base = (point: string) => `${point.split(",")[0]},100`;
</script>

<div class="plot" style:height="{height}px" aria-hidden="true">
  {#if title}<b>{title} {#if peak}<small>peak {measure(peak[1]!)}{unit}</small>{/if}</b>{/if}
  <svg viewBox="0 0 1000 100" preserveAspectRatio="none">
    {#each series as each, i (i)}
      {const all = $derived(parts(each))}
      <g style:color={each.color}>
        {#if each.isFilled}
          <path class="area" d={all.map((part) => `M${base(part[0])} ${part.join(" ")} ${base(part.at(-1)!)}Z`).join("")} />
        {/if}
        <path class="line" d={all.map((part) => `M${part.join(" ")}h0`).join("")} />
      </g>
    {/each}
  </svg>
  {#each gaps as [from, to], i (i)}<i class="gap" style:left="{100 * from}%" style:width="{100 * (to - from)}%"></i>{/each}
  {#each clipped as [x], i (i)}<i class="clipped" style:left="{100 * x}%"></i>{/each}
  {#if values.length}<span class="top">{measure(max)}{unit}</span><span class="zero">0</span>{/if}
</div>

<style>
  .plot { position: relative; border-top: 1px dashed var(--line); border-bottom: 1px solid var(--edge); }
  svg { height: 100%; overflow: visible; }
  .area { fill: currentcolor; opacity: 0.14; }
  .line { fill: none; stroke: currentcolor; stroke-width: 1.5; stroke-linecap: round; stroke-linejoin: round; }
  .line { vector-effect: non-scaling-stroke; }
  span { position: absolute; right: 100%; padding-right: 5px; color: var(--faint); }
  span { font-size: 11px; line-height: 1.2; white-space: nowrap; }
  .top { top: -5px; }
  .zero { bottom: -5px; }
  b { top: -16px; padding-right: 4px; background: var(--card); font-size: 11px; font-weight: 600; line-height: 13px; }
  b, i { position: absolute; }
  .gap { bottom: -4px; border-top: 2px dotted var(--warn); }
  .clipped { top: -2px; border: 4px solid transparent; border-top: 0; border-bottom: 6px solid var(--faint); translate: -50%; }
  small { margin-left: 4px; color: var(--faint); font-size: inherit; font-weight: normal; }
</style>
