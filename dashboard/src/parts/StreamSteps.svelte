<!-- Steps through the events of one stream, and marks the events after which a snapshot was saved. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { StoredEvent } from "../data/EventDetail.svelte";
  import { localTime, quantity, type Value } from "../data/format";
  import { stepLink } from "../data/links";
  import { eventsWarning } from "../data/sources";
  import ValueView from "../data/ValueView.svelte";
  import { page, polled } from "../page.svelte";
  import { isShortcut } from "../shortcuts";
  import Form from "./Form.svelte";
  import Status from "./Status.svelte";

  interface Step {
    stream: string;
    first: number;
    last: number;
    /** Missing if the stream has no visible events. */
    event?: StoredEvent;
    nearby: { revision: number; type: string }[];
    snapshots: { revision: number; stateType: string; data: Value }[];
    isSearchComplete: boolean;
  }

  /** The stream that the node has suggested, which stays open until the user chooses another. */
  let suggested = $state("");
  const chosen = $derived(page.param("walk"));
  const stream = $derived(chosen || suggested);
  const answer = polled<Step>("data/stream", () => ({ stream, revision: page.param("revision") }), 2_000, () => page.sourceFor("events"));

  /** The previous step stays until the next has loaded, so that the controls keep their place and their focus. */
  let loaded = $state.raw<Step>();
  $effect(() => {
    const next = answer.value;
    if (next) [loaded, suggested] = [untrack(() => withShownSnapshot(next)), next.stream];
  });

  /** The toolkit deletes a snapshot when it saves a later one, but the user may still be reading it. */
  function withShownSnapshot(next: Step): Step {
    const isKept = snapshot && next.event && next.stream === step?.stream && snapshot.revision >= next.first - 1;
    const isReplaced = next.snapshots.some((each) => each.revision >= (snapshot?.revision ?? 0) && each.revision <= Number(next.event?.revision));
    return isKept && !isReplaced ? { ...next, snapshots: [snapshot, ...next.snapshots.filter((each) => each.revision !== snapshot.revision)] } : next;
  }

  const step = $derived(loaded?.stream === stream ? loaded : undefined);
  const revision = $derived(Number(step?.event?.revision));
  const snapshot = $derived(step?.snapshots.filter((each) => each.revision <= revision).sort((a, b) => a.revision - b.revision).at(-1));

  const sentence = $derived.by(() => {
    if (!step?.event) return "";
    const start = `Revision ${revision} is ${step.event.type}.`;
    if (snapshot?.revision === revision) return `${start} A snapshot holds the state after this event, so no event needs to be applied.`;
    if (snapshot) return `${start} The state after it is the snapshot at revision ${snapshot.revision} plus ${quantity(revision - snapshot.revision, "event")}.`;
    if (step.first > 0) return `${start} The events before revision ${step.first} have been deleted.`;
    return `${start} The state after it is the result of applying ${quantity(revision + 1, "event")} in order.`;
  });

  let card: HTMLElement;
  $effect(() => {
    if (chosen) card.scrollIntoView({ block: "nearest" });
  });

  function seek(to: number) {
    if (step) page.go({ walk: stream, revision: `${Math.max(step.first, Math.min(step.last, to))}` });
  }

  /** Counts from the requested revision, so that no click is lost while a step is loading. */
  const move = (by: number) => seek((answer.value ? revision : Number(page.param("revision") || revision)) + by);

  function onkeydown(event: KeyboardEvent) {
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (by && step?.event && isShortcut(event)) move(by);
  }

  /** Cuts the state out of the toolkit's record without parsing it, so that no digit is lost. */
  function stateOf(data: Value): Value {
    const text = data.text?.match(/^\{"state":(.*),"revision":\d+,"event":"/s)?.[1];
    return text ? { text, size: new TextEncoder().encode(text).length, truncated: false } : data;
  }
</script>

<svelte:window {onkeydown} />

<section class="wide" id="stream-steps" bind:this={card}>
  <h2>Step through a stream</h2>
  <div class="row">
    {#key chosen}
      <Form fields={["stream"]} values={{ stream }} button="Open" submit={(values) => page.visit(stepLink(values.stream, "0"))} />
    {/key}
  </div>
  <Status of={answer} warning={eventsWarning(answer.node)} />
  {#if step?.event}
    <div class="row">
      <button onclick={() => move(-1)} aria-disabled={revision <= step.first}>Back</button>
      <button onclick={() => move(1)} aria-disabled={revision >= step.last}>Next</button>
      <input type="range" aria-label="Revision" min={step.first} max={step.last} value={revision} onchange={(event) => seek(event.currentTarget.valueAsNumber)} />
      <button aria-pressed={!page.param("revision")} onclick={() => page.go({ walk: stream, revision: "" })}>Latest</button>
      {#each step.snapshots as each, i (i)}
        <button class="quiet" onclick={() => seek(each.revision)}>◆ Snapshot at {each.revision}</button>
      {/each}
    </div>
    <ol aria-label="Nearby events">
      {#each step.nearby as each (each.revision)}
        <li>
          <button class={{ later: each.revision > revision }} aria-current={each.revision === revision ? "step" : undefined} onclick={() => seek(each.revision)}>
            <strong>{each.revision}</strong>
            <span>{each.type}</span>
          </button>
          {#if step.snapshots.some((saved) => saved.revision === each.revision)}<span class="badge ok">◆ snapshot</span>{/if}
        </li>
      {/each}
    </ol>
    <p id="stream-sentence">{sentence}</p>
    <p class="faint">Only your application can compute a state from events, so the dashboard shows a state only for snapshots.</p>
    {#if !step.isSearchComplete && !step.snapshots.length}
      <p class="faint">No snapshot of this stream was found, but the store has too many snapshots to search them all.</p>
    {/if}
    <div class="values">
      <div>
        <ValueView name="Event" value={step.event.data} />
        <time>Written at {localTime(step.event.createdMs)}</time>
      </div>
      <div>
        {#if snapshot}
          <ValueView name="Snapshot" value={stateOf(snapshot.data)} />
          <small class="faint">{snapshot.stateType} as of revision {snapshot.revision}</small>
        {/if}
      </div>
    </div>
  {:else if step}
    <p class="empty">{stream ? "This stream does not exist, or has no visible events." : "Enter the name of a stream."}</p>
  {/if}
</section>

<style>
  input { flex: 1 1 100px; padding: 0; }
  [aria-disabled="true"] { opacity: 0.6; cursor: default; }
  ol { display: grid; grid-template-columns: repeat(9, minmax(0, 1fr)); gap: 4px 6px; margin: 14px 0 4px; padding: 0; list-style: none; }
  li { min-height: 72px; text-align: center; }
  li button { display: grid; width: 100%; margin-bottom: 3px; padding: 4px; background: var(--inset); }
  li button span { overflow: hidden; font-size: 12px; text-overflow: ellipsis; white-space: nowrap; }
  li .later { border-style: dashed; background: none; color: var(--faint); }
  li [aria-current] { border-color: var(--link); background: var(--link); color: var(--card); }
  #stream-sentence { font-size: 16px; overflow-wrap: break-word; }
  .values { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr)); gap: 0 32px; }
  time, small { font-size: 12px; }

  @media (max-width: 900px) {
    ol { grid-template-columns: repeat(3, minmax(0, 1fr)); }
    li { min-height: 0; }
  }
</style>
