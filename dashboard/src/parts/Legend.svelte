<script lang="ts" module>
  export interface LegendItem {
    text: string;
    /** A CSS color such as "var(--ok)". */
    color?: string;
    /** The name of a node, to use that node's color. */
    node?: string;
    shape?: "dot" | "ring" | "box" | "outline" | "line" | "dashed" | "dotted" | "diamond";
  }
</script>

<script lang="ts">
  import { page } from "../page.svelte";

  const { items }: { items: LegendItem[] } = $props();
</script>

<ul class="legend" aria-label="Legend">
  {#each items as { text, color, node, shape = "dot" } (text)}
    <li><i class={[`as-${shape}`, node && page.hue(node)]} style:color={node ? "var(--hue)" : color}></i>{text}</li>
  {/each}
</ul>

<style>
  ul { display: flex; flex-wrap: wrap; gap: 2px 16px; margin: 8px 0 0; padding: 0; list-style: none; }
  li { display: flex; gap: 6px; align-items: center; color: var(--faint); font-size: 12px; }
  i { flex: none; width: 11px; height: 11px; border-radius: 2px; }
  .as-dot, .as-box, .as-diamond { background: currentcolor; }
  .as-dot, .as-ring { border-radius: 50%; }
  .as-ring, .as-outline { border: 2px solid; }
  .as-diamond { scale: 0.8; rotate: 45deg; }
  .as-line, .as-dashed, .as-dotted { width: 18px; height: 0; border-top: 2px solid; border-radius: 0; }
  .as-dashed { border-top-style: dashed; }
  .as-dotted { border-top-style: dotted; }
</style>
