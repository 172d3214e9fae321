<!-- Draws the shards, with primaries on the outer circle and replicas on the inner circle, around the nodes. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { between } from "../trace/drawing";
  import { isDue, SLOTS, type RingState, type Shard } from "../api/ring";

  interface Props {
    ring: RingState;
    /** The shard to point at. */
    marked?: number;
    /** The slot to point at, within the marked shard. */
    keySlot?: number;
    /** The shards to emphasize; all others are dimmed. */
    changed?: number[];
    flows?: [from: string, to: string][];
  }

  const { ring, marked, keySlot, changed = [], flows = [] }: Props = $props();
  const { shards, nodes } = $derived(ring);

  /** The part of a shard that is drawn; a gap separates it from the next one, if there is one. */
  const filled = $derived(shards.length > 1 ? 0.9 : 1);
  const emphasized = $derived(new Set(changed));
  const radius = $derived(nodes.length <= 4 ? 24 : 20);
  const pointer = $derived(keySlot === undefined ? (marked ?? 0) + 0.45 : ((keySlot + 0.5) * shards.length) / SLOTS);

  /** Spaces the nodes evenly, in the order and rotation that bring each closest to the shards that it is planned to serve. */
  const places = $derived.by(() => {
    const turn = 2 * Math.PI;
    const anglesOf = (name: string) =>
      shards.flatMap((shard, i) => ((shard.planned[0] ?? shard.primary) === name ? [(turn * (i + 0.5)) / shards.length] : []));
    const drawn = (nodes.length <= 6 ? nodes : []).map(({ name }) => ({ name, angles: anglesOf(name) }));
    drawn.sort((a, b) => meanAngle(a.angles) - meanAngle(b.angles));
    const spacing = turn / drawn.length;
    const rotation = meanAngle(drawn.flatMap(({ angles }, i) => angles.map((angle) => angle - i * spacing)));
    return new Map(drawn.map(({ name }, i) => [name, { x: 62 * Math.sin(rotation + i * spacing), y: -62 * Math.cos(rotation + i * spacing) }]));
  });

  function meanAngle(angles: number[]): number {
    const sum = (of: (angle: number) => number) => angles.reduce((total, angle) => total + of(angle), 0);
    return Math.atan2(sum(Math.sin), sum(Math.cos));
  }

  function point(place: number, distance: number): string {
    const angle = (2 * Math.PI * place) / shards.length;
    return `${(distance * Math.sin(angle)).toFixed(2)} ${(-distance * Math.cos(angle)).toFixed(2)}`;
  }

  /** Builds one path for the selected shards. Each takes two SVG arcs, because one arc cannot close a circle. */
  function arcs(distance: number, wanted: (shard: Shard, index: number) => boolean): string {
    const to = (place: number) => `A${distance} ${distance} 0 0 1 ${point(place, distance)}`;
    return shards.map((v, i) => (wanted(v, i) ? `M${point(i, distance)}${to(i + 0.5)}${to(i + filled)}` : "")).join("");
  }
</script>

<svg class="ring" viewBox="-170 -170 340 340" role="img" aria-label="The ring">
  {#each nodes as { name } (name)}
    <g class={page.hue(name)}>
      <path class="primary" d={arcs(132, (shard) => shard.primary === name)} />
      <path class="replica" d={arcs(104, (shard) => shard.primary !== name && shard.inSync.includes(name))} />
    </g>
  {/each}
  <path class="moving" d={arcs(157, (shard) => isDue(ring, shard))} />
  <path class="unavailable" d={arcs(132, (shard) => shard.isUnavailable)} />
  {#if changed.length}<path class="dimmed" d={arcs(130, (_, i) => !emphasized.has(i))} />{/if}
  {#if marked !== undefined}
    <path class="marked" d="M{point(pointer, 92)}L{point(pointer, 162)}" />
    <circle class="pin" r="6" transform="translate({point(pointer, 163)})" />
  {/if}
  {#each flows.filter((flow) => flow.every((name) => places.has(name))) as [from, to] (`${from} ${to}`)}
    {const [start, end] = $derived([0, 1].map((part) => between(places.get(from)!, places.get(to)!, radius + 4, part)))}
    <g class="flow">
      <line x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
      <polygon points="2,0 -7,4.5 -7,-4.5" transform="translate({end.x} {end.y}) rotate({end.degrees})" />
    </g>
  {/each}
  {#each nodes.filter(({ name }) => places.has(name)) as { name, health } (name)}
    {const { x, y } = $derived(places.get(name)!)}
    <g class={["member", page.hue(name)]} data-node={name} data-health={health} transform="translate({x} {y})">
      <circle r={radius} />
      <text y="-1" class="name">{name}</text>
      <text y="11">{health}</text>
    </g>
  {/each}
</svg>

<style>
  svg { display: block; width: 100%; max-height: 380px; margin: auto; }
  path { fill: none; stroke: var(--hue); }
  .primary { stroke-width: 34; }
  .replica { stroke-width: 14; opacity: 0.7; }
  .moving { stroke: var(--warn); stroke-width: 6; }
  .unavailable { stroke: var(--alarm); stroke-width: 12; }
  .dimmed { stroke: var(--card); stroke-width: 68; opacity: 0.72; }
  .marked { stroke: var(--ink); stroke-width: 2; }
  .pin { fill: var(--ink); }
  .flow { fill: var(--warn); }
  .flow line { stroke: var(--warn); stroke-width: 2.5; stroke-dasharray: 5 4; }
  text { fill: var(--on-hue); font-size: 9px; text-anchor: middle; }
  .name { font-size: 13px; font-weight: 700; }
  circle { fill: var(--hue); }
  [data-health="suspect"] { --tone: var(--warn); --tone-soft: var(--warn-soft); }
  [data-health="dead"] { --tone: var(--alarm); --tone-soft: var(--alarm-soft); }
  .member:not([data-health="alive"]) circle { fill: var(--tone-soft); stroke: var(--tone); stroke-width: 2; stroke-dasharray: 4 3; }
  .member:not([data-health="alive"]) text { fill: var(--tone); }

  @media (prefers-reduced-motion: no-preference) {
    .flow line { animation: flow 0.6s linear 8; }
    .dimmed { animation: dim 0.8s; }
  }
  @keyframes flow { to { stroke-dashoffset: -9; } }
  @keyframes dim { from { opacity: 0; } }
</style>
