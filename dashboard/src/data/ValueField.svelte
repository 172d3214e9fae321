<!-- The form fields `value` and `encoding`, optionally filled with an existing value. -->
<script lang="ts">
  import { hexPairs, textOf, type Value } from "./format";

  const { label = "Value", initial }: { label?: string; initial?: Value } = $props();

  // A text area turns each carriage return into a line feed, which would change the value.
  const isBinary = $derived(initial !== undefined && (initial.text === undefined || initial.text.includes("\r")));
  let isHex = $derived(isBinary);
  let draft = $derived(isBinary ? hexPairs(initial!).join(" ") : (initial?.text ?? ""));
  let problem = $state("");

  function convert(select: HTMLSelectElement) {
    const converted = isHex ? textOf(draft) : hexPairs({ text: draft }).join(" ");
    problem = converted === undefined ? "These bytes cannot be edited as text." : "";
    if (converted === undefined) select.value = "hex";
    else [draft, isHex] = [converted, !isHex];
  }
</script>

<label class="full">
  {label}
  <textarea name="value" rows="7" spellcheck="false" autocapitalize="off" bind:value={draft}></textarea>
</label>
<label>
  Entered as
  <select name="encoding" value={isHex ? "hex" : "text"} onchange={(event) => convert(event.currentTarget)}>
    <option value="text">text (UTF-8)</option>
    <option value="hex">hexadecimal bytes</option>
  </select>
</label>
{#if problem}<p class="warning" role="status">{problem}</p>{/if}
