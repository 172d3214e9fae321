<script lang="ts">
  import { ago } from "../api/freshness";
  import { count, page, polled } from "../page.svelte";
  import Form from "../parts/Form.svelte";
  import Members from "../parts/Members.svelte";
  import Scene from "../parts/Scene.svelte";
  import Status from "../parts/Status.svelte";
  import Table from "../parts/Table.svelte";
  import Travel from "../parts/Travel.svelte";
  import { leadership } from "../trace/present";
  import type { Moment, NodeMoment } from "../trace/timeline";

  const TITLES: Record<string, string> = {
    kv: "Key-value store",
    events: "Event store",
    ring: "Cache ring table",
    subjects: "Encryption keys of data subjects",
  };
  const FAULTS = ["kill", "pause", "resume", "restart", "cut", "oneway", "slow", "lossy", "heal"];

  const groups = $derived(Object.keys(TITLES).filter((group) => page.groups.includes(group)));
  const keys = polled<{ keys: Record<string, string>[]; count: number }>(
    "keys",
    () => (page.groups.includes("kv") ? { prefix: page.param("prefix") } : undefined),
    1000,
    () => page.sourceFor("kv"),
  );
  const keyCount = $derived.by(() => {
    if (!keys.value) return "";
    const [all, shown] = [keys.value.count, keys.value.keys.length];
    return `${count(all)} with this prefix${shown < all ? `; the first ${shown} are shown` : ""}`;
  });

  function row({ name, health, links, state, ageMs }: NodeMoment, moment: Moment) {
    const faults = [...links].map(([peer, fault]) => `${fault} to ${peer}`).join(", ");
    const isAlive = health === "alive";
    const lag = isAlive && state && moment.leader ? Math.max(0, moment.leader.commit - state.applied) : undefined;
    const age = ageMs === undefined ? "" : ago(ageMs);
    return [name, isAlive ? state?.role : health, state?.term, count(state?.commit), count(lag), faults, age];
  }
</script>

<Travel />
{#each groups as group}
  {@const moment = page.moment(group)}
  <section>
    <h2><a href={page.link({ group, n: "" }, "raft")}>{TITLES[group]}</a></h2>
    <p class="leadership">{leadership(moment)} <span class="faint">Each term has its own color.</span></p>
    <Scene {moment} name="The nodes of {group}" />
    <Table
      name={group}
      head={["node", "role", "term", "committed", "lag", "link faults", "as of"]}
      rows={moment.nodes.map((node) => row(node, moment))}
    />
  </section>
{/each}
{#if page.hello?.members}<Members />{/if}
{#if page.hello?.chaos}
  <section class="wide">
    <h2>Faults <span class="faint">The same faults as <code>trimaran fault</code>. Each one heals after 30 s.</span></h2>
    {#each Object.keys(page.hello.nodes) as node}
      <p role="group" aria-label="Faults of {node}">
        <strong>{node}</strong>
        {#each FAULTS as fault}
          <button aria-label="{fault} {node}" onclick={() => page.fault(fault, node)}>{fault}</button>
        {/each}
      </p>
    {/each}
  </section>
{/if}
{#if page.groups.includes("kv")}
  <section class="wide">
    <h2>Keys <span class="faint">{keyCount}</span></h2>
    {#if !page.isLive}<p class="warning">This table shows the current keys, not the keys at the selected moment.</p>{/if}
    <Status of={keys} />
    <Form fields={["prefix"]} button="Find" values={{ prefix: page.param("prefix") }} submit={(v) => page.go(v)} />
    <Form fields={["key", "value"]} button="Put" submit={(values) => page.act("keys", values)} />
    <Table
      name="Keys"
      head={["key", "value", "revision"]}
      rows={keys.value?.keys.map((each) => [each.key, each.value, each.revision])}
    />
  </section>
{/if}
