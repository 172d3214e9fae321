<!-- The form fields `value` and `encoding`, optionally filled with an existing value. -->
<script lang="ts">
  import { hexPairs, type Value } from "./format";

  const { label = "Value", initial }: { label?: string; initial?: Value } = $props();

  // A text area turns each carriage return into a line feed, which would change the value.
  const isHex = $derived(initial !== undefined && (initial.text === undefined || initial.text.includes("\r")));
</script>

<label class="full">
  {label}
  <textarea name="value" rows="7" spellcheck="false" autocapitalize="off" value={isHex ? hexPairs(initial!).join(" ") : initial?.text}></textarea>
</label>
<label>
  Entered as
  <select name="encoding" value={isHex ? "hex" : "text"}>
    <option value="text">text (UTF-8)</option>
    <option value="hex">hexadecimal bytes</option>
  </select>
</label>
