<!-- Draws the end of each node's log, with the leader's match index and next index for each follower. -->
<script lang="ts">
  import { age } from "../api/freshness";
  import { page } from "../page.svelte";
  import { termAt } from "../trace/lines";
  import { divergence, isOutdated, reached, type Moment, type NodeMoment } from "../trace/timeline";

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

  function remark(node: NodeMoment): string {
    if (!node.state) return "unknown";
    if (isOutdated(node)) return Number.isFinite(node.ageMs) ? `last known, ${age(node.ageMs, isLive)}` : "last known";
    return node.health === "alive" ? "" : `${node.name} is ${node.health}`;
  }
</script>

<div bind:clientWidth={width}>
  <svg class="strips" width="100%" height={20 + rowHeight * moment.nodes.length} role="img" aria-label="The logs">
    <text class="index" y="12">index</text>
    {#each indexes.filter(isLabeled) as index (index)}
      <text class="index middle" x={x(index) + CELL / 2 - 1} y="12">{index}</text>
    {/each}
    {#each moment.nodes as node, row (node.name)}
      {const { name, state, health } = $derived(node)}
      {const isOld = $derived(isOutdated(node))}
      {const known = $derived(state && reached(state, moment))}
      {const unknownEnd = $derived(isOld ? end : (known?.last ?? 0) + 1)}
      {const wrong = $derived(divergence(node, moment.leader) ?? Infinity)}
      {const seen = $derived(moment.leader?.followers.find((follower) => follower.node === name))}
      <g transform="translate(0 {20 + rowHeight * row})" class={[page.hue(name), { stale: health !== "alive" }]} data-node={name}>
        {#if row > 0 && isSmall}<line x2={width} y1="-8" y2="-8" />{/if}
        <circle cx="5" cy={HEIGHT / 2} r="5" />
        <text class="name" x="14" y="19">{name}</text>
        {#if state && unknownEnd > Math.max(begin, state.last + 1)}
          {const [from, to] = $derived([x(state.last + 1), x(unknownEnd) - 3])}
          <g class="unknown">
            <rect x={from} y="1" width={Math.max(0, to - from)} height={HEIGHT - 2} rx="4" />
            {#if state.last >= begin}<text class="middle" x={(from + to) / 2} y="18">{to - from > 2 * CELL ? "unknown" : "?"}</text>{/if}
          </g>
        {/if}
        {#if state && state.last < begin}
          {const exact = $derived(state.last ? `← The log ends at index ${state.last}.` : "The log is empty.")}
          <text class="index" x={LEFT + 6} y="18">{unknownEnd > state.last + 1 ? `Unknown after index ${state.last}.` : exact}</text>
        {:else if state && isSmall}
          {#each indexes.filter((index) => index <= state.last) as index (index)}
            <g class={["entry", { outdated: isOld, committed: !isOld && index <= known!.commit, conflicting: index >= wrong }]}>
              <rect x={x(index)} y="1" width={CELL - 3} height={HEIGHT - 2} rx="4" />
              {#if !isOld && index <= known!.commit}<path d="M{x(index) + 4} {HEIGHT - 3}h{CELL - 11}" />{/if}
              <text class="middle" x={x(index) + CELL / 2 - 1} y="18">{termAt(state, index) ?? "?"}</text>
            </g>
          {/each}
        {:else if state}
          <g class="entry"><rect x={LEFT} width={x(state.last + 1) - LEFT} height={HEIGHT} /></g>
          <g class={["entry", isOld ? "outdated" : "committed"]}><rect x={LEFT} width={x(state.commit + 1) - LEFT} height={HEIGHT} /></g>
        {/if}
        {#if seen && isSmall}
          {#if seen.match >= begin}<path class="match" d="M{x(seen.match) + CELL / 2 - 1} {HEIGHT + 2}l5 8h-10z" />{/if}
          {#if seen.next >= begin}<path class="next" d="M{x(seen.next) + CELL / 2 - 1} {HEIGHT + 2}l5 8h-10z" />{/if}
          {#if width > 420 || !isOld}<text class="index" x={LEFT} y={HEIGHT + 21}>match {seen.match}, next {seen.next}</text>{/if}
        {:else if isSmall && state && state === moment.leader && !isOld}
          <text class="index" x={LEFT} y={HEIGHT + 14}>leader, commit {known?.commit}</text>
        {/if}
        <text class="index end" x={width} y={isSmall ? HEIGHT + 21 : 18}>{remark(node)}</text>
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
  .end { fill: var(--warn); text-anchor: end; }
  .entry rect { fill: var(--inset); stroke: var(--edge); stroke-dasharray: 3 2; }
  .committed rect { fill: var(--ok-soft); stroke: var(--ok); stroke-dasharray: none; }
  .committed path { stroke: var(--ok); stroke-width: 3; }
  .conflicting rect { fill: var(--alarm-soft); stroke: var(--alarm); stroke-width: 2; }
  .conflicting text { text-decoration: line-through; }
  .outdated rect { fill: var(--line); stroke: none; }
  .unknown rect { fill: none; stroke: var(--warn); stroke-dasharray: 1 3; stroke-linecap: round; }
  .unknown text { fill: var(--warn); font-size: 11px; }
  .stale .entry { opacity: 0.55; }
  .match { fill: var(--ink); }
  .next { fill: none; stroke: var(--ink); }
</style>
