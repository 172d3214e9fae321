<script lang="ts">
  import { fields, type Reply } from "../api/connection";
  import { ago, duration, type Report } from "../api/freshness";
  import { bytes, count, page, polled } from "../page.svelte";
  import Chart from "../parts/Chart.svelte";
  import Form from "../parts/Form.svelte";
  import CacheRing, { minorityWarning } from "../parts/CacheRing.svelte";
  import Status from "../parts/Status.svelte";
  import Table from "../parts/Table.svelte";

  interface Entry {
    type: string;
    ttlMs: number;
    value: Reply;
    place: Reply;
    length?: number;
    maxShown?: number;
  }

  /** The node that sees the most nodes alive is on the larger side of a network partition. */
  function source(): string | undefined {
    const alive = (report?: Report) => report?.ringNodesAlive ?? 0;
    const best = fresh.reduce<Report | undefined>((a, b) => (alive(b) > alive(a) ? b : a), undefined);
    return alive(best) > alive(fresh.find((each) => each.node === page.hello?.node)) ? best?.node : undefined;
  }

  const shown = polled<Reply>("ring", () => ({}), 500, source);
  const found = polled<Entry>("cache", () => (page.param("key") ? { key: page.param("key") } : undefined), 1000, source);

  const place = $derived(fields(found.value?.place ?? []));
  const caches = $derived(page.statistics.filter((node) => node.cache));
  const fresh = $derived(caches.filter((node) => node.isFresh));

  const minority = $derived(minorityWarning(shown));

  const percent = (hits: number, misses: number) => (hits + misses ? (100 * hits) / (hits + misses) : null);
  const rate = (counter: string) => page.rates.perSecond(counter);

  function nodeRow({ node, cache, isFresh, ageMs }: Report) {
    const { keys, usedBytes, maxBytes, hits, misses, evicted, clients } = cache!;
    const memory = bytes(usedBytes) + (maxBytes ? ` of ${bytes(maxBytes)}` : "");
    const age = isFresh ? "" : ago(ageMs);
    return [node, count(keys), memory, percent(hits, misses)?.toFixed(0), count(evicted), clients, age];
  }

  function top(kind: "hot" | "big", field: string) {
    if (!fresh.some((node) => node[kind])) return undefined;
    return fresh
      .flatMap((node) => (node[kind] ?? []).map((each) => ({ node: node.node, own: fields(each) })))
      .sort((a, b) => Number(b.own[field]) - Number(a.own[field]))
      .slice(0, 8)
      .map(({ node, own }) => [
        { text: `${own.key}`, href: page.link({ key: `${own.key}` }) },
        node,
        count(Number(own[field])),
      ]);
  }

  /** Formats one element per line: a field and its value, a member and its score, or an entry ID and its fields. */
  function content({ type, value }: Entry): string {
    if (!Array.isArray(value)) return `${value}`;
    const words = (reply: Reply) => [reply].flat(3).join(" ");
    const isPaired = type === "hash" || type === "zset";
    const lines = isPaired ? value.flatMap((each, i) => (i % 2 ? [] : `${each}: ${value[i + 1]}`)) : value.map(words);
    return lines.join("\n");
  }

  function size({ type, length, maxShown = Infinity }: Entry): string {
    if (length === undefined) return "";
    const shownPart = length > maxShown ? ` (${count(maxShown)} are shown)` : "";
    return `of ${count(length)} ${type === "string" ? "bytes" : "elements"}${shownPart}`;
  }
</script>

<CacheRing {shown} marked={place.vnode as number | undefined} />
<section>
  <h2>Load</h2>
  {#if page.missing.length && fresh.length}
    <p class="warning">The charts and the hot and big keys exclude nodes without current data: {page.missing.join(", ")}.</p>
  {/if}
  <Chart name="Commands per second" value={() => rate("commands")} />
  <Chart name="Hit ratio (%)" value={() => percent(rate("hits") ?? 0, rate("misses") ?? 0)} />
  <Table
    name="Caches"
    head={["node", "keys", "memory", "hit ratio (%)", "evicted", "clients", "as of"]}
    rows={caches.length ? caches.map(nodeRow) : undefined}
  />
</section>
<section>
  <h2>Key lookup</h2>
  <Form fields={["key"]} button="Look up" values={{ key: page.param("key") }} submit={(v) => page.go(v)} />
  {#if page.param("key")}<Status of={found} warning={found.node === shown.node ? minority : ""} />{/if}
  <p id="found">
    {#if found.value}
      <strong>{page.param("key")}</strong>: {found.value.type === "none" ? "not found" : found.value.type}
      {size(found.value)}
      {found.value.ttlMs >= 0 ? `· expires in ${duration(found.value.ttlMs)}` : ""}
      {#if place.primary}
        · slot {place.slot}, virtual node {place.vnode}, primary {place.primary}, in-sync replicas {place["in-sync"]}
      {/if}
      <code class="value">{content(found.value)}</code>
    {/if}
  </p>
  <Form fields={["key", "value"]} button="Set" submit={(values) => page.act("cache", values)} />
  <h3>Hot keys</h3>
  <Table name="Hot keys" head={["key", "node", "requests/s"]} rows={top("hot", "ops_per_second")} />
  <h3>Big keys</h3>
  <Table name="Big keys" head={["key", "node", "bytes"]} rows={top("big", "bytes")} />
</section>
