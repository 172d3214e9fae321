<!-- The keys of the cache. The list does not poll, because its reads would distort the cache's statistics. -->
<script lang="ts">
  import { Action, bytes, count, page } from "../page.svelte";
  import Message from "../parts/Message.svelte";
  import ElementFields from "./ElementFields.svelte";
  import EntryDetail, { lengthOf, TYPES, type Entry } from "./EntryDetail.svelte";
  import { preview, remaining } from "./format";
  import KeyField from "./KeyField.svelte";
  import { dataLink, openLink } from "./links";
  import { Paged, type Listing } from "./paged.svelte";
  import Prompt from "./Prompt.svelte";
  import Rows, { type Column } from "./Rows.svelte";
  import Search from "./Search.svelte";
  import Source from "./Source.svelte";
  import { cacheSource } from "./sources";
  import TtlField from "./TtlField.svelte";

  const open = $derived(page.param("open"));
  const db = $derived(page.param("db"));
  const isSearch = $derived(Boolean(page.param("pattern") || page.param("type")));
  const result = new Action();
  const list = new Paged<Listing<Entry>>("data/entries", {
    query: () => ({ db, pattern: page.param("pattern"), type: page.param("type"), cursor: page.param("cursor") }),
    source: cacheSource,
    everyMs: () => 0,
  });
  let type = $state("string");

  /** Searches for a new key, unless the list has all keys. */
  function showCreated({ key }: Record<string, string>) {
    const isComplete = !isSearch && !page.param("cursor") && !list.value?.next;
    const pattern = key.replaceAll(/\\x[0-9a-f]{2}|[*[\\]/gi, "?");
    page.visit(isComplete ? openLink(key) : dataLink({ store: "cache", db, pattern, open: key }));
    list.reload();
  }

  const columns: Column<Entry>[] = [
    { name: "key", kind: "data", text: (e) => e.key + (e.keyTooLong ? "…" : ""), href: (e) => (e.keyTooLong ? undefined : openLink(e.key)) },
    { name: "type", kind: "badge", width: 6, text: (e) => e.type },
    { name: "value", kind: "data", minor: 1, text: (e) => (e.value ? preview(e.value) : lengthOf(e)) },
    { name: "memory", kind: "number", width: 6, minor: 2, text: (e) => (e.memoryBytes === undefined ? "unknown" : bytes(e.memoryBytes)) },
    { name: "expires in", kind: "number", width: 7.5, text: (e) => remaining(e.ttlMs, list.ageMs) },
  ];
</script>

<section class="list">
  <div class="heading">
    <h2>Cache entries <span class="faint">{list.value?.total === undefined ? "" : `${count(list.value.total)} in database ${db || 0}`}</span></h2>
    <Prompt
      label="New entry"
      title="New cache entry"
      button="Create"
      kind="primary"
      {result}
      submit={(values) => page.write("data/entry", { ...values, db, create: "1" }, cacheSource())}
      done={showCreated}
    >
      <KeyField />
      <label>
        Type
        <select name="type" bind:value={type}>
          {#each Object.keys(TYPES) as name (name)}<option>{name}</option>{/each}
        </select>
      </label>
      <ElementFields {type} />
      <TtlField />
    </Prompt>
  </div>
  <Message of={result} />
  <Search
    store="cache"
    fields={[
      { param: "pattern", label: "Key pattern", example: "user:*" },
      { param: "type", label: "Type", options: Object.keys(TYPES) },
      { param: "db", label: "Database", example: "0", isNumber: true },
    ]}
  />
  <Source of={list} />
  <Rows
    name="Cache entries"
    of={list}
    {columns}
    isSelected={({ key }) => key === open}
    empty={isSearch ? "No key matches. A pattern must match the whole key, and * stands for any text." : "This database is empty. Create a key with “New entry”."}
  />
</section>
{#if open}
  {#key open}<EntryDetail key={open} {db} changed={() => list.reload()} />{/key}
{/if}
