<script lang="ts">
  import { ago } from "../api/freshness";
  import { page } from "../page.svelte";
  import Scene from "../parts/Scene.svelte";
  import Strips from "../parts/Strips.svelte";
  import Table from "../parts/Table.svelte";
  import Travel from "../parts/Travel.svelte";
  import { clock, describe } from "../trace/lines";
  import { leadership } from "../trace/present";
  import { divergence, type NodeMoment } from "../trace/timeline";

  const moment = $derived(page.moment());
  const line = $derived(page.isLive ? undefined : page.timeline().lines[page.index]);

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

  function row({ name, health, state, ageMs }: NodeMoment) {
    const seen = moment.leader?.followers.find((follower) => follower.node === name);
    const own = [state?.term, state?.vote, state?.last, state?.commit, state?.applied];
    const role = health === "alive" ? state?.role : health;
    const age = ageMs === undefined ? "" : ago(ageMs);
    return [name, role, ...own, seen?.match, seen?.next, seen?.state, divergence(state, moment.leader), age];
  }
</script>

<Travel />
<section>
  <h2>
    Group
    {#each page.groups as group}
      <a href={page.link({ group, n: "" })} aria-current={group === page.group ? "true" : undefined}>{group}</a>
    {/each}
  </h2>
  {#if page.isLive && !page.hello?.file}<p>{leadership(moment)}</p>{/if}
  <Scene {moment} {line} name="The nodes, and the messages in flight" />
</section>
<section>
  <h2>History</h2>
  <label>
    <input
      type="checkbox"
      checked={page.param("all") !== ""}
      onchange={(event) => page.go({ all: event.currentTarget.checked ? "1" : "" })}
    />
    Include heartbeats and appends
  </label>
  <Table name="History" head={["time", "event"]} rows={moment.nodes.length ? story : undefined} />
</section>
<section class="wide">
  <h2>Logs <span class="faint">Each term has a color. Pale entries are uncommitted, outlined entries will be overwritten, and gray logs are stale.</span></h2>
  <Strips {moment} />
  <Table
    name="Nodes"
    head={["node", "role", "term", "vote", "last", "commit", "applied", "match", "next", "mode", "diverges at", "as of"]}
    rows={moment.nodes.length ? moment.nodes.map(row) : undefined}
  />
</section>
