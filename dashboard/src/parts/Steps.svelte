<!-- The steps of a replay as a list. A click on a step shows it. -->
<script lang="ts">
  import { page } from "../page.svelte";

  interface Props {
    steps: { text: string; number?: number }[];
    step: number;
    /** Returns the time of a step, for display. */
    time: (step: number) => string;
  }

  const { steps, step, time }: Props = $props();

  /** A long trace has thousands of steps, of which this many are listed. */
  const MAX_LISTED = 200;
  const first = $derived(Math.max(0, Math.min(steps.length - MAX_LISTED, 50 * Math.floor(step / 50) - 50)));

  /** Scrolls the list, but not the page. */
  function reveal(item: HTMLElement) {
    const list = item.parentElement!;
    list.scrollTop = item.offsetTop - (list.clientHeight - item.offsetHeight) / 2;
  }
</script>

<ol aria-label="Steps">
  {#each steps.slice(first, first + MAX_LISTED) as { text, number }, offset (first + offset)}
    {const i = $derived(first + offset)}
    <li {@attach i === step && reveal}>
      <a href={page.link({ step: `${i + 1}` })} aria-current={i === step ? "step" : undefined}>
        <strong>{number ?? i + 1}</strong>
        <time>{time(i)}</time>
        <span class={{ mono: number !== undefined }}>{text}</span>
      </a>
    </li>
  {/each}
</ol>

<style>
  ol { position: relative; max-height: 340px; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
  ol:has(.mono) { max-height: 500px; }
  a { display: grid; grid-template-columns: 2.2em 5.2em 1fr; gap: 10px; align-items: baseline; padding: 4px 8px; }
  a { border-left: 3px solid transparent; color: var(--ink); text-decoration: none; outline-offset: -2px; }
  a:hover { background: var(--inset); }
  a[aria-current] { border-color: var(--link); background: var(--link-soft); }
  strong, time { font-variant-numeric: tabular-nums; text-align: right; white-space: nowrap; }
  time { font-size: 12px; }
  span { overflow-wrap: anywhere; }

  @media (max-width: 600px) {
    a { grid-template-columns: 1.6em 1fr; }
    time { display: none; }
  }
</style>
