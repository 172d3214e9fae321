<!-- Draws the end of each node's log, with the leader's match index and next index for each follower. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import { page } from "../page.svelte";
  import { termAt, type State } from "../trace/lines";
  import { divergence, type Moment } from "../trace/timeline";

  /** `isLive` adds the age of logs that are not current. */
  const { moment, isLive = false }: { moment: Moment; isLive?: boolean } = $props();

  const [LEFT, CELL, HEIGHT] = [48, 36, 28];
  let width = $state(480);

  /** The logs of a large group are drawn as bars, without single entries. */
  const isSmall = $derived(moment.nodes.length <= 9);
  const rowHeight = $derived(isSmall ? HEIGHT + 38 : HEIGHT + 4);
  const cells = $derived(Math.max(3, Math.floor((width - LEFT) / CELL)));
  /** The index after the last column. One column is left free for the next index of a follower that is up to date. */
  const end = $derived(Math.max(cells, ...moment.nodes.map((node) => (node.state?.last ?? 0) + 1)) + 1);
  const begin = $derived(end - cells);
  const indexes = $derived(Array.from({ length: cells }, (_, i) => begin + i));
  const x = (index: number) => LEFT + CELL * Math.max(0, Math.min(end, index) - begin);
  const isLabeled = (index: number) => end < 10_000 || (end - 2 - index) % 3 === 0;

  function remark(state: State | undefined, ageMs: number | undefined): string {
    if (!state) return "unknown";
    return isLive && ageMs !== undefined ? `as of ${ago(ageMs)}` : "";
  }
</script>

<div bind:clientWidth={width}>
  <svg class="strips" width="100%" height={20 + rowHeight * moment.nodes.length} role="img" aria-label="The logs">
    <text class="index" y="12">index</text>
    {#each indexes.filter(isLabeled) as index (index)}
      <text class="index middle" x={x(index) + CELL / 2 - 1} y="12">{index}</text>
    {/each}
    {#each moment.nodes as { name, state, health, ageMs }, row (name)}
      {@const wrong = divergence(state, moment.leader) ?? Infinity}
      {@const seen = moment.leader?.followers.find((follower) => follower.node === name)}
      <g transform="translate(0 {20 + rowHeight * row})" class={page.hue(name)} class:stale={health !== "alive"} data-node={name}>
        {#if row > 0 && isSmall}<line x2={width} y1="-8" y2="-8" />{/if}
        <circle cx="5" cy={HEIGHT / 2} r="5" />
        <text class="name" x="14" y="19">{name}</text>
        {#if state && state.last < begin}
          <text class="index" x={LEFT} y="18">{state.last ? `← The log ends at index ${state.last}.` : "The log is empty."}</text>
        {:else if state && isSmall}
          {#each indexes.filter((index) => index <= state.last) as index (index)}
            <g class="entry" class:committed={index <= state.commit} class:conflicting={index >= wrong}>
              <rect x={x(index)} y="1" width={CELL - 3} height={HEIGHT - 2} rx="4" />
              {#if index <= state.commit}<path d="M{x(index) + 4} {HEIGHT - 3}h{CELL - 11}" />{/if}
              <text class="middle" x={x(index) + CELL / 2 - 1} y="18">{termAt(state, index) ?? "?"}</text>
            </g>
          {/each}
        {:else if state}
          <g class="entry"><rect x={LEFT} width={x(state.last + 1) - LEFT} height={HEIGHT} /></g>
          <g class="entry committed"><rect x={LEFT} width={x(state.commit + 1) - LEFT} height={HEIGHT} /></g>
        {/if}
        {#if seen && isSmall}
          {#if seen.match >= begin}<path class="match" d="M{x(seen.match) + CELL / 2 - 1} {HEIGHT + 2}l5 8h-10z" />{/if}
          {#if seen.next >= begin}<path class="next" d="M{x(seen.next) + CELL / 2 - 1} {HEIGHT + 2}l5 8h-10z" />{/if}
          <text class="index" x={LEFT} y={HEIGHT + 21}>match {seen.match}, next {seen.next}</text>
        {:else if isSmall && state && state === moment.leader}
          <text class="index" x={LEFT} y={HEIGHT + 14}>leader, commit {state.commit}</text>
        {/if}
        <text class="index end" x={width} y={isSmall ? HEIGHT + 21 : 18}>{remark(state, ageMs)}</text>
      </g>
    {/each}
  </svg>
</div>

<style>
  svg { display: block; font-size: 13px; }
  text { fill: var(--ink); font-variant-numeric: tabular-nums; }
  line { stroke: var(--line); }
  circle { fill: var(--hue); }
  .name { font-weight: 600; }
  .index { fill: var(--faint); font-size: 11px; }
  .middle { text-anchor: middle; }
  .end { text-anchor: end; }
  .entry rect { fill: var(--inset); stroke: var(--edge); stroke-dasharray: 3 2; }
  .committed rect { fill: var(--ok-soft); stroke: var(--ok); stroke-dasharray: none; }
  .committed path { stroke: var(--ok); stroke-width: 3; }
  .conflicting rect { fill: var(--alarm-soft); stroke: var(--alarm); stroke-width: 2; }
  .conflicting text { text-decoration: line-through; }
  .stale .entry { opacity: 0.55; }
  .match { fill: var(--ink); }
  .next { fill: none; stroke: var(--ink); }
</style>
