<script lang="ts">
  import { untrack } from "svelte";
  import { page } from "../page.svelte";
  import Group from "../parts/Group.svelte";
  import NodeTable from "../parts/NodeTable.svelte";
  import { startReplay } from "../parts/Player.svelte";
  import RaftReplay from "../parts/RaftReplay.svelte";
  import SaveButton from "../parts/SaveButton.svelte";
  import Table from "../parts/Table.svelte";
  import Travel from "../parts/Travel.svelte";
  import { clock, describe, isSimulated } from "../trace/lines";
  import { leadership } from "../api/present";
  import { progress } from "../trace/progress";
  import { evidenceFor, failoverReplay, failoverSpan, MAX_LISTED_FAILOVERS } from "../trace/failover";
  import { flight, isNumbered, WAITING, wholeReplay, type Picture } from "../trace/replay";
  import { sceneReplay, SCENES } from "../trace/scenes";
  import { groupName } from "../trace/words";

  const scene = $derived(page.param("scene"));
  const wanted = $derived(page.param("replay") || (isNumbered(page.timeline()) ? "all" : ""));
  const failovers = $derived(page.timeline().failovers());
  const victory = $derived(failovers.find(({ t }) => `${t}` === wanted));

  /** Changes when lines arrive that may affect the failover, which is cheaper to find out than its span. */
  const evidence = $derived(victory && evidenceFor(page.timeline(), victory));

  /** Changes when lines arrive that belong to the replay. The lines of a silent node can be seconds late. */
  const extent = $derived.by(() => {
    const span = victory && evidence && failoverSpan(untrack(() => page.timeline()), victory);
    if (span) return `${span.to - span.from} ${span.healths.map(({ t, health }) => t + health)}`;
    return wanted === "all" && page.hello?.file ? `${page.group} ${page.timeline().lines.length}` : undefined;
  });
  const recorded = $derived.by(() => {
    if (extent === undefined) return undefined;
    const timeline = untrack(() => page.timeline());
    return victory ? failoverReplay(timeline, victory) : wholeReplay(timeline);
  });
  const replay = $derived(scene ? sceneReplay(scene) : recorded);
  const isMissing = $derived(!replay && (scene !== "" || (/^\d/.test(wanted) && page.timeline().lines.length > 0)));
  const canPlayAll = $derived(page.hello?.file && isSimulated(page.timeline().lines[0]?.t ?? Infinity));

  const isLive = $derived(page.isLive && !page.hello?.file);
  const picture: Picture = $derived.by(() => {
    const [moment, index, { lines }] = [page.moment(), page.index, page.timeline()];
    const line = lines[index];
    const flights = moment.inFlight.map((message) => flight(message, WAITING, "flying"));
    if (!page.isLive && line?.kind === "receive") flights.push(flight(line, 0.85, "flying"));
    return { index, t: line?.t, moment, flights, progress: progress(lines, moment, index, line?.t, index) };
  });

  /** The lines at which the left arrow would stop, the latest first. */
  const story = $derived.by(() => {
    const timeline = page.timeline();
    const all = page.param("all") !== "";
    const rows = [];
    for (let i: number | undefined = page.index + 1; rows.length < 12; ) {
      i = timeline.next(i, -1, (each) => all || each.notable);
      if (i === undefined) break;
      const { t, nth } = timeline.place(i);
      const href = page.link({ t: `${t}`, n: nth ? `${nth}` : "" });
      rows.push([{ text: clock(t), href }, describe(timeline.lines[i])]);
    }
    return rows;
  });
</script>

{#if replay}
  {#key scene + wanted}<RaftReplay {replay} />{/key}
{/if}
<section class="wide row replays" aria-label="Replays">
  <div class="row" role="group" aria-labelledby="scenes">
    <strong id="scenes">Guided scenes</strong>
    {#each SCENES as { id, title } (id)}
      <button class="small" onclick={() => startReplay("raft", { scene: id })} aria-current={id === scene}>{title}</button>
    {/each}
  </div>
  <div class="row recorded" role="group" aria-labelledby="recorded">
    <strong id="recorded">Replay</strong>
    {#if canPlayAll}<button class="small" onclick={() => startReplay("raft", { replay: "all" })}>The whole trace</button>{/if}
    {#each isNumbered(page.timeline()) ? [] : failovers.slice(-MAX_LISTED_FAILOVERS).reverse() as { t, node, term }, i (i)}
      <button class="small" onclick={() => startReplay("raft", { replay: `${t}` })} aria-current={`${t}` === wanted}>
        {node} wins term {term}
      </button>
    {:else}
      {#if !canPlayAll}<span class="faint">No failover has been recorded.</span>{/if}
    {/each}
  </div>
  {#if !replay}<SaveButton />{/if}
  {#if isMissing}<p class="wide callout warn">The trace does not contain the replay that this link names. Choose another one.</p>{/if}
</section>
{#if !replay}
  <Travel />
  <Group {picture} {isLive}>
    {#if page.groups.length > 1}
      <nav class="tabs" aria-label="Raft groups">
        {#each page.groups as group (group)}
          <a href={page.link({ group, n: "" })} aria-current={group === page.group ? "true" : undefined}>{groupName(group)}</a>
        {/each}
      </nav>
    {/if}
    {#if isLive}<p class="leadership">{leadership(picture.moment)}</p>{/if}
  </Group>
  <NodeTable moment={picture.moment} {isLive} />
  <section class="wide">
    <div class="heading">
      <h2>History</h2>
      <label>
        <input
          type="checkbox"
          checked={page.param("all") !== ""}
          onchange={(event) => page.go({ all: event.currentTarget.checked ? "1" : "" })}
        />
        Include heartbeats, appends and timers
      </label>
    </div>
    <Table name="History" head={["time", "event"]} rows={picture.moment.nodes.length ? story : undefined} />
  </section>
{/if}

<style>
  .replays { column-gap: 24px; }
  .recorded { flex-grow: 1; }
  button[aria-current="true"] { border-color: var(--link); background: var(--link-soft); }
  .leadership { flex-basis: 100%; margin: 0; }
  h2 { white-space: nowrap; }
</style>
