<!-- The data that a rejected write would have destroyed. -->
<script lang="ts">
  import type { Current } from "../api/connection";
  import { preview, type Value } from "./format";
  import ValueView from "./ValueView.svelte";

  interface Element {
    value?: Value;
    field?: string;
    score?: string;
    id?: string;
    fields?: Element[];
  }

  const { current, button }: { current: Current & Element & { type?: string; length?: number; items?: Element[] }; button: string } = $props();

  function line({ value, field, score, id, fields }: Element): string {
    return [id ?? field ?? score, value && preview(value), fields?.map(line).join(", ")].filter((part) => part !== undefined).join(": ");
  }
</script>

<div id="conflict" class="full">
  {#if current.items}
    <h3>Current {current.type} <span class="faint">{current.items.length} of {current.length} elements</span></h3>
    <pre>{current.items.map(line).join("\n")}</pre>
  {:else if current.score}
    <h3>Current score: {current.score}</h3>
  {:else if current.value}
    <ValueView name="Current value" value={current.value} />
  {/if}
  <p>To go ahead anyway, choose “{button}” again.</p>
</div>
