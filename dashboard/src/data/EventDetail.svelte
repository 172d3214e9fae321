<!-- One event, and the chain of events that caused it. -->
<script lang="ts" module>
  import type { Value } from "./format";
  import { dataLink } from "./links";

  export interface StoredEvent {
    position: number;
    stream: string;
    revision: string;
    type: string;
    id: string;
    cause: string;
    createdMs: number;
    tags: string[];
    data: Value;
    metadata: Value;
  }

  export const streamLink = (name: string, cursor = "") => dataLink({ store: "events", in: name, cursor });
</script>

<script lang="ts">
  import { page, polled } from "../page.svelte";
  import Status from "../parts/Status.svelte";
  import Detail, { type Fact } from "./Detail.svelte";
  import { localTime, timeSpan } from "./format";
  import { openLink } from "./links";
  import ValueView from "./ValueView.svelte";

  const { position }: { position: string } = $props();

  const chain = polled<StoredEvent[]>("data/event", () => ({ position }), 0, () => page.sourceFor("events"));
  const event = $derived(chain.value?.[0]);
  const oldest = $derived(chain.value?.at(-1));

  const facts = $derived.by((): Fact[] => {
    if (!event) return [];
    // The data of a link event, such as a parked message, is "revision@stream".
    const [link, revision, stream] = (event.type === "$>" && event.data.text?.match(/^(\d+)@(.+)$/s)) || [];
    return [
      ["Stream", event.stream, streamLink(event.stream)],
      ["Revision", event.revision],
      ["Position", event.position],
      ["Time", localTime(event.createdMs)],
      ["ID", event.id],
      ["Tags", event.tags.join(", ")],
      ["Links to", link && `${stream}, revision ${revision}`, link && streamLink(stream, revision)],
    ];
  });
</script>

<Detail title={event?.type ?? `Position ${position}`} {facts}>
  {#snippet top()}<Status of={chain} />{/snippet}
  {#if event}
    <ValueView name="Data" value={event.data} />
    {#if event.metadata.size}<ValueView name="Metadata" value={event.metadata} />{/if}
    {#if event.cause}
      <h3>Caused by</h3>
      <ol id="causes">
        {#each chain.value!.slice(1) as cause (cause.position)}
          <li>
            <a href={openLink(`${cause.position}`)}>{cause.type}</a> in {cause.stream}
            <span class="faint">at position {cause.position}, {timeSpan(event.createdMs - cause.createdMs).replace(/^[01] s/, "at most 1 s")} earlier</span>
          </li>
        {/each}
        {#if oldest?.cause}<li class="faint">The event {oldest.cause}, which the search did not reach.</li>{/if}
      </ol>
    {/if}
  {/if}
</Detail>

<style>
  ol { margin: 0; padding: 0; list-style: none; overflow-wrap: anywhere; }
  li { padding: 4px 0 4px 12px; border-left: 2px solid var(--line); }
</style>
