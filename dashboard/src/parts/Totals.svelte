<!-- A row of headline numbers, each under its label. -->
<script lang="ts">
  const { of }: { of: Record<string, string> } = $props();
</script>

<dl>
  {#each Object.entries(of) as [label, text] (label)}
    <div>
      <dt>{label}</dt>
      <dd class={{ faint: text === "unknown" }}>{text}</dd>
    </div>
  {/each}
</dl>

<style>
  dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(9.5em, 1fr)); gap: 12px; margin: 8px 0; }
  dt { color: var(--faint); font-size: 13px; }
  dd { margin: 0; font-size: 22px; font-variant-numeric: tabular-nums; }
  dd:not(.faint) { font-weight: 600; }
</style>
