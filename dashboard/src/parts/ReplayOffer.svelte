<!-- After a failover, offers its replay in every view. Also records the ring, which the nodes keep no history of. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { ringHistory } from "../ringHistory.svelte";
  import { groupName } from "../trace/words";
  import { startReplay } from "./Player.svelte";

  /** How long a failover is offered, in microseconds. The Raft view lists the older ones. */
  const OFFER_MICROS = 120_000_000;

  let dismissedAt = $state(0);

  const offered = $derived.by(() => {
    if (page.hello?.file) return undefined;
    const recent = page.groups.flatMap((group) => {
      const timeline = page.timeline(group);
      const latest = timeline.failovers().at(-1);
      return latest && latest.t > dismissedAt && timeline.lines.at(-1)!.t - latest.t < OFFER_MICROS ? [latest] : [];
    });
    const newest = Math.max(...recent.map(({ t }) => t));
    // One crash causes an election in several groups, of which the displayed group is preferred.
    const together = recent.filter(({ t }) => newest - t < 5_000_000);
    return together.find(({ group }) => group === page.group) ?? together[0];
  });
  const episode = $derived(
    ringHistory.episodes.findLast(({ steps }) =>
      steps.some(({ kind, ring }) => kind === "failover" && ring.at * 1000 > dismissedAt && isRecent(ring.at)),
    ),
  );

  function isRecent(atMs: number): boolean {
    return performance.timeOrigin + page.now - atMs < OFFER_MICROS / 1000;
  }

  function dismiss() {
    dismissedAt = Math.max(Date.now() * 1000, offered?.t ?? 0);
  }

  $effect(() => ringHistory.follow());
</script>

<!-- The bar is always there, so that an offer neither covers the view nor moves a control from under the pointer. -->
{#if (offered || episode) && !page.isReplaying}
  <aside class="bar" aria-label="Failover">
    <p>
      {#if offered}
        <strong>{groupName(offered.group)}: {offered.node} was elected for term {offered.term}.</strong>
      {:else}
        <strong>The cache has failed over.</strong>
      {/if}
    </p>
    {#if offered}
      <button class="primary small" onclick={() => startReplay("raft", { group: offered.group, replay: `${offered.t}` })}>Replay the election</button>
    {/if}
    {#if episode}
      <button class="small" onclick={() => startReplay("cache", { ring: `${episode.id}` })}>Replay the ring</button>
    {/if}
    <button class="quiet small" onclick={dismiss}>Dismiss</button>
  </aside>
{:else if !page.hello?.file}
  <aside class="bar idle faint" aria-label="Replays">
    {page.isReplaying ? "This is a replay, not the live cluster." : ""}
  </aside>
{/if}

<style>
  .bar { display: flex; gap: 8px; align-items: center; height: 36px; padding: 0 max(24px, 50vw - 716px); }
  .bar { background: var(--link-soft); font-size: 13px; white-space: nowrap; }
  .bar { flex: 1 1 480px; min-width: 0; }
  .bar:not(:first-child) { padding-left: 24px; }
  .idle { background: none; }
  p { margin: 0 8px 0 0; overflow: hidden; text-overflow: ellipsis; }

  @media (max-width: 600px) {
    .bar, .bar:not(:first-child) { gap: 6px; padding: 0 10px; }
    p { display: none; }
  }
</style>
