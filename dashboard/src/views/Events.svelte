<!-- The event store: its size, the consumers that follow it, and the latest events. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import { excerpt, localTime } from "../data/format";
  import { dataLink, stepLink } from "../data/links";
  import { eventsWarning } from "../data/sources";
  import { count, page, polled } from "../page.svelte";
  import Help from "../parts/Help.svelte";
  import Status from "../parts/Status.svelte";
  import StreamSteps from "../parts/StreamSteps.svelte";
  import Table, { lastKnown, type Cell, type Tone } from "../parts/Table.svelte";
  import Totals from "../parts/Totals.svelte";
  import { majority } from "../api/present";

  interface Event {
    position: number;
    stream: string;
    revision: number;
    type: string;
    data: string;
    createdMs: number;
  }

  /** A projection reports every two seconds. */
  const REPORT_STALE_MS = 8_000;
  const SHOWN_EVENTS = 10;
  const SHOWN_CHARACTERS = 80;
  const TONES: Record<string, Tone> = { running: "ok", stopped: "neutral", unknown: "neutral", failed: "alarm" };

  const events = polled<Event[]>("events", () => ({}), 1000, () => page.sourceFor("events"));

  /** Checkpoints, metadata and other system records are listed only in the Data view. */
  const latest = $derived(events.value?.filter(({ stream, type }) => !stream.startsWith("$") && !type.startsWith("$")));

  const led = $derived(majority(page.present("events")).map((node) => node.name));
  const fresh = $derived(page.statistics.filter((node) => node.isFresh));

  /** A total is known only if a node that follows the leader has reported it. */
  function total(field: "events" | "streams"): number | undefined {
    const reported = fresh.flatMap((node) => (led.includes(node.node) ? (node[field] ?? []) : []));
    return reported.length ? Math.max(...reported) : undefined;
  }

  /** The list of the latest events can be newer than the nodes' statistics. */
  const stored = $derived.by(() => {
    const reported = total("events");
    return reported === undefined ? undefined : Math.max(reported, (events.value?.[0]?.position ?? -1) + 1);
  });

  /** A projection that fails before it has read its checkpoint has no position. */
  function lag(position: number, lagMs = 0): string {
    const end = total("events");
    const waiting = count(position < 0 || end === undefined ? undefined : Math.max(0, end - position));
    return lagMs < 1000 ? waiting : `${waiting} (${count(Math.floor(lagMs / 1000))} s)`;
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
      .map(({ name, state, position, quarantined, ageMs, lagMs }): Cell[] => {
        const isStale = ageMs > REPORT_STALE_MS;
        // Without a leader a runner still calls itself running, although it cannot make progress.
        const isKnown = state === "stopped" || (!isStale && (state !== "running" || led.length > 0));
        const text = isKnown ? state : "unknown";
        const failures: Cell = quarantined ? { text: count(quarantined), tone: "alarm" } : 0;
        const age: Cell = isStale ? { text: ago(ageMs), tone: "warn" } : "";
        return [name, { text, tone: TONES[text] ?? "warn" }, isStale ? "unknown" : lag(position, lagMs), isStale ? lastKnown(count(quarantined), true) : failures, age];
      });
  });

  const groups = $derived.by(() => {
    const leader = page.present("events").leader?.node;
    const report = fresh.find((node) => node.node === leader && led.includes(leader));
    return report?.groups;
  });

  const toStream = (name: string, text = name) => ({ text, href: dataLink({ store: "events", in: name }) });
  const sum = (field: string) => count(groups?.reduce((all, group) => all + Number(group[field]), 0));

  function groupRow({ stream, group, consumers, lag, inFlight, parked }: Record<string, string | number>): Cell[] {
    const act = () => page.write("replay", { stream: `${stream}`, group: `${group}` }, page.present("events").leader?.node);
    return [
      toStream(`${stream}`),
      group,
      consumers ? { text: `${consumers} connected`, tone: "ok" } : { text: "none connected", tone: "warn" },
      count(Number(lag)),
      count(Number(inFlight)),
      parked ? toStream(`$persistentsubscription-${stream}::${group}-parked`, count(Number(parked))) : 0,
      parked ? { text: "Replay parked", act } : "",
    ];
  }

  function eventRow({ position, stream, revision, type, data, createdMs }: Event): Cell[] {
    const link = { text: position, href: dataLink({ store: "events", open: `${position}` }) };
    const number = Number.isSafeInteger(revision) ? `${revision}` : "";
    return [link, type, { text: stream, href: stepLink(stream, number) }, number, localTime(createdMs), excerpt(data, SHOWN_CHARACTERS)];
  }
</script>

{#if !page.isLive}<p class="callout warn wide">This view shows the present, not the selected moment.</p>{/if}
<section class="wide">
  <div class="heading">
    <h2>Event store</h2>
    <a href={dataLink({ store: "events", list: "streams" })}>Browse streams</a>
    <Help topic="events" />
  </div>
  <Totals
    of={{
      "Events in the store": count(stored),
      Streams: count(total("streams")),
      "Subscription lag": sum("lag"),
      "Parked messages": sum("parked"),
    }}
  />
</section>
<StreamSteps />
<section class="double consumers">
  <h2>Persistent subscriptions</h2>
  <p class="faint">Lag counts the events that a group has yet to process. A message that keeps failing is parked.</p>
  <Table
    name="Subscriptions"
    head={["stream", "group", "consumers", "lag", "in flight", "parked", "action"]}
    rows={groups?.map(groupRow)}
    empty="No consumer group has been created."
  />
</section>
<section>
  <h2>Projections</h2>
  <p class="faint">A projection builds a read model, and quarantines events that it cannot apply. Lag counts the events after its position, and shows how long the oldest has waited.</p>
  <Table
    name="Projections"
    head={["name", "state", "lag", "quarantined", "as of"]}
    rows={projections}
    empty="No projection has reported in the last minute."
  />
</section>
<section class="wide">
  <div class="heading">
    <h2>Latest events</h2>
    <a href={dataLink({ store: "events" })}>Browse events</a>
  </div>
  <Status of={events} warning={eventsWarning(events.node)} />
  <Table
    name="Events"
    head={["position", "type", "stream", "revision", "time", "data"]}
    rows={latest?.slice(0, SHOWN_EVENTS).map(eventRow)}
    empty={events.value?.length ? "The latest records are all system events." : "The store has no events yet."}
  />
</section>

<style>
  .consumers { flex-basis: 520px; }
  .heading a, p { font-size: 13px; }
  .heading a { padding: 3px 0; }
</style>
