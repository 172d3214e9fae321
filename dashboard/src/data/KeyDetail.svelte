<!-- One key of the key-value store, with its earlier revisions. -->
<script lang="ts" module>
  import type { Value } from "./format";

  /** One revision of a key. A revision without a value deleted the key. */
  export interface Version {
    revision: string;
    value?: Value;
    created?: string;
    version?: number;
    lease?: string;
    expiry?: { ttlMs?: number; grantedMs?: number };
  }

  /** The place of a key in the queue of a lock or an election. Position 0 is the holder. */
  export interface LockPlace {
    position: number;
    waiting: number;
    holder: string;
  }
</script>

<script lang="ts">
  import { Action, bytes, page } from "../page.svelte";
  import Message from "../parts/Message.svelte";
  import Detail, { type Fact } from "./Detail.svelte";
  import { preview, remaining, timeSpan } from "./format";
  import { openLink } from "./links";
  import { Paged, type Listing } from "./paged.svelte";
  import Prompt from "./Prompt.svelte";
  import Rows, { type Column } from "./Rows.svelte";
  import Source from "./Source.svelte";
  import ValueField from "./ValueField.svelte";
  import ValueView from "./ValueView.svelte";

  const { key, changed }: { key: string; changed: () => void } = $props();

  const found = new Paged<Listing<Version> & { shown?: Version; isLatest?: boolean; lock?: LockPlace; compacted: string }>("data/key", {
    query: () => ({ key, revision: page.param("rev"), cursor: page.param("part") }),
    source: () => page.sourceFor("kv"),
    everyMs: () => 1_000,
  });
  const result = new Action();
  const shown = $derived(found.value?.shown);
  const isCurrent = $derived(found.value?.isLatest && shown?.value !== undefined);
  /** The revision that the open form edits or deletes. The node rejects the request if the key has changed since. */
  let edited = $state.raw<Version>();

  const facts = $derived.by((): Fact[] => {
    if (!shown?.value) return [];
    const { ttlMs, grantedMs } = shown.expiry ?? {};
    const expiry = remaining(ttlMs, 0) + (grantedMs ? `, of ${timeSpan(grantedMs)} granted` : "");
    return [
      ["Modified", `at revision ${shown.revision}`],
      ["Created", `at revision ${shown.created}`],
      ["Version", shown.version],
      ["Lease", shown.lease ?? "none"],
      ["Expires in", shown.lease && isCurrent ? expiry : ""],
    ];
  });

  const columns: Column<Version>[] = [
    { name: "revision", width: 6.5, text: (v) => v.revision, href: (v) => page.link({ rev: v.revision }) },
    { name: "change", kind: "badge", width: 6.5, text: (v) => (!v.value ? "deleted" : v.version === 1 ? "created" : "updated") },
    { name: "value", kind: "data", text: (v) => v.value && preview(v.value) },
    { name: "size", kind: "number", width: 5.5, minor: 1, text: (v) => v.value && bytes(v.value.size) },
  ];

  const send = (path: string, values: Record<string, string>) => page.write(path, { seen: edited!.revision, ...values, key }, page.sourceFor("kv"));

  function done() {
    page.go({ rev: "", part: "" });
    found.reload();
    changed();
  }
</script>

<Detail title={key} {facts}>
  {#snippet top()}
    <Source of={found} />
    <div class="row">
      <Prompt
        label="Edit"
        title="Edit {key}"
        button="Save"
        isHidden={!isCurrent || shown?.value?.truncated}
        {result}
        onopen={() => (edited = shown)}
        submit={(values) => send("data/key", values)}
        {done}
      >
        <ValueField initial={edited?.value} />
        {#if edited?.lease}<p class="faint">The key keeps its lease.</p>{/if}
      </Prompt>
      <Prompt
        label="Delete"
        title="Delete this key?"
        button="Delete key"
        kind="danger"
        isHidden={!isCurrent}
        {result}
        onopen={() => (edited = shown)}
        submit={(values) => send("data/key/delete", values)}
        {done}
      >
        <p>The key <code>{key}</code> will be deleted for all clients. Its earlier values stay in the history until the store is compacted.</p>
      </Prompt>
    </div>
    <Message of={result} />
    {#if found.value && page.param("rev") && !found.value.isLatest}
      <p class="callout warn">
        {shown ? "This is an earlier revision." : `The history has no value at revision ${page.param("rev")}.`}
        <a href={page.link({ rev: "" })}>Show the latest revision</a>
      </p>
    {:else if found.value && !shown}
      <p class="empty">This key does not exist.</p>
    {/if}
    {#if isCurrent && found.value?.lock}
      {const { position, waiting, holder } = $derived(found.value.lock)}
      <p class="callout">
        {#if position === 0}
          The client with this lease holds the lock, with the fencing token {shown?.created}.
          {waiting === 1 ? "One contender is" : `${waiting || "No"} contenders are`} waiting.
        {:else}
          The client with this lease is waiting for the lock, as number {position} of {waiting}.
          <a href={openLink(holder)}>Show the holder</a>
        {/if}
      </p>
    {/if}
    {#if shown && !shown.value}<p class="callout">This key was deleted at revision {shown.revision}.</p>{/if}
  {/snippet}
  {#if shown?.value}<ValueView name="Value" value={shown.value} />{/if}
  {#if found.value?.items?.length || page.param("part")}
    <h3>History <span class="faint">newest first</span></h3>
    <Rows name="History" of={found} {columns} param="part" isFeed isSelected={(v) => v.revision === shown?.revision} empty="" />
    {#if found.value?.compacted && !found.value.next}
      <p class="faint">Compaction has removed the values that were replaced before revision {found.value.compacted}.</p>
    {/if}
  {/if}
</Detail>
