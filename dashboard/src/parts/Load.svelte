<!-- The status, throughput, errors and latency of each system, on one time axis that marks faults and elections. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { duration } from "../api/freshness";
  import { elections, outages } from "../api/incidents";
  import { RETAINED_SECONDS, type Point } from "../api/load";
  import { list, STATUSES, SYSTEMS } from "../api/verdict";
  import { health } from "../health.svelte";
  import { page } from "../page.svelte";
  import Help from "./Help.svelte";
  import Legend from "./Legend.svelte";
  import Plot, { measure, type Series } from "./Plot.svelte";
  import Table from "./Table.svelte";
  import TimeAxis, { timeOfDay } from "./TimeAxis.svelte";

  const POINTS = 120;

  /** The Raft group on which each system depends. The cache keeps its ring table in a group. */
  const GROUPS: Record<string, string> = { kv: "kv", cache: "ring", events: "events" };
  const UNITS: Record<string, string> = { kv: "requests/s", cache: "commands/s", events: "appends/s" };

  const length = $derived(page.param("range") === "10m" ? RETAINED_SECONDS : 120);
  const step = $derived(length / POINTS);
  const end = $derived(health.second - (health.second % step));
  const systems = $derived(health.systems.join());
  const x = (second: number) => Math.min(1, Math.max(0, 1 - (end - second) / length));
  const percent = (share: number) => `${(100 * share).toFixed(2)}%`;

  // The feed changes ten times per second, but the charts are recomputed only once per second.
  const drawn = $derived.by(() => {
    void [health.second, systems, length];
    return untrack(() => {
      const sinceMs = 1000 * (end - length);
      const lanes = health.systems.map((system) => {
        const seconds = Array.from({ length: POINTS + 1 }, (_, i) => end - (POINTS - i) * step);
        const points = seconds.map((second) => page.load.point(system, second, step, page.hello?.nodes ?? {}));
        return { system, points, elections: elections(GROUPS[system], page.timeline(GROUPS[system]), sinceMs) };
      });
      return { lanes, outages: outages(page.local?.faults, page.timeline(), sinceMs) };
    });
  });

  /** The index of the point under the pointer. */
  let pointed = $state<number>();

  function point(event: PointerEvent) {
    const { left, width } = (event.currentTarget as HTMLElement).getBoundingClientRect();
    pointed = Math.round(POINTS * Math.min(1, Math.max(0, (event.clientX - left) / width)));
  }

  function series(points: (Point | undefined)[], field: "throughput" | "errors" | "latencyMs"): Series["points"] {
    return points.map((each, i) => [i / POINTS, each?.[field]]);
  }

  /** Returns the ranges of points for which some nodes did not report. */
  function gaps(points: (Point | undefined)[]): [number, number][] {
    const ranges: [number, number][] = [];
    points.forEach((each, i) => {
      if (!each?.missing.length) return;
      if (ranges.at(-1)?.[1] === i - 1) ranges.at(-1)![1] = i;
      else ranges.push([Math.max(0, i - 1), i]);
    });
    return ranges;
  }

  const momentOf = (group: string, t: number) => page.link({ group, t: `${t}`, n: "" }, "raft");

  const history = $derived(
    [
      ...drawn.outages.map(({ text, startMs, endMs }) => ({
        atMs: startMs,
        cell: endMs > startMs && endMs < 1000 * health.second ? `${text} for ${duration(endMs - startMs)}` : text,
      })),
      ...drawn.lanes.flatMap(({ system, elections }) =>
        elections.map(({ group, node, term, t }) => ({
          atMs: t / 1000,
          cell: { text: `${SYSTEMS[system]}: ${node} was elected for term ${term}`, href: momentOf(group, t) },
        })),
      ),
    ].sort((a, b) => b.atMs - a.atMs),
  );
</script>

<section id="load">
  <div class="heading">
    <h2>Systems <span class="faint">{pointed === undefined ? "" : `at ${timeOfDay(end - (POINTS - pointed) * step)}`}</span></h2>
    <nav class="tabs" aria-label="Time range">
      <a href={page.link({ range: "" })} aria-current={step === 1 ? "true" : undefined}>2 min</a>
      <a href={page.link({ range: "10m" })} aria-current={step === 1 ? undefined : "true"}>10 min</a>
    </nav>
    <Help topic="load" />
  </div>
  {#if !drawn.lanes.length}
    <p class="empty loading">Waiting for the nodes to report …</p>
  {:else}
    <div class="lanes">
      <div class="labels" aria-hidden="true">
        {#each drawn.outages as { text, startMs }, i (i)}
          {@const next = drawn.outages[i + 1]}
          {@const left = x(startMs / 1000)}
          {#if next || left < 0.8}
            <span title={text} style:left={percent(left)} style:max-width={percent((next ? x(next.startMs / 1000) : 1) - left)}>{text}</span>
          {:else}
            {@const isCrowded = i > 0 && x(drawn.outages[i - 1].startMs / 1000) > 0.6}
            <span class="latest" class:raised={isCrowded}>{text}</span>
          {/if}
        {/each}
      </div>
      {#each drawn.lanes as { system, points, elections } (system)}
        {@const verdict = health.verdicts.find(([name]) => name === system)?.[1]}
        {@const status = STATUSES[verdict?.status ?? "unknown"]}
        {@const shown = pointed === undefined ? health.recent(system) : points[pointed]}
        <div class="facts" id="system-{system}">
          <h3>{SYSTEMS[system]} <span class="badge {status.tone}">{status.word}</span></h3>
          <p class="reason">{verdict?.reason}</p>
          <dl>
            <div><dt>{UNITS[system]}</dt><dd>{shown ? measure(shown.throughput) : "unknown"}</dd></div>
            {#if shown}
              <div><dt>errors/s</dt><dd class:error={shown.errors}>{measure(shown.errors)}</dd></div>
              <div>
                <dt>{system === "cache" ? "ms to execute" : "ms latency"}</dt>
                <dd>{shown.latencyMs === undefined ? "–" : measure(shown.latencyMs)}</dd>
              </div>
            {/if}
          </dl>
          {#if shown?.missing.length}<p class="reason">The load excludes {list(shown.missing.slice(0, 5))}.</p>{/if}
        </div>
        <div class="plots" role="presentation" onpointermove={point} onpointerleave={() => (pointed = undefined)}>
          {#each drawn.outages as { startMs, endMs }, i (i)}
            <i class="outage" style:left={percent(x(startMs / 1000))} style:right={percent(1 - x(endMs / 1000))}></i>
          {/each}
          <Plot
            series={[
              { points: series(points, "throughput"), color: "var(--ok)", isFilled: true },
              { points: series(points, "errors"), color: "var(--alarm)", isFilled: true, hidesZero: true },
            ]}
            height={54}
            unit="/s"
            clipsBursts
          />
          <Plot series={[{ points: series(points, "latencyMs"), color: "var(--faint)" }]} height={34} unit=" ms" />
          {#each gaps(points) as [from, to], i (i)}
            <i class="gap" style:left={percent(from / POINTS)} style:right={percent(1 - to / POINTS)}></i>
          {/each}
          {#each elections as { group, node, term, t } (term)}
            {@const text = `${SYSTEMS[system]}: ${node} was elected for term ${term}`}
            <a class="election" href={momentOf(group, t)} title={text} aria-label={text} style:left={percent(x(t / 1e6))}></a>
          {/each}
          {#if pointed !== undefined}<i class="cursor" style:left={percent(pointed / POINTS)}></i>{/if}
          {#if !points.some(Boolean)}<span class="nothing">No load has been reported for this period.</span>{/if}
        </div>
      {/each}
      <div class="axis"><TimeAxis {end} {length} /></div>
    </div>
    <Legend
      items={[
        { text: "successful requests", color: "var(--ok)", shape: "line" },
        { text: "errors", color: "var(--alarm)", shape: "line" },
        { text: "mean latency", color: "var(--faint)", shape: "line" },
        { text: "fault or outage", color: "color-mix(in srgb, var(--alarm) 25%, transparent)", shape: "box" },
        { text: "election", color: "var(--link)", shape: "diamond" },
        { text: "a node did not report", color: "var(--warn)", shape: "dotted" },
      ]}
    />
    <details>
      <summary>Faults and elections in this period: {history.length}</summary>
      <Table
        name="Faults and elections"
        head={["time", "event"]}
        rows={history.map(({ atMs, cell }) => [timeOfDay(atMs / 1000), cell])}
      />
    </details>
  {/if}
</section>

<style>
  section { flex: 3 1 560px; }
  .heading { margin: 0; }
  .lanes { display: grid; grid-template-columns: 240px minmax(0, 1fr); column-gap: 12px; }
  .labels, .plots, .axis { margin-left: 52px; }
  .labels, .axis { grid-column: -2; }
  .labels { position: relative; height: 30px; }
  .labels span { position: absolute; bottom: 0; overflow: hidden; color: var(--alarm); font-size: 11px; font-weight: 600; }
  .labels span { line-height: 14px; text-overflow: ellipsis; white-space: nowrap; }
  .labels .latest { right: 0; }
  .labels .raised { bottom: 14px; }
  .facts { padding-top: 10px; }
  h3 { display: flex; gap: 8px; justify-content: space-between; align-items: center; margin: 0; }
  .reason { margin: 0; color: var(--faint); font-size: 12px; line-height: 1.3; }
  dl { display: flex; margin: 4px 0 0; }
  dl div { display: flex; flex: 1; flex-direction: column-reverse; }
  dt { color: var(--faint); font-size: 11px; white-space: nowrap; }
  dd { margin: 0; font-size: 17px; font-weight: 650; font-variant-numeric: tabular-nums; line-height: 1.2; }
  .plots { position: relative; display: grid; gap: 6px; align-content: end; min-height: 126px; padding-top: 18px; }
  i { position: absolute; top: 0; bottom: 0; pointer-events: none; }
  .outage { border-left: 1px solid var(--alarm); background: color-mix(in srgb, var(--alarm) 9%, transparent); }
  .gap { top: auto; bottom: 36px; border-top: 2px dotted var(--warn); }
  .cursor { border-left: 1px solid var(--link); }
  .election { position: absolute; top: -2px; width: 24px; height: 24px; translate: -50%; }
  .election::before { content: ""; position: absolute; inset: 7.5px; background: var(--link); rotate: 45deg; }
  .election:hover::before { scale: 1.3; }
  .nothing { position: absolute; inset: 36px 0 auto; color: var(--faint); font-size: 12px; text-align: center; }
  details { margin-top: 8px; font-size: 13px; }

  @media (max-width: 600px) {
    .lanes { grid-template-columns: minmax(0, 1fr); }
    .labels, .plots, .axis { margin-left: 46px; }
    .labels { order: 1; }
    .labels span { top: 0; bottom: auto; }
    .labels .raised { top: 14px; }
    .facts { padding-top: 16px; }
  }
</style>
