<script lang="ts">
  import { ago } from "../api/freshness";
  import { count, page, polled, type Answer } from "../page.svelte";
  import Form from "../parts/Form.svelte";
  import Status from "../parts/Status.svelte";
  import Table from "../parts/Table.svelte";
  import { majority } from "../trace/present";

  interface Event {
    position: number;
    stream: string;
    revision: number;
    type: string;
    id: string;
    cause: string;
    data: string;
    metadata: string;
  }

  /** A projection reports every two seconds. */
  const REPORT_STALE_MS = 8_000;
  const SHOWN_CHARACTERS = 80;

  const source = () => page.sourceFor("events");
  const stream = $derived(page.param("stream"));
  const streams = polled<{ name: string; number: number }[]>("streams", () => ({ from: page.param("at") }), 1000, source);
  const events = polled<Event[]>("events", () => ({ stream, from: page.param("from") }), 500, source);
  const chain = polled<Event[]>(
    "event",
    () => (page.param("position") ? { position: page.param("position") } : undefined),
    0,
    source,
  );

  const led = $derived(majority(page.present("events")).map((node) => node.name));
  const fresh = $derived(page.statistics.filter((node) => node.isFresh));

  /** A total is known only if a node that follows the leader has reported it. */
  function total(field: "events" | "streams"): number | undefined {
    const reported = fresh.flatMap((node) => (led.includes(node.node) ? (node[field] ?? []) : []));
    return reported.length ? Math.max(...reported) : undefined;
  }

  const behind = ({ node }: Answer<unknown>) =>
    led.includes(node) ? "" : `${node} may be separated from the majority, so newer data may be missing.`;

  const oldestStream = $derived(streams.value?.at(-1)?.number);
  const oldestEvent = $derived(events.value?.at(-1)?.[stream && stream !== "$all" ? "revision" : "position"]);

  /** A projection that fails before it has read its checkpoint has no position. */
  function lag(position: number): string {
    const end = total("events");
    return count(position < 0 || end === undefined ? undefined : Math.max(0, end - position));
  }

  /** A projection may report to any node, so its latest report across all nodes is used. */
  const projections = $derived.by(() => {
    const reports = page.statistics
      .flatMap(({ projections = [], t, answerAgeMs }) =>
        projections.map((each) => ({ ...each, ageMs: answerAgeMs + t / 1000 - each.atMs })),
      )
      .sort((a, b) => b.ageMs - a.ageMs);
    if (!reports.length && (page.missing.length || !fresh.some((node) => node.projections))) return undefined;
    return [...new Map(reports.map((report) => [report.name, report])).values()]
      .sort((a, b) => a.name.localeCompare(b.name))
      .map(({ name, state, position, quarantined, ageMs }) => {
        const isStale = ageMs > REPORT_STALE_MS;
        // Without a leader a runner still calls itself running, although it cannot make progress.
        const isKnown = state === "stopped" || (!isStale && (state !== "running" || led.length > 0));
        const age = isStale ? ago(ageMs) : "";
        return [name, isKnown ? state : "unknown", isStale ? "unknown" : lag(position), quarantined, age];
      });
  });

  const groups = $derived.by(() => {
    const leader = page.present("events").leader?.node;
    const report = fresh.find((node) => node.node === leader && led.includes(leader));
    return report?.groups?.map((each) => {
      const act = () => page.act("replay", { stream: `${each.stream}`, group: `${each.group}` }, leader);
      const href = page.link({ stream: `$persistentsubscription-${each.stream}::${each.group}-parked`, from: "" });
      const parked = [{ text: each.parked, href }, each.parked ? { text: "replay", act } : ""];
      return [each.stream, each.group, each.consumers, each.lag, each.inFlight, ...parked];
    });
  });

  const toStream = (name: string) => ({ text: name, href: page.link({ stream: name, from: "" }) });

  function row(event: Event) {
    const position = { text: event.position, href: page.link({ position: `${event.position}` }) };
    const data = event.data.slice(0, SHOWN_CHARACTERS) + (event.data.length > SHOWN_CHARACTERS ? "…" : "");
    return [position, toStream(event.stream), event.revision, event.type, data];
  }
</script>

<section>
  <h2>Persistent subscriptions</h2>
  <Table name="Subscriptions" head={["stream", "group", "consumers", "lag", "in flight", "parked", "action"]} rows={groups} />
  <h2>Projections <span class="faint">that have reported in the last minute</span></h2>
  <Table name="Projections" head={["name", "state", "lag", "quarantined", "as of"]} rows={projections} />
  <h2>Event and causation chain</h2>
  <Form fields={["position"]} button="Show" values={{ position: page.param("position") }} submit={(v) => page.go(v)} />
  <ol id="causes">
    {#each chain.value ?? [] as event, i}
      <li>
        {i ? "caused by" : ""} <strong>{event.type}</strong> in {event.stream}, position {event.position}
        <code class="value">{event.data}{"\n"}{event.metadata}</code>
        {#if event.cause && i + 1 === chain.value!.length}Its cause {event.cause} was not found among the recent events.{/if}
      </li>
    {/each}
  </ol>
  <p>{chain.error}</p>
  <Form fields={["stream", "type", "data"]} button="Append" submit={(values) => page.act("events", values)} />
</section>
<section class="double">
  <h2>{stream || "All events"} <span class="faint">events in the store: {count(total("events"))}</span></h2>
  <Status of={events} warning={behind(events)} />
  <Form fields={["stream"]} button="Read" values={{ stream }} submit={(v) => page.go({ ...v, from: "" })} />
  <a href={page.link({ from: "" })}>newest events (live)</a>
  {#if oldestEvent}<a href={page.link({ from: `${oldestEvent - 1}` })}>older events</a>{/if}
  <Table name="Events" head={["position", "stream", "revision", "type", "data"]} rows={events.value?.map(row)} />
</section>
<section class="wide">
  <h2>Streams <span class="faint">{count(total("streams"))}, newest first</span></h2>
  <Status of={streams} warning={behind(streams)} />
  <p id="streams">
    {#each streams.value ?? [] as { name }}<a href={toStream(name).href}>{name}</a>{/each}
  </p>
  <a href={page.link({ at: "" })}>newest streams</a>
  {#if oldestStream}<a href={page.link({ at: `${oldestStream - 1}` })}>older streams</a>{/if}
</section>
