<!-- The nodes of a group with their election timers and votes, and the messages between them. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import { page } from "../page.svelte";
  import { between, messageLabel, messageTone, places, requestLabel, tallyLabel } from "../trace/drawing";
  import { millis } from "../trace/lines";
  import type { Progress } from "../trace/progress";
  import type { Flight } from "../trace/replay";
  import { isOutdated, roleOf, type Moment, type NodeMoment } from "../trace/timeline";

  interface Props {
    moment: Moment;
    name: string;
    flights?: Flight[];
    progress?: Map<string, Progress>;
    /** The nodes to highlight. */
    actors?: string[];
    /** Whether messages are labeled. In the live view they change too fast to be read. */
    hasLabels?: boolean;
  }

  const { moment, name, flights = [], progress, actors = [], hasLabels = false }: Props = $props();

  const size = $derived(moment.nodes.length);
  const radius = $derived(size <= 3 ? 44 : Math.min(38, 300 / size));
  const isSmall = $derived(size <= 9);
  const at = $derived(places(moment.nodes.map((node) => node.name)));
  const top = $derived(size === 3 ? -206 : -214);
  const height = $derived(Math.max(0, ...[...at.values()].map(({ y }) => y)) + radius + 46 - top);

  const ORIGIN = { x: 0, y: 0 };
  const point = (from: string, to: string, part: number) =>
    between(at.get(from) ?? ORIGIN, at.get(to) ?? ORIGIN, radius + 8, part);

  const remaining = (micros: number) => (micros < 10e6 ? millis(micros) : `${Math.round(micros / 1e6)} s`);

  function detail(node: NodeMoment): string {
    const { state, ageMs } = node;
    if (ageMs !== undefined && page.isLive && !hasLabels) return Number.isFinite(ageMs) ? ago(ageMs) : "";
    return state && !isOutdated(node) ? `term ${state.term}` : "";
  }

  /** Heartbeats and acknowledgements in the background have no label, so that they do not hide the step's subject. */
  function labelOf({ message, from, to, fate }: Flight): string {
    const isRoutine = message.type.startsWith("Append") && !message.entries && message.ok !== false;
    const isBackground = isRoutine && (size > 3 || actors.length > 0) && !actors.includes(from);
    if (fate === "arrived" || from === to) return "";
    if (fate === "lost") return isBackground ? "×" : `× ${messageLabel(message)}`;
    return isBackground ? "" : messageLabel(message);
  }

  /** The lines of text outside a node, the nearest first. */
  function captions({ timer, tally, request }: Progress = {}) {
    const hasWon = tally?.needed !== undefined && tally.granted.length >= tally.needed;
    return [
      tally && { text: tallyLabel(tally), tone: hasWon ? "ok" : "warn" },
      request && { text: requestLabel(request), tone: { "read-served": "ok", refused: "alarm" }[request.type] ?? "warn" },
      timer && { text: `timeout in ${remaining(timer.left)}`, tone: "neutral" },
    ].filter((each) => each !== undefined).slice(0, 2);
  }
</script>

<svg class="scene" viewBox="-240 {top} 480 {height}" role="img" aria-label={name}>
  {#each isSmall ? moment.nodes : [] as node (node.name)}
    {#each moment.nodes.filter((other) => other !== node) as other (other.name)}
      {const [a, b] = $derived([point(node.name, other.name, 0), point(node.name, other.name, 1)])}
      <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} class="link" data-fault={node.links.get(other.name)} />
    {/each}
  {/each}
  {#each flights.filter(({ from, to }) => from !== to) as { message, from, to, part, fate }, i (i)}
    {const [start, end] = $derived([point(from, to, 0), point(from, to, part)])}
    <g class={["trail", fate === "lost" ? "alarm" : messageTone(message), fate]}>
      <line x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
      <path d="M2 0-7 4.5-7-4.5z" transform="translate({end.x} {end.y}) rotate({end.degrees})" />
    </g>
  {/each}
  {#each moment.nodes as node (node.name)}
    {const { x, y } = $derived(at.get(node.name)!)}
    {const isUp = $derived(node.health === "alive")}
    {const word = $derived(roleOf(node, moment))}
    {const own = $derived(progress?.get(node.name))}
    <g transform="translate({x} {y})" class={["node", page.hue(node.name), { down: !isUp }]} data-node={node.name} data-role={word}>
      {#if actors.includes(node.name)}<circle class="actor" r={radius + 11} />{/if}
      {#if own?.timer && isSmall}
        <circle class="track" r={radius + 5} />
        <circle class="timer" r={radius + 5} pathLength="1" stroke-dasharray="{own.timer.left / own.timer.timeout} 1" transform="rotate(-90)" />
      {/if}
      <circle class="body" r={radius} />
      {#if isSmall}
        <text y="-10" class="name">{node.name}</text>
        <text y="6" class={["role", { long: word.length > 9 }]}>{word}</text>
        <text y="21">{detail(node)}</text>
        {#each captions(own) as { text, tone }, i (i)}
          {const outward = $derived(y < 0 && tone === "neutral" ? x / 9 : 0)}
          <text class={["caption", tone]} x={outward} y={y < 0 ? -radius - 15 - 16 * i : radius + 24 + 16 * i}>{text}</text>
        {/each}
      {/if}
    </g>
  {/each}
  {#each hasLabels && isSmall ? flights.filter(labelOf) : [] as each, i (i)}
    {const { message, from, to, part, fate } = $derived(each)}
    {const { x, y } = $derived(point(from, to, part))}
    {const label = $derived(labelOf(each))}
    {const width = $derived(14 + 6.6 * label.length)}
    <g class={["message", fate === "lost" ? "alarm" : messageTone(message)]} transform="translate({x} {y})">
      <rect x={-width / 2} y="-10" {width} height="20" rx="10" />
      <text y="4">{label}</text>
    </g>
  {/each}
</svg>

<style>
  svg { display: block; width: 100%; max-height: 390px; margin: auto; font-size: 12px; }
  text { fill: var(--ink); font-variant-numeric: tabular-nums; text-anchor: middle; }
  .link { stroke: var(--line); }
  .link[data-fault] { stroke: var(--alarm); stroke-width: 1.5; stroke-dasharray: 12 3; }
  .link[data-fault="cut"] { stroke-dasharray: 2 7; }
  .trail { fill: var(--tone); stroke: var(--tone); stroke-width: 2; }
  .trail.arrived { opacity: 0.45; }
  .message rect { fill: var(--tone-soft); stroke: var(--tone); }
  .message text, .caption { fill: var(--tone); font-weight: 600; }
  .message.neutral text { fill: var(--ink); }
  .caption { stroke: var(--card); stroke-width: 4; paint-order: stroke; }
  .caption.neutral { font-weight: normal; }
  .actor { fill: var(--link-soft); }
  .track, .timer { fill: none; stroke: var(--line); stroke-width: 4; }
  .timer { stroke: var(--faint); }
  .body { fill: var(--card); stroke: var(--hue); stroke-width: 3; }
  .name { font-size: 16px; font-weight: 700; }
  .long { font-size: 10px; }
  [data-role="leader"] .body { fill: var(--hue); }
  [data-role="leader"] text:not(.caption) { fill: var(--on-hue); }
  [data-role="leader"] .role { font-weight: 700; }
  [data-role$="candidate"] .body { fill: var(--warn-soft); }
  [data-role$="candidate"] .role { fill: var(--warn); font-weight: 600; }
  .down .body { fill: var(--alarm-soft); stroke: var(--alarm); stroke-width: 2; stroke-dasharray: 3 5; }
  .down .role { fill: var(--alarm); font-weight: 600; }
  .down[data-role="unknown"] .body { fill: var(--inset); stroke: var(--edge); }
  .down[data-role="unknown"] .role { fill: var(--faint); }

  @media (max-width: 600px) {
    .caption { font-size: 13.5px; }
    svg { overflow: visible; }
  }
</style>
