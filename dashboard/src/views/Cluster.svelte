<script lang="ts">
  import { age } from "../api/freshness";
  import { count, page } from "../page.svelte";
  import Help from "../parts/Help.svelte";
  import Load from "../parts/Load.svelte";
  import Members from "../parts/Members.svelte";
  import Table, { lastKnown, type Cell, type Tone } from "../parts/Table.svelte";
  import Topology from "../parts/Topology.svelte";
  import Travel from "../parts/Travel.svelte";
  import Verdict from "../parts/Verdict.svelte";
  import { leadership } from "../api/present";
  import type { Moment, NodeMoment } from "../trace/timeline";
  import { GROUP_NAMES } from "../trace/words";

  const TONES: Record<string, Tone> = { leader: "ok", follower: "neutral", dead: "alarm" };

  const groups = $derived(Object.keys(GROUP_NAMES).filter((group) => page.groups.includes(group)));

  function row({ name, health, links, state, ageMs }: NodeMoment, moment: Moment): Cell[] {
    const faults = [...links].map(([peer, fault]) => `${fault} to ${peer}`).join(", ");
    const isAlive = health === "alive";
    const lag = ageMs === undefined && state && moment.leader ? Math.max(0, moment.leader.commit - state.applied) : undefined;
    const own = [state?.term, count(state?.commit)].map((value) => lastKnown(value, state !== undefined && ageMs !== undefined));
    const role = isAlive ? state?.role : health;
    const badge = role && { text: role, tone: TONES[role] ?? "warn" };
    return [{ text: name, isNode: true }, badge, ...own, count(lag), faults, age(ageMs, page.isLive)];
  }
</script>

<Verdict />
<Topology />
<Load />
{#if groups.length}
  <section class="wide">
    <div class="heading">
      <h2>Raft groups</h2>
      <Help topic="raft" />
    </div>
    {#if !page.isLive}
      <p class="callout warn">These tables show the selected moment. The cards above show the present.</p>
    {/if}
    <div class="groups">
      {#each groups as group (group)}
        {const moment = $derived(page.moment(group))}
        <div>
          <h3><a href={page.link({ group, n: "" }, "raft")}>{GROUP_NAMES[group]}</a></h3>
          <p class="leadership faint">{leadership(moment)}</p>
          <Table
            name={GROUP_NAMES[group]}
            head={["node", "role", "term", "committed", "lag", "link faults", "as of"]}
            rows={moment.nodes.map((node) => row(node, moment))}
          />
        </div>
      {/each}
    </div>
  </section>
  <Travel />
{/if}
{#if page.hello?.members}<Members />{/if}

<style>
  .groups { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 500px), 1fr)); gap: 16px 40px; }
  h3, .leadership { margin: 0; }
</style>
