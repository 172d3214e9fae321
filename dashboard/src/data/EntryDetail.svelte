<!-- One key of the cache. A collection is shown as a table that suits its type. -->
<script lang="ts" module>
  import { quantity, type Value } from "./format";

  export interface Entry {
    key: string;
    keyTooLong?: boolean;
    type?: string;
    ttlMs?: number;
    memoryBytes?: number;
    length?: number;
    value?: Value;
  }

  /** For each type: its full name, the singular and plural of its elements, and the action that writes to it. */
  export const TYPES: Record<string, [string, string, string, string]> = {
    string: ["String", "byte", "bytes", "Edit"],
    hash: ["Hash", "field", "fields", "Set field"],
    list: ["List", "element", "elements", "Append element"],
    set: ["Set", "member", "members", "Add member"],
    zset: ["Sorted set", "member", "members", "Add member"],
    stream: ["Stream", "entry", "entries", "Append entry"],
  };

  export function lengthOf({ type = "", length }: Entry): string {
    return length === undefined ? "" : quantity(length, TYPES[type][1], TYPES[type][2]);
  }
</script>

<script lang="ts">
  import { fields } from "../api/connection";
  import type { Reply } from "../api/feed";
  import { Action, bytes, count, page } from "../page.svelte";
  import Message from "../parts/Message.svelte";
  import Detail, { type Fact } from "./Detail.svelte";
  import ElementFields from "./ElementFields.svelte";
  import { hexPairs, jsonTokens, localTime, remaining } from "./format";
  import { Paged, type Listing } from "./paged.svelte";
  import Prompt from "./Prompt.svelte";
  import Rows, { type Column } from "./Rows.svelte";
  import Source from "./Source.svelte";
  import { cacheSource } from "./sources";
  import TtlField from "./TtlField.svelte";
  import ValueView from "./ValueView.svelte";

  interface Element {
    value: Value;
    field?: string;
    /** The version of a field of a hash. */
    seen?: string;
    ttlMs?: number;
    index?: number;
    score?: string;
    id?: string;
    fields?: Element[];
    fieldCount?: number;
  }

  /** A longer JSON element is indented. */
  const MAX_INLINE_JSON = 48;

  const { key, db, changed }: { key: string; db: string; changed: () => void } = $props();

  const found = new Paged<Entry & Listing<Element> & { place?: Reply; distinct?: number; seen: string }>("data/entry", {
    query: () => ({ key, db, cursor: page.param("part") }),
    source: cacheSource,
    everyMs: () => 2_000,
  });
  const result = new Action();
  const entry = $derived(found.value?.type === "none" ? undefined : found.value);
  const type = $derived(entry?.type ?? "string");
  /** The entry as it was when the form opened. */
  let edited = $state.raw<typeof entry>();

  const facts = $derived.by((): Fact[] => {
    const place = fields(found.value?.place ?? []);
    const location: Fact[] = [
      ["Ring", `slot ${place.slot}, shard ${place.vnode}`, page.link({ locate: page.param("open"), vnode: "" }, "cache")],
      ["Primary", `${place.primary}`],
      ["In-sync replicas", [place["in-sync"]].flat().filter((node) => node !== place.primary).join(", ") || "none"],
    ];
    const own: Fact[] = entry
      ? [
          ["Type", entry.distinct === undefined ? `${TYPES[type][0]}, ${lengthOf(entry)}` : "HyperLogLog"],
          ["Distinct items", entry.distinct === undefined ? "" : `about ${count(entry.distinct)}`],
          ["Memory", entry.memoryBytes && bytes(entry.memoryBytes)],
          ["Expires", entry.ttlMs === -1 ? "never" : `in ${remaining(entry.ttlMs, found.ageMs).replace("due", "0 s")}`],
        ]
      : [];
    return [...own, ...(place.primary ? location : [])];
  });

  function inFull(value: Value): string {
    const json = value.size > MAX_INLINE_JSON ? jsonTokens(value.text ?? "") : undefined;
    const text = json?.map((token) => token.text).join("") ?? value.text ?? `hex ${hexPairs(value).join(" ")}`;
    return value.truncated ? `${text}… (${bytes(value.size)} in total)` : text;
  }

  function entryFields({ fields = [], fieldCount = 0 }: Element): string {
    const more = fieldCount > fields.length ? [`… and ${count(fieldCount - fields.length)} more`] : [];
    return [...fields.map(({ field, value }) => `${field}: ${inFull(value)}`), ...more].join("\n");
  }

  const columns = $derived.by((): Column<Element>[] => {
    const value = (name: string): Column<Element> => ({ name, kind: "wrapped", text: (e) => inFull(e.value) });
    const index = (name: string): Column<Element> => ({ name, width: 5, text: (e) => e.index });
    const ttl: Column<Element> = { name: "expires in", kind: "number", width: 7, text: (e) => remaining(e.ttlMs ?? -1, found.ageMs) };
    const hasTtls = entry?.items?.some((element) => element.ttlMs !== undefined);
    const byType: Record<string, Column<Element>[]> = {
      hash: [{ name: "field", kind: "wrapped", width: 8.5, text: (e) => e.field }, value("value"), ...(hasTtls ? [ttl] : [])],
      list: [index("index"), value("value")],
      set: [value("member")],
      zset: [index("rank"), value("member"), { name: "score", kind: "wrapped", width: 9, text: (e) => e.score }],
      stream: [
        { name: "ID", kind: "wrapped", width: 10, text: (e) => e.id },
        { name: "time", width: 13.5, minor: 1, text: (e) => localTime(parseInt(e.id!)) },
        { name: "fields", kind: "wrapped", text: entryFields },
      ],
    };
    return byType[type] ?? [];
  });

  const send = (path: string, values: Record<string, string>) => page.write(path, { ...values, key, db }, cacheSource());

  /** An element of a hash or a sorted set replaces only the element with its name. */
  function write(values: Record<string, string>) {
    const { type = "", items, seen } = edited!;
    const element = items?.find(({ field }) => field === values.field)?.seen ?? "";
    return send("data/entry", { seen: type === "hash" || type === "zset" ? element : seen, ...values, type });
  }

  function done() {
    found.reload();
    changed();
  }
</script>

<Detail title={key} {facts}>
  {#snippet top()}
    <Source of={found} />
    <div class="row">
      <Prompt
        label={TYPES[type][3]}
        title="{TYPES[edited?.type ?? type][3]}: {key}"
        button="Save"
        isHidden={!entry || entry.value?.truncated}
        {result}
        onopen={() => (edited = entry)}
        submit={write}
        {done}
      >
        <ElementFields type={edited!.type!} initial={edited!.value} />
        <p class="faint">The key keeps its TTL.</p>
      </Prompt>
      <Prompt label="Change TTL" title="TTL of {key}" button="Set TTL" isHidden={!entry} {result} submit={(values) => send("data/entry/expire", values)} {done}>
        <TtlField />
        <p class="faint">Leave the TTL empty for a key that never expires.</p>
      </Prompt>
      <Prompt
        label="Delete"
        title="Delete this cache entry?"
        button="Delete entry"
        kind="danger"
        isHidden={!entry}
        {result}
        onopen={() => (edited = entry)}
        submit={(values) => send("data/entry/delete", { seen: edited!.seen, ...values })}
        {done}
      >
        <p>The key <code>{key}</code>{edited?.length ? ` and its ${lengthOf(edited)}` : ""} will be deleted. The cache keeps no history, so this cannot be undone.</p>
      </Prompt>
    </div>
    <Message of={result} />
    {#if found.value && !entry}<p class="empty">This key does not exist. It may have expired, or been evicted or deleted.</p>{/if}
  {/snippet}
  {#if entry?.value}
    <ValueView name="Value" value={entry.value} />
  {:else if columns.length}
    {#key type}<Rows name="Elements" of={found} {columns} param="part" isFeed={type === "stream"} empty="The key has no elements." />{/key}
  {/if}
</Detail>
