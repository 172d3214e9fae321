<script lang="ts">
  import { count, page, polled } from "../page.svelte";
  import Form from "../parts/Form.svelte";
  import Table from "../parts/Table.svelte";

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

  const stream = $derived(page.param("stream"));
  const streams = polled<{ name: string; number: number }[]>("streams", () => ({ from: page.param("at") }), 1000);
  const events = polled<Event[]>("events", () => ({ stream, from: page.param("from") }), 500);
  const chain = polled<Event[]>(
    "event",
    () => (page.param("position") ? { position: page.param("position") } : undefined),
    0,
  );

  const most = (field: "events" | "streams") => Math.max(0, ...page.figures.map((node) => node[field] ?? 0));
  const oldestStream = $derived(streams.value?.at(-1)?.number);
  const oldestEvent = $derived(events.value?.at(-1)?.[stream && stream !== "$all" ? "revision" : "position"]);

  /** A runner reports to any node: the latest report of each projection counts. */
  const projections = $derived.by(() => {
    const reports = page.figures.flatMap((node) => node.projections ?? []).sort((a, b) => a.atMs - b.atMs);
    return [...new Map(reports.map((report) => [report.name, report])).values()]
      .sort((a, b) => a.name.localeCompare(b.name))
      .map((each) => [each.name, each.state, count(Math.max(0, most("events") - each.position)), each.quarantined]);
  });

  const groups = $derived.by(() => {
    const leader = page.moment("events").leader?.node;
    return (page.figures.find((node) => node.node === leader)?.groups ?? []).map((each) => {
      const act = () => page.act("replay", { stream: `${each.stream}`, group: `${each.group}` }, leader);
      const href = page.link({ stream: `$persistentsubscription-${each.stream}::${each.group}-parked`, from: "" });
      const parked = [{ text: each.parked, href }, each.parked ? { text: "replay", act } : ""];
      return [each.stream, each.group, each.consumers, each.lag, each.inFlight, ...parked];
    });
  });

  const toStream = (name: string) => ({ text: name, href: page.link({ stream: name, from: "" }) });

  function row(event: Event) {
    const position = { text: event.position, href: page.link({ position: `${event.position}` }) };
    return [position, toStream(event.stream), event.revision, event.type, event.data.slice(0, 80)];
  }
</script>

<section>
  <h2>Subscriptions</h2>
  <Table name="Subscriptions" head={["stream", "group", "consumers", "lag", "in flight", "parked", "action"]} rows={groups} />
  <h2>Projections</h2>
  <Table name="Projections" head={["name", "state", "lag", "quarantined"]} rows={projections} />
  <h2>An event, and its causes</h2>
  <Form fields={["position"]} button="Show" values={{ position: page.param("position") }} submit={(v) => page.go(v)} />
  <ol id="causes">
    {#each chain.value ?? [] as event, i}
      <li>
        {i ? "caused by" : ""} <strong>{event.type}</strong> in {event.stream}, position {event.position}
        <code class="value">{event.data}{"\n"}{event.metadata}</code>
        {#if event.cause && i + 1 === chain.value!.length}Its cause {event.cause} is no recent event.{/if}
      </li>
    {/each}
  </ol>
  <p>{chain.error}</p>
  <Form fields={["stream", "type", "data"]} button="Append" submit={(values) => page.act("events", values)} />
</section>
<section class="double">
  <h2>{stream || "All events"} <span class="faint">{events.error || `${count(most("events"))} in the store`}</span></h2>
  <Form fields={["stream"]} button="Read" values={{ stream }} submit={(v) => page.go({ ...v, from: "" })} />
  <a href={page.link({ from: "" })}>newest, live</a>
  {#if oldestEvent}<a href={page.link({ from: `${oldestEvent - 1}` })}>older events</a>{/if}
  <Table name="Events" head={["position", "stream", "revision", "type", "data"]} rows={events.value?.map(row) ?? []} />
</section>
<section class="wide">
  <h2>Streams <span class="faint">{streams.error || `${count(most("streams"))}, the newest first`}</span></h2>
  <p id="streams">
    {#each streams.value ?? [] as { name }}<a href={toStream(name).href}>{name}</a>{/each}
  </p>
  <a href={page.link({ at: "" })}>newest streams</a>
  {#if oldestStream}<a href={page.link({ at: `${oldestStream - 1}` })}>older streams</a>{/if}
</section>
