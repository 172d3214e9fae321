<script lang="ts">
  import { fields, type Figures, type Reply } from "../api/connection";
  import { bytes, count, page, polled } from "../page.svelte";
  import Chart from "../parts/Chart.svelte";
  import Form from "../parts/Form.svelte";
  import Ring, { type VNode } from "../parts/Ring.svelte";
  import Table from "../parts/Table.svelte";

  const shown = polled<Reply>("ring", () => ({}), 500);
  const found = polled<{ type: string; ttlMs: number; value: Reply; place: Reply }>(
    "cache",
    () => (page.param("key") ? { key: page.param("key") } : undefined),
    1000,
  );

  const ring = $derived(fields(shown.value ?? []));
  const nodes = $derived(((ring.nodes ?? []) as Reply[]).map(fields));
  const vnodes = $derived(
    ((ring.vnodes ?? []) as Reply[])
      .map(fields)
      .map((row) => ({ primary: row.primary, inSync: row["in-sync"], planned: row.planned }) as VNode),
  );
  const place = $derived(fields(found.value?.place ?? []));
  const caches = $derived(page.figures.filter((node) => node.cache));

  const howMany = (field: string) => ((ring[field] ?? []) as Reply[]).length;
  const sum = (field: string) => caches.reduce((all, node) => all + node.cache![field], 0);
  const percent = (hits: number, misses: number) => (hits + misses ? (100 * hits) / (hits + misses) : null);

  /** Tells how much a sum has grown since the call before; a node that starts again counts anew. */
  function growth(field: string): () => number {
    let before: number | undefined;
    return () => {
      const grown = Math.max(0, sum(field) - (before ?? sum(field)));
      before = sum(field);
      return grown;
    };
  }

  const [commands, hits, misses] = ["commands", "hits", "misses"].map(growth);

  function figures({ node, cache }: Figures) {
    const { keys, usedBytes, maxBytes, hits, misses, evicted, clients } = cache!;
    const memory = bytes(usedBytes) + (maxBytes ? ` of ${bytes(maxBytes)}` : "");
    return [node, count(keys), memory, percent(hits, misses)?.toFixed(0), count(evicted), clients];
  }

  function top(kind: "hot" | "big", field: string) {
    return caches
      .flatMap((node) => (node[kind] ?? []).map((each) => ({ node: node.node, own: fields(each) })))
      .sort((a, b) => Number(b.own[field]) - Number(a.own[field]))
      .slice(0, 8)
      .map(({ node, own }) => [
        { text: `${own.key}`, href: page.link({ key: `${own.key}` }) },
        node,
        count(Number(own[field])),
      ]);
  }
</script>

<section>
  <h2>Ring <span class="faint">outside primaries, inside copies; a mark is data that moves</span></h2>
  <p id="ring">
    {shown.error ||
      `${vnodes.length} virtual nodes: ${howMany("moving")} moving, ${howMany("degraded")} with fewer copies,
      ${howMany("unavailable")} unavailable`}
  </p>
  <Ring {vnodes} names={nodes.map((node) => `${node.name}`)} marked={place.vnode as number | undefined} />
  <Table
    name="Ring"
    head={["node", "health", "primary of", "holds", "planned"]}
    rows={nodes.map((node) => ["name", "health", "primary-of", "in-sets-of", "planned"].map((f) => `${node[f]}`))}
  />
</section>
<section>
  <h2>Load</h2>
  <Chart name="Commands a second" value={commands} />
  <Chart name="Hits, percent" value={() => percent(hits(), misses())} />
  <Table name="Caches" head={["node", "keys", "memory", "hits %", "evicted", "clients"]} rows={caches.map(figures)} />
</section>
<section>
  <h2>A key</h2>
  <Form fields={["key"]} button="Look up" values={{ key: page.param("key") }} submit={(v) => page.go(v)} />
  <p id="found">
    {#if found.value}
      <strong>{page.param("key")}</strong>: {found.value.type === "none" ? "absent" : found.value.type}
      {found.value.ttlMs >= 0 ? `for ${count(found.value.ttlMs)} ms` : ""}
      {#if place.primary}
        · slot {place.slot}, virtual node {place.vnode}, primary {place.primary}, held by {place["in-sync"]}
      {/if}
      <code class="value">{[found.value.value].flat(3).join("  ")}</code>
    {/if}
    {found.error}
  </p>
  <Form fields={["key", "value"]} button="Set" submit={(values) => page.act("cache", values)} />
  <h3>Hot keys</h3>
  <Table name="Hot keys" head={["key", "node", "a second"]} rows={top("hot", "ops_per_second")} />
  <h3>Big keys</h3>
  <Table name="Big keys" head={["key", "node", "bytes"]} rows={top("big", "bytes")} />
</section>
