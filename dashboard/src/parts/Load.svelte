<!-- The status, throughput, errors and latency of each system, on one time axis that marks faults and elections. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { duration } from "../api/freshness";
  import { elections, outages } from "../api/incidents";
  import { RETAINED_SECONDS, type Point } from "../api/load";
  import { list, STATUSES, SYSTEMS } from "../api/verdict";
  import { health } from "../health.svelte";
  import { page } from "../page.svelte";
  import { groupName } from "../trace/words";
  import Help from "./Help.svelte";
  import Legend from "./Legend.svelte";
  import Plot, { measure, type Series } from "./Plot.svelte";
  import Table from "./Table.svelte";
  import TimeAxis, { timeOfDay } from "./TimeAxis.svelte";

  const POINTS = 120;
  const LABEL_CHARACTER_PX = 7.5;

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
      return { lanes, outages: outages(page.local?.faults, page.timeline(), page.load, sinceMs) };
    });
  });

  /** The index of the point under the pointer. */
  let pointed = $state<number>();

  function point(event: PointerEvent) {
    const { left, width } = (event.currentTarget as HTMLElement).getBoundingClientRect();
    pointed = Math.round(POINTS * Math.min(1, Math.max(0, (event.clientX - left) / width)));
  }

  function series(points: (Point | undefined)[], field: "throughput" | "errors" | "p50Ms" | "p99Ms"): Series["points"] {
    return points.map((each, i) => [i / POINTS, each?.[field]]);
  }

  let labelsWidth = $state(0);

  /** Places the outages' labels in two rows, the latest first. A label that has no room appears only in the list. */
  const labels = $derived.by(() => {
    const free = [labelsWidth, labelsWidth];
    return drawn.outages.toReversed().flatMap(({ text, startMs }) => {
      const width = Math.ceil(LABEL_CHARACTER_PX * text.length);
      const left = Math.min(labelsWidth * x(startMs / 1000), labelsWidth - width);
      const row = free.findIndex((edge) => left + width <= edge);
      if (row < 0) return [];
      free[row] = left;
      return [{ text, left, width, row }];
    });
  });

  const momentOf = (group: string, t: number) => page.link({ group, t: `${t}`, n: "" }, "raft");

  const history = $derived(
    [
      ...drawn.outages.map(({ text, startMs, endMs }) => ({
        atMs: startMs,
        cell: endMs > startMs && endMs < 1000 * health.second ? `${text} for ${duration(endMs - startMs)}` : text,
      })),
      ...drawn.lanes.flatMap(({ elections }) =>
        elections.map(({ group, node, term, t }) => ({
          atMs: t / 1000,
          cell: { text: `${groupName(group)}: ${node} was elected for term ${term}`, href: momentOf(group, t) },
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
      <div class="labels" aria-hidden="true" bind:clientWidth={labelsWidth}>
        {#each labels as { text, left, width, row }, i (i)}
          <span class={{ latest: left + width >= labelsWidth }} style:left="{left}px" style:width="{width}px" style:bottom="{14 * row}px">{text}</span>
        {/each}
      </div>
      {#each drawn.lanes as { system, points, elections } (system)}
        {const verdict = $derived(health.verdicts.find(([name]) => name === system)?.[1])}
        {const status = $derived(STATUSES[verdict?.status ?? "unknown"])}
        {const shown = $derived(pointed === undefined ? health.recent(system) : points[pointed])}
        <div class="facts" id="system-{system}">
          <h3>{SYSTEMS[system]} <span class="badge {status.tone}">{status.word}</span></h3>
          <p class="reason">{verdict?.reason}</p>
          <dl>
            <div><dt>{UNITS[system]}</dt><dd>{shown ? measure(shown.throughput) : "unknown"}</dd></div>
            {#if shown}
              <div><dt>errors/s</dt><dd class={{ error: shown.errors }}>{measure(shown.errors)}</dd></div>
              {#each Object.entries({ p50: shown.p50Ms, p99: shown.p99Ms }) as [name, ms] (name)}
                <div>
                  <dt>{name} {system === "cache" ? "execution time" : "latency"}</dt>
                  <dd>{ms === undefined ? "–" : `${measure(ms)} ms`}</dd>
                </div>
              {/each}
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
            partial={points.map((each) => Boolean(each?.missing.length))}
            title="Throughput"
            height={48}
            unit="/s"
            clipsBursts
          />
          <Plot
            series={[
              { points: series(points, "p99Ms"), color: "var(--edge)" },
              { points: series(points, "p50Ms"), color: "var(--ink)" },
            ]}
            title={system === "cache" ? "Execution time" : "Latency"}
            height={40}
            unit=" ms"
            clipsBursts
          />
          {#each elections as { group, node, term, t } (term)}
            {const text = $derived(`${groupName(group)}: ${node} was elected for term ${term}`)}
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
        { text: "p50", color: "var(--ink)", shape: "line" },
        { text: "p99", color: "var(--edge)", shape: "line" },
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
  .labels span { position: absolute; overflow: hidden; color: var(--alarm); font-size: 11px; font-weight: 600; }
  .labels span { line-height: 14px; text-overflow: ellipsis; white-space: nowrap; }
  .latest { text-align: right; }
  .facts { padding-top: 10px; }
  h3 { display: flex; gap: 8px; justify-content: space-between; align-items: center; margin: 0; }
  .reason { margin: 0; color: var(--faint); font-size: 12px; line-height: 1.3; }
  dl { display: grid; grid-template-columns: 1fr 1fr; gap: 2px 8px; margin: 4px 0 0; }
  dl div { display: flex; flex-direction: column-reverse; }
  dt { color: var(--faint); font-size: 11px; white-space: nowrap; }
  dd { margin: 0; font-size: 17px; font-weight: 650; font-variant-numeric: tabular-nums; line-height: 1.2; }
  .plots { position: relative; display: grid; gap: 22px; align-content: end; padding-top: 32px; }
  i { position: absolute; top: 0; bottom: 0; pointer-events: none; }
  .outage { border-left: 1px solid var(--alarm); background: color-mix(in srgb, var(--alarm) 9%, transparent); }
  .cursor { border-left: 1px solid var(--link); }
  .election { position: absolute; top: -4px; width: 24px; height: 24px; translate: -50%; }
  .election::before { content: ""; position: absolute; inset: 7.5px; background: var(--link); rotate: 45deg; outline: 1px solid var(--card); }
  .election:hover::before { scale: 1.3; }
  .nothing { position: absolute; inset: 36px 0 auto; color: var(--faint); font-size: 12px; text-align: center; }
  details { margin-top: 8px; font-size: 13px; }

  @media (max-width: 600px) {
    .lanes { grid-template-columns: minmax(0, 1fr); }
    .labels, .plots, .axis { margin-left: 54px; }
    .labels { order: 1; }
    .facts { padding-top: 16px; }
  }
</style>
