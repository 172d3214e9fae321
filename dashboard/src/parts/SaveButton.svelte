<!-- Saves a trace with its viewer as one HTML file. -->
<script lang="ts">
  import { bytes, count, page, type Outcome } from "../page.svelte";
  import type { Line } from "../trace/lines";
  import { failoverLines, MAX_LISTED_FAILOVERS } from "../trace/failover";
  import type { Replay } from "../trace/replay";
  import { save } from "../api/saved";

  /** Saves the replay if there is one, and otherwise the trace of all groups. */
  const { replay }: { replay?: Replay } = $props();

  /** The maximum number of lines saved of each group, which is about 4 MB. */
  const MAX_LINES = 20_000;

  /** The URL parameters that the file opens with. The others can contain keys and searches of the Data view. */
  const SAVED_PARAMETERS = ["group", "t", "n", "all", "replay"];

  let outcome = $state.raw<Outcome>();

  /** Returns each group's lines around the displayed moment and its listed failovers, and whether any lines were left out. */
  function recorded(): [Line[], boolean] {
    const t = page.timeline().lines[page.index]?.t ?? Infinity;
    const timelines = page.groups.map((group) => page.timeline(group));
    const lines = timelines.flatMap((timeline) => {
      const from = Math.max(0, Math.min(timeline.lines.length - MAX_LINES, timeline.firstFrom(t) - MAX_LINES / 2));
      const failovers = timeline.failovers().slice(-MAX_LISTED_FAILOVERS);
      return [...timeline.excerpt(from, from + MAX_LINES - 1), ...failovers.flatMap((victory) => failoverLines(timeline, victory))];
    });
    // All groups share the health lines.
    const distinct = [...new Set(lines)].sort((a, b) => a.t - b.t);
    return [distinct, timelines.some((timeline) => timeline.lines.length > MAX_LINES)];
  }

  async function onclick() {
    const victory = page.timeline().failovers().find(({ t }) => `${t}` === page.param("replay"));
    const [lines, isPartial] = replay ? [victory ? failoverLines(page.timeline(), victory) : replay.timeline.lines, false] : recorded();
    const query = SAVED_PARAMETERS.filter((name) => page.param(name)).map((name) => `${name}=${encodeURIComponent(page.param(name))}`);
    const hash = `#/raft?${page.param("scene") ? "replay=all" : query.join("&")}`;
    try {
      const { name, size } = await save(lines, hash);
      const extent = isPartial ? ` It has the ${count(MAX_LINES)} lines of each group around this moment, and the latest failovers.` : "";
      outcome = { text: `Saved as ${name} (${bytes(size)}), which opens in a browser without a server.${extent}`, isError: false };
    } catch (error) {
      outcome = { text: (error as Error).message, isError: true };
    }
  }
</script>

<button class="small" {onclick} disabled={!replay && page.groups.length === 0} title="Save with the viewer as one HTML file">Save</button>
<div role="status" class={{ "visually-hidden": !outcome }}>
  {#if outcome}<p class={["callout", outcome.isError ? "alarm" : "ok"]}>{outcome.text}</p>{/if}
</div>

<style>
  div { flex-basis: 100%; order: 1; }
</style>
