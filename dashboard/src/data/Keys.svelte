<!-- The keys of the key-value store. -->
<script lang="ts">
  import { Action, bytes, count, page } from "../page.svelte";
  import Message from "../parts/Message.svelte";
  import { preview, remaining } from "./format";
  import KeyDetail, { type LockPlace, type Version } from "./KeyDetail.svelte";
  import KeyField from "./KeyField.svelte";
  import { dataLink, openLink } from "./links";
  import { Paged, type Listing } from "./paged.svelte";
  import Prompt from "./Prompt.svelte";
  import Rows, { type Column } from "./Rows.svelte";
  import Search from "./Search.svelte";
  import Source from "./Source.svelte";
  import TtlField from "./TtlField.svelte";
  import ValueField from "./ValueField.svelte";

  type Key = Version & { key: string; keyTooLong?: boolean; lock?: LockPlace };

  const open = $derived(page.param("open"));
  const isSearch = $derived(Boolean(page.param("starts") || page.param("contains")));
  const result = new Action();
  const list = new Paged<Listing<Key>>("data/keys", {
    query: () => ({ prefix: page.param("starts"), contains: page.param("contains"), cursor: page.param("cursor") }),
    source: () => page.sourceFor("kv"),
    everyMs: () => (page.param("contains") ? 0 : 1_000),
  });

  /** Searches for a new key, unless the list has all keys. */
  function showCreated({ key }: Record<string, string>) {
    const isComplete = !isSearch && !page.param("cursor") && !list.value?.next;
    page.visit(isComplete ? openLink(key) : dataLink({ store: "kv", starts: key, open: key }));
    list.reload();
  }

  function valueText({ value, lock }: Key): string {
    if (!lock) return preview(value!);
    const place = lock.position ? `(waiting, ${lock.position} of ${lock.waiting})` : "(holds the lock)";
    return value!.size ? `${place} ${preview(value!)}` : place;
  }

  const columns: Column<Key>[] = [
    { name: "key", kind: "data", text: (k) => k.key + (k.keyTooLong ? "…" : ""), href: (k) => (k.keyTooLong ? undefined : openLink(k.key)) },
    { name: "value", kind: "data", text: valueText },
    { name: "size", kind: "number", width: 5.5, minor: 1, text: (k) => bytes(k.value!.size) },
    { name: "revision", kind: "number", width: 7, minor: 2, text: (k) => k.revision },
    { name: "expires in", kind: "number", width: 7.5, minor: 1, text: (k) => (k.lease ? remaining(k.expiry?.ttlMs, 0) : "") },
  ];
</script>

<section class="list">
  <div class="heading">
    <h2>Keys <span class="faint">{list.value?.total === undefined ? "" : `${count(list.value.total)} in the store`}</span></h2>
    <Prompt
      label="New key"
      title="New key"
      button="Create"
      kind="primary"
      {result}
      submit={(values) => page.write("data/key", values, page.sourceFor("kv"))}
      done={showCreated}
    >
      <KeyField initial={page.param("starts")} />
      <ValueField />
      <TtlField />
      <p class="faint">A key with a TTL gets a lease of its own.</p>
    </Prompt>
  </div>
  <Message of={result} />
  <Search store="kv" fields={[{ param: "starts", label: "Key starts with" }, { param: "contains", label: "Key contains" }]} />
  <Source of={list} />
  <Rows
    name="Keys"
    of={list}
    {columns}
    isSelected={({ key }) => key === open}
    empty={isSearch ? "No key matches this search." : "The store has no keys yet. Create one with “New key”."}
  />
</section>
{#if open}
  {#key open}<KeyDetail key={open} changed={() => list.reload()} />{/key}
{/if}
