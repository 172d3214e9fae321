<!-- Draws the tail of each node's log. Each term has a color, and uncommitted entries are pale. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import type { State } from "../trace/lines";
  import { divergence, type Moment } from "../trace/timeline";

  const { moment }: { moment: Moment } = $props();

  const [CELLS, WIDTH, HEIGHT] = [48, 20, 26];
  const end = $derived(Math.max(CELLS, ...moment.nodes.map((node) => node.state?.last ?? 0)) + 1);
  const begin = $derived(end - CELLS);
  const x = (index: number) => 44 + WIDTH * Math.max(0, index - begin);

  function runs(state: State) {
    return state.terms
      .flatMap(({ index, term }, i) => {
        const after = state.terms[i + 1]?.index ?? state.last + 1;
        const open = Math.min(after, Math.max(index, state.commit + 1));
        return [
          { term, from: index, to: open, isOpen: false },
          { term, from: open, to: after, isOpen: true },
        ];
      })
      .filter((run) => run.to > Math.max(run.from, begin));
  }
</script>

<svg class="strips" viewBox="0 -16 1010 {16 + HEIGHT * moment.nodes.length}" role="img" aria-label="The logs">
  <text x={x(begin)} y="-4">{begin}</text>
  <text x={x(end)} y="-4" text-anchor="end">{end - 1}</text>
  {#each moment.nodes as { name, state, ageMs }, row}
    {@const wrong = divergence(state, moment.leader)}
    <g transform="translate(0 {HEIGHT * row})" class={ageMs === undefined ? "current" : "stale"}>
      <text y="16">{name}</text>
      {#each state ? runs(state) : [] as run}
        <g class="hue{run.term % 6}" class:open={run.isOpen}>
          <rect x={x(run.from)} width={x(run.to) - x(run.from)} height="22" />
          <text x={x(run.from) + 4} y="16">{run.term}</text>
        </g>
      {/each}
      <line class="cells" x1={x(begin) - 1} x2={x(end)} y1="11" y2="11" />
      {#if state && wrong}
        <rect class="diverged" x={x(wrong)} width={Math.max(4, x(state.last + 1) - x(wrong))} height="22" />
      {/if}
      {#if !state}
        <text x="52" y="16">unknown</text>
      {:else if ageMs !== undefined}
        <text x="1000" y="16" text-anchor="end">as of {ago(ageMs)}</text>
      {:else if state.last < begin}
        <text x="52" y="16">{end - 1 - state.last} entries behind</text>
      {/if}
    </g>
  {/each}
</svg>
