<!-- A link that opens a topic of help.ts in the help panel. -->
<script lang="ts">
  import { page } from "../page.svelte";

  const { topic, label = "Explain" }: { topic: string; label?: string } = $props();
</script>

<a href={page.link({ help: topic })} aria-haspopup="dialog">{label}</a>

<style>
  a { padding: 3px 0; font-size: 13px; font-weight: normal; white-space: nowrap; }
</style>
