<!-- Follows a key from its hash to its nodes, on the ring that is drawn, which may be a step of a replay. -->
<script lang="ts">
  import { SLOTS, type KeyPlace, type RingState } from "../api/ring";
  import { count, page } from "../page.svelte";

  const { ring, place, isOutdated }: { ring: RingState; place?: KeyPlace; isOutdated: boolean } = $props();

  const width = $derived(SLOTS / ring.shards.length);
</script>

{#snippet nodes(names: string[])}
  {#each names as name (name)}<span class="node"><span class="dot {page.hue(name)}"></span>{name}</span>{:else}none{/each}
{/snippet}

<label class="row">
  Find a key
  <input
    type="search"
    placeholder="user:1"
    autocapitalize="off"
    spellcheck="false"
    value={page.param("locate")}
    oninput={(event) => page.go({ locate: event.currentTarget.value, vnode: "" })}
  />
</label>
<div id="key-place" aria-live="polite">
  {#if place}
    {const { primary, inSync, isUnavailable } = $derived(ring.shards[place.shard])}
    <ol>
      <li>Hash <strong>{place.hash}</strong> <small>CRC16 of the {place.isTagged ? "tag in braces" : "key"}</small></li>
      <li>Slot <strong>{place.slot}</strong> <small>hash modulo {count(SLOTS)}</small></li>
      <li>Shard <strong>{place.shard}</strong> <small>slots {place.shard * width} to {(place.shard + 1) * width - 1}</small></li>
      <li>
        Primary <strong>{@render nodes([primary])}</strong>
        <small>{isOutdated ? "last known" : isUnavailable ? "unavailable" : "serves the key"}</small>
      </li>
      <li>
        Replicas <strong>{@render nodes(inSync.filter((name) => name !== primary))}</strong>
        <small>{isOutdated ? "last known" : "in sync"}</small>
      </li>
    </ol>
  {/if}
</div>

<style>
  label { font-weight: 600; }
  input { flex: 0 1 20em; min-width: 0; width: 12em; font-weight: normal; }
  ol { display: flex; flex-wrap: wrap; gap: 6px; margin: 8px 0 12px; padding: 0; list-style: none; }
  li { display: grid; flex: 1 1 auto; padding: 6px 10px; border-radius: 6px; background: var(--inset); font-size: 12px; }
  strong { font-size: 17px; font-variant-numeric: tabular-nums; }
  small { color: var(--faint); font-size: 11px; }
  .node { margin-right: 8px; white-space: nowrap; }
</style>
