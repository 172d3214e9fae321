<!-- A stored value as formatted JSON, as text or as a hex dump. -->
<script lang="ts">
  import { bytes } from "../page.svelte";
  import { hexDump, jsonTokens, type Value } from "./format";

  const { name, value }: { name: string; value: Value } = $props();

  let chosen = $state("");
  let width = $state(0);

  // Each poll delivers a new object, but equal strings do not cause any formatting.
  const text = $derived(value.text);
  const hex = $derived(value.hex);
  const tokens = $derived(text === undefined ? undefined : jsonTokens(text));
  const formats = $derived([...(tokens ? ["JSON"] : []), ...(text === undefined ? [] : ["Text"]), "Hex"]);
  const format = $derived(formats.includes(chosen) ? chosen : formats[0]);
  const dump = $derived(hexDump({ text, hex, size: 0, truncated: false }, width < 560 ? 8 : 16));
</script>

<div class="heading" bind:clientWidth={width}>
  <h3>{name} <span class="faint">{bytes(value.size)}{hex === undefined ? "" : ", binary"}</span></h3>
  {#if value.size && formats.length > 1}
    <div class="tabs" role="group" aria-label="Format of {name}">
      {#each formats as each (each)}<button aria-pressed={each === format} onclick={() => (chosen = each)}>{each}</button>{/each}
    </div>
  {/if}
</div>
{#if value.size}
  <!-- A block that scrolls must be focusable, so that the keyboard can scroll it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre role="group" aria-label={name} tabindex="0" class={{ dump: format === "Hex" }}>{#if format === "JSON"}{#each tokens! as token, i (i)}<span class={token.kind}>{token.text}</span>{/each}{:else}{format === "Hex" ? dump : text}{/if}</pre>
{/if}
{#if value.truncated}
  <p class="callout warn">Only the beginning of this value is shown. Use a client or the <code>trimaran</code> command to read or change all of it.</p>
{/if}

<style>
  .heading { align-items: center; margin: 16px 0 0; }
  .tabs button { min-height: 24px; padding: 1px 10px; font-size: 12px; }
  pre { max-height: 26em; overflow: auto; }
  .dump { white-space: pre; }
  .name { font-weight: 650; }
  .punctuation { color: var(--faint); }
</style>
