<!-- Names the leader of the selected Raft group and, if faults are enabled, offers to kill it. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { groupName } from "../trace/words";

  const { kill }: { kill: () => void } = $props();

  const leader = $derived(page.present(page.group).leader?.node);
</script>

<aside id="leader" aria-label="Leader">
  {#if page.hello?.chaos}
    <button class="small danger" disabled={!page.isLive} onclick={kill}>Kill the leader <kbd>k</kbd></button>
  {/if}
  {#if !page.isLive}
    <a href={page.link({ t: "", n: "" })}>Return to the present</a>
  {:else if leader}
    <strong><span class="group">{groupName(page.group)}:</span> <span class="badge {page.hue(leader)}">{leader} leads</span></strong>
  {:else}
    <strong><span class="group">{groupName(page.group)}:</span> <span class="badge warn">leader unknown</span></strong>
  {/if}
</aside>

<style>
  /* The width is fixed, so that a change of leader does not move the replay's buttons. */
  aside { display: flex; gap: 12px; align-items: center; box-sizing: content-box; width: 410px; height: 36px; }
  aside { padding-left: max(24px, 50vw - 716px); font-size: 13px; white-space: nowrap; }
  button.danger { flex: none; background: var(--alarm); color: var(--card); font-weight: 600; }
  button.danger:hover { background: color-mix(in srgb, var(--alarm) 85%, var(--ink)); }
  strong { overflow: hidden; }
  .badge:not(.warn) { background: var(--hue); color: var(--on-hue); }

  @media (max-width: 600px) {
    aside { gap: 8px; min-width: 0; padding-left: 10px; }
    strong { display: flex; gap: 4px; align-items: center; min-width: 0; }
    .group { overflow: hidden; text-overflow: ellipsis; }
  }
</style>
