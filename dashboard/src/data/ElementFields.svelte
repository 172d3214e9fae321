<!-- The form fields for a string, or for one element of a collection. -->
<script lang="ts">
  import type { Value } from "./format";
  import ValueField from "./ValueField.svelte";

  const { type, initial }: { type: string; initial?: Value } = $props();
</script>

{#if type === "hash" || type === "stream"}
  <label>Field <input name="field" class="mono" required autocapitalize="off" spellcheck="false" /></label>
{:else if type === "zset"}
  <label>Score <input name="score" required /></label>
{/if}
<ValueField label={type === "set" || type === "zset" ? "Member" : "Value"} {initial} />
