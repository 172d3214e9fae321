<!-- The ring of a cache cluster as one node reports it, and the replay of its recent changes. -->
<script lang="ts" module>
  import type { Reply } from "../api/feed";
  import type { Answer } from "../page.svelte";
  import { awaitedNodes, isDue, locate, ringState, type RingState, type Shard } from "../api/ring";
  import type { Episode } from "../api/ringNarration";

  function warningFor({ nodes, observer }: RingState): string {
    const voters = nodes.filter((node) => node.isVoter);
    const alive = voters.filter((node) => node.health === "alive").length;
    if (2 * alive > voters.length) return "";
    return `This is a minority's view: ${observer} sees only ${alive} of ${voters.length} voters.`;
  }

  /** Returns a warning if the node that reported the ring cannot reach a majority, or else the empty string. */
  export function minorityWarning(shown: Answer<Reply>): string {
    return warningFor(ringState(shown.value ?? [], shown.node, 0));
  }
</script>

<script lang="ts">
  import { untrack } from "svelte";
  import { STATUSES } from "../api/verdict";
  import { health } from "../health.svelte";
  import { page } from "../page.svelte";
  import { ringHistory } from "../ringHistory.svelte";
  import { list } from "../trace/words";
  import Help from "./Help.svelte";
  import KeyLookup from "./KeyLookup.svelte";
  import Legend from "./Legend.svelte";
  import Player, { closeReplay, selectedStep, startReplay } from "./Player.svelte";
  import Ring from "./Ring.svelte";
  import Status from "./Status.svelte";
  import Steps from "./Steps.svelte";
  import Table, { lastKnown, type Cell, type Tone } from "./Table.svelte";

  /** `shown` is the response of the route `ring`, and `marked` is the shard to point at. */
  const { shown, marked }: { shown: Answer<Reply>; marked?: number } = $props();

  const TONES: Record<string, Tone> = { alive: "ok", suspect: "warn", dead: "alarm" };

  $effect(() => {
    const { value, node } = shown;
    if (value) untrack(() => ringHistory.add(value, node));
  });

  const isStale = $derived(shown.isStale);
  const reported = $derived(ringState(shown.value ?? [], shown.node, 0));
  const verdict = $derived(health.verdicts.find(([system]) => system === "cache")?.[1]);
  $effect(() => {
    health.drawnRing = isStale ? undefined : reported;
    return () => (health.drawnRing = undefined);
  });

  const episode = $derived(ringHistory.episodes.find(({ id }) => `${id}` === page.param("ring")));
  const step = $derived(selectedStep(episode?.steps.length ?? 0));
  const replayed = $derived(episode?.steps[step]);
  const ring = $derived(replayed?.ring ?? reported);
  const isOutdated = $derived(isStale && !replayed);
  const isKnown = $derived(replayed !== undefined || shown.value !== undefined);
  const latest = $derived(ringHistory.episodes.at(-1));

  const howMany = (wanted: (shard: Shard) => boolean) => ring.shards.filter(wanted).length;
  const awaited = $derived([...new Set(ring.shards.flatMap((shard) => awaitedNodes(ring, shard)))]);
  const summary = $derived(
    [
      `${howMany((shard) => isDue(ring, shard))} to move${awaited.length ? " now" : ""}`,
      `${howMany((shard) => shard.isUnavailable)} unavailable`,
      `${howMany((shard) => shard.isDegraded)} under-replicated`,
      ...(awaited.length ? [`${howMany((shard) => shard.isMoving && !isDue(ring, shard))} to move after the return of ${list(awaited)}`] : []),
    ].join(", "),
  );
  const place = $derived(page.param("locate") && ring.shards.length ? locate(page.param("locate"), ring.shards.length) : undefined);
  const timeOfDay = (atMs: number) => new Date(atMs).toTimeString().slice(0, 8);
  const startOf = ({ steps }: Episode) => steps[1].ring.at;
  const rows: Cell[][] = $derived(
    ring.nodes.map(({ name, health }) => [
      { text: name, isNode: true },
      isOutdated ? lastKnown(health, true) : { text: health, tone: TONES[health] },
      howMany((shard) => shard.primary === name),
      howMany((shard) => shard.primary !== name && shard.inSync.includes(name)),
      howMany((shard) => shard.planned.includes(name)),
    ]),
  );
</script>

{#if episode && replayed}
  <Player
    title="The ring's changes from {timeOfDay(startOf(episode))}"
    {step}
    count={episode.steps.length}
    text={replayed.text}
    position="Step {step + 1} of {episode.steps.length}"
    close={closeReplay}
  />
{/if}
<section class="wide">
  <div class="heading">
    <h2>Cache ring</h2>
    <Help topic="cache" />
  </div>
  <div class="halves">
    <div class={{ outdated: isOutdated }}>
      {#key replayed && step}<Ring {ring} marked={place?.shard ?? marked} keySlot={place?.slot} changed={replayed?.changed} flows={replayed?.flows} />{/key}
      <Legend
        items={[
          { text: "outer circle: the primary's color", color: "var(--faint)", shape: "box" },
          { text: "inner circle: a replica's color", color: "var(--faint)", shape: "line" },
          { text: "to move", color: "var(--warn)", shape: "line" },
          { text: "unavailable", color: "var(--alarm)", shape: "box" },
        ]}
      />
    </div>
    <div>
      <KeyLookup {ring} {place} {isOutdated} />
      {#if replayed}
        <p><span class="faint">As seen by {ring.observer} at {timeOfDay(ring.at)}.</span> <strong class="warning">{warningFor(ring)}</strong></p>
      {:else}
        {#if verdict}
          <p><span class="badge {STATUSES[verdict.status].tone}">{STATUSES[verdict.status].word}</span> {verdict.reason}</p>
        {/if}
        <Status of={shown} warning={warningFor(ring)} />
      {/if}
      <p id="ring">
        {#if isKnown}
          {ring.shards.length} {ring.shards.length === 1 ? "shard" : "shards"}: {summary}
        {/if}
      </p>
      <Table name="Ring" head={["node", "health", "primary of", "replica of", "planned total"]} rows={isKnown ? rows : undefined} />
      {#if episode}
        <h3>Steps</h3>
        <Steps steps={episode.steps} {step} time={(i) => timeOfDay(episode.steps[i].ring.at)} />
      {:else}
        <h3>Recent changes</h3>
        {#if page.param("ring")}<p class="callout warn">This page has not recorded the changes that the link names.</p>{/if}
        <p id="ring-change" class={{ faint: !latest }}>
          {latest?.steps.at(-1)?.text ?? "While this page is open, it records suspicions, failovers and data movement for a replay."}
        </p>
        <div class="row">
          {#each ringHistory.episodes.toReversed() as each (each.id)}
            <button onclick={() => startReplay("cache", { ring: `${each.id}` })}>
              Replay {each.steps.length} steps <time>{timeOfDay(startOf(each))}</time>
            </button>
          {/each}
        </div>
      {/if}
    </div>
  </div>
</section>

<style>
  .halves { display: flex; flex-wrap: wrap; gap: 8px 32px; }
  .halves > div { flex: 3 1 320px; min-width: 0; }
  .halves > :first-child { flex-grow: 1; }
  .outdated :global(svg) { filter: grayscale(1); opacity: 0.4; }
</style>
