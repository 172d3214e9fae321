<!-- The event store: all events, one stream's events, or the list of streams. -->
<script lang="ts">
  import { Action, bytes, count, page } from "../page.svelte";
  import Message from "../parts/Message.svelte";
  import EventDetail, { streamLink, type StoredEvent } from "./EventDetail.svelte";
  import { localTime, preview, timeSpan } from "./format";
  import { dataLink, openLink, stepLink } from "./links";
  import { Paged, type Listing } from "./paged.svelte";
  import Prompt from "./Prompt.svelte";
  import Rows, { type Column } from "./Rows.svelte";
  import Search from "./Search.svelte";
  import Source from "./Source.svelte";
  import { eventsWarning } from "./sources";

  interface Stream {
    name: string;
    state: string;
    revision: string;
    maxCount: number;
    maxAgeSeconds: number;
    truncateBefore: number;
  }

  const STATES: Record<string, string> = { live: "active", soft_deleted: "deleted", tombstoned: "permanently deleted" };

  /** The parent creates a new instance when this property changes. */
  const { listsStreams }: { listsStreams: boolean } = $props();

  const name = $derived(listsStreams ? "" : page.param("in"));
  const open = $derived(page.param("open"));
  const contains = $derived(page.param("contains"));
  const result = new Action();
  // svelte-ignore state_referenced_locally
  const list = new Paged<Listing<StoredEvent & Stream> & { stream?: Stream }>(listsStreams ? "data/streams" : "data/events", {
    query: () => ({ stream: name, contains, cursor: page.param("cursor") }),
    source: () => page.sourceFor("events"),
    everyMs: () => (contains || page.param("cursor") ? 0 : 1_000),
  });
  const stream = $derived(list.value?.stream);

  /** The stream's last revision when the form for its deletion opened. */
  let seen = $state("");

  /** The node derives an event's ID from this number, so it changes only after an append is known to have succeeded. */
  const newForm = () => crypto.getRandomValues(new Uint32Array(4)).join();
  let form = newForm();

  function showAppended({ stream }: Record<string, string>) {
    form = newForm();
    page.visit(streamLink(stream));
    list.reload();
  }

  function retention({ maxCount, maxAgeSeconds, truncateBefore }: Stream): string {
    const limits = [
      maxCount && `the last ${count(maxCount)} events`,
      maxAgeSeconds && `events of the last ${timeSpan(1000 * maxAgeSeconds)}`,
      truncateBefore && `revisions from ${truncateBefore}`,
    ];
    return limits.filter(Boolean).join(", ");
  }

  const empty = $derived.by(() => {
    if (stream && stream.state !== "live") return `This stream ${stream.state === "absent" ? "does not exist" : `was ${STATES[stream.state]}`}.`;
    if (contains) return "Nothing matches this search.";
    return name ? "This stream has no visible events." : "The store has no events yet. Write one with “Append event”.";
  });

  const eventColumns = $derived<Column<StoredEvent>[]>([
    { name: "type", width: 10.5, text: (e) => e.type, href: (e) => openLink(`${e.position}`) },
    stream
      ? { name: "revision", width: 6, text: (e) => e.revision }
      : { name: "stream", kind: "data", text: (e) => e.stream, href: (e) => streamLink(e.stream) },
    { name: "data", kind: "data", minor: stream ? undefined : 2, text: (e) => preview(e.data) },
    { name: "size", kind: "number", width: 5.5, minor: 2, text: (e) => bytes(e.data.size) },
    { name: "position", kind: "number", width: 7, minor: 2, text: (e) => e.position },
    { name: "time", kind: "number", width: 12, minor: 1, text: (e) => localTime(e.createdMs).slice(0, -".000".length) },
  ]);
  const streamColumns: Column<Stream>[] = [
    { name: "stream", kind: "data", text: (s) => s.name, href: (s) => streamLink(s.name) },
    { name: "keeps", minor: 2, text: (s) => (s.state === "live" ? retention(s) || "all events" : "") },
    { name: "last revision", kind: "number", width: 8, minor: 1, text: (s) => s.revision },
    { name: "state", kind: "badge", width: 12.5, text: (s) => STATES[s.state] },
  ];
</script>

<section class="list">
  <div class="heading">
    <h2>{listsStreams ? "Streams" : name || "All events"} <span class="faint">newest first</span></h2>
    <div class="row">
      {#if stream?.state === "live"}<a href={stepLink(name, "0")}>Step through</a>{/if}
      <Prompt
        label="Delete stream"
        title="Delete this stream?"
        button="Delete stream"
        kind="danger"
        isHidden={stream?.state !== "live"}
        {result}
        onopen={() => (seen = stream!.revision)}
        submit={(values) => page.write("data/stream/delete", { seen, ...values, stream: name }, page.sourceFor("events"))}
        done={() => list.reload()}
      >
        <p>Readers of <code>{name}</code>, whose last revision is {seen}, will find no events, and a later scavenge removes the events from disk. Until then they remain in the list of all events.</p>
        <p>This is a soft delete: appending to the stream starts it again at its next revision.</p>
      </Prompt>
      <Prompt
        label="Append event"
        title="Append an event"
        button="Append"
        kind="primary"
        {result}
        submit={(values) => page.write("events", { ...values, form }, page.sourceFor("events"))}
        done={showAppended}
      >
        <label>Stream <input name="stream" required defaultValue={stream?.name ?? ""} autocapitalize="off" /></label>
        <label>Event type <input name="type" required autocapitalize="off" /></label>
        <label class="full">Data (JSON) <textarea name="data" rows="7" required spellcheck="false" placeholder={'{"total": 12}'}></textarea></label>
        <p class="faint">An event cannot be changed after it has been appended.</p>
      </Prompt>
    </div>
  </div>
  <Message of={result} />
  <nav class="tabs" aria-label="Lists">
    <a href={dataLink({ store: "events" })} aria-current={listsStreams || name ? undefined : "true"}>All events</a>
    <a href={dataLink({ store: "events", list: "streams" })} aria-current={listsStreams ? "true" : undefined}>Streams</a>
  </nav>
  <Search
    store="events"
    fields={listsStreams
      ? [{ param: "contains", label: "Name contains" }]
      : [{ param: "in", label: "Stream", example: "order-1 or $ce-order" }, { param: "contains", label: "Event contains" }]}
  />
  <Source of={list} warning={eventsWarning(list.node)} />
  {#if stream?.state === "live" && retention(stream)}<p class="callout">This stream keeps only {retention(stream)}.</p>{/if}
  {#if listsStreams}
    <Rows name="Streams" of={list} columns={streamColumns} isFeed {empty} />
  {:else}
    <Rows name="Events" of={list} columns={eventColumns} isFeed isSelected={({ position }) => `${position}` === open} {empty} />
  {/if}
</section>
{#if open}
  {#key open}<EventDetail position={open} />{/key}
{/if}
