<!-- The cache: its ring, its load, and the keys that cause the load. -->
<script lang="ts">
  import { fields } from "../api/connection";
  import type { Reply } from "../api/feed";
  import { ago, type Report } from "../api/freshness";
  import { dataLink } from "../data/links";
  import { cacheSource } from "../data/sources";
  import { bytes, count, page, polled } from "../page.svelte";
  import CacheRing from "../parts/CacheRing.svelte";
  import Chart from "../parts/Chart.svelte";
  import Help from "../parts/Help.svelte";
  import Legend from "../parts/Legend.svelte";
  import Table, { lastKnown, type Cell } from "../parts/Table.svelte";
  import { list } from "../trace/words";

  const TOP_KEYS = 8;

  const shown = polled<Reply>("ring", () => ({}), 500, cacheSource);
  const caches = $derived(page.statistics.filter((node) => node.cache));
  const fresh = $derived(caches.filter((node) => node.isFresh));
  const trouble = $derived(fresh.find((node) => node.cacheTrouble));

  const percent = (hits: number, misses: number) => (hits + misses ? (100 * hits) / (hits + misses) : null);

  function nodeRow({ node, cache, isFresh, ageMs }: Report): Cell[] {
    const { keys, usedBytes, maxBytes, hits, misses, evicted, clients } = cache!;
    const memory = bytes(usedBytes) + (maxBytes ? ` of ${bytes(maxBytes)}` : "");
    const ratio = percent(hits, misses);
    const age: Cell = isFresh ? "" : { text: ago(ageMs), tone: "warn" };
    const values = [count(keys), memory, ratio === null ? "no reads" : `${ratio.toFixed(0)}%`, count(evicted), clients];
    return [{ text: node, isNode: true }, ...values.map((value) => lastKnown(value, !isFresh)), age];
  }

  function top(kind: "hot" | "big", field: string, format: (amount: number) => string): Cell[][] | undefined {
    if (!fresh.some((node) => node[kind])) return undefined;
    const reports = fresh.flatMap((node) => (node[kind] ?? []).map((each) => ({ node: node.node, own: fields(each) })));
    const sorted = reports.sort((a, b) => Number(b.own[field]) - Number(a.own[field]));
    // Each replica of a key reports it.
    return [...Map.groupBy(sorted, ({ own }) => `${own.database} ${own.key}`).values()].slice(0, TOP_KEYS).map((replicas) => {
      const { own } = replicas[0];
      const href = dataLink({ store: "cache", open: `${own.key}`, db: own.database ? `${own.database}` : "" });
      return [{ text: `${own.key}`, href }, list(replicas.map(({ node }) => node)), format(Number(own[field]))];
    });
  }
</script>

{#if !page.isLive}<p class="callout warn wide">This view shows the present, not the selected moment.</p>{/if}
<CacheRing {shown} marked={page.param("vnode") ? Number(page.param("vnode")) : undefined} />
<section class="wide">
  <div class="heading">
    <h2>{page.isReplaying ? "Current load" : "Load"}</h2>
    <a href={dataLink({ store: "cache" })}>Browse entries</a>
    <Help topic="cache" />
  </div>
  {#if page.missing.length && fresh.length}
    <p class="callout warn">The charts and the hot and big keys exclude nodes without current data: {page.missing.join(", ")}.</p>
  {/if}
  {#if trouble}<p class="callout warn">The hot and big keys of {trouble.node} are unavailable: {trouble.cacheTrouble}</p>{/if}
  <div class="charts">
    <div><Chart name="Commands per second" field="throughput" /></div>
    <div><Chart name="Hit ratio" field="hitPercent" /></div>
  </div>
  <Legend items={[{ text: "a node did not report", color: "var(--warn)", shape: "dotted" }]} />
  <Table
    name="Caches"
    head={["node", "keys", "memory", "hit ratio since start", "evicted", "clients", "as of"]}
    rows={caches.length ? caches.map(nodeRow) : undefined}
  />
</section>
<section>
  <h2>Hot keys <span class="faint">the most requested</span></h2>
  <Table name="Hot keys" head={["key", "node", "requests per second"]} rows={top("hot", "ops_per_second", count)} empty="No key is requested often." />
</section>
<section>
  <h2>Big keys <span class="faint">the largest in memory</span></h2>
  <Table name="Big keys" head={["key", "nodes", "size"]} rows={top("big", "bytes", bytes)} empty="No large key has been found." />
</section>

<style>
  .charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr)); gap: 0 32px; }
  .heading a { padding: 3px 0; font-size: 13px; }
</style>
