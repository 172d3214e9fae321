<!-- The card of the open item. On a narrow screen it replaces the list. -->
<script lang="ts" module>
  /** A label, its text, and optionally a link. A fact without text is omitted. */
  export type Fact = [string, string | number | undefined, string?];
</script>

<script lang="ts">
  import type { Snippet } from "svelte";
  import { openLink } from "./links";

  interface Props {
    title: string;
    facts: Fact[];
    /** The source of the data and the actions, which appear above the facts. */
    top: Snippet;
    children: Snippet;
  }

  const { title, facts, top, children }: Props = $props();
</script>

<section id="detail" aria-labelledby="detail-title">
  <div class="heading">
    <h2 id="detail-title" tabindex="-1" {@attach (heading) => heading.focus()}>{title}</h2>
    <a href={openLink("")}>Close</a>
  </div>
  {@render top()}
  <dl>
    {#each facts.filter(([, text]) => text !== undefined && text !== "") as [label, text, href] (label)}
      <dt>{label}</dt>
      <dd>{#if href}<a {href}>{text}</a>{:else}{text}{/if}</dd>
    {/each}
  </dl>
  {@render children()}
</section>

<style>
  section { position: sticky; top: 12px; max-height: calc(100vh - 24px); overflow-y: auto; }
  .heading { flex-wrap: nowrap; margin: 0; }
  h2 { font-family: var(--mono); font-size: 15px; white-space: pre-wrap; outline: none; scroll-margin-top: 140px; }
  a { padding: 3px 0; }
  dl { display: grid; grid-template-columns: 9em 1fr; gap: 4px 12px; margin: 12px 0; font-variant-numeric: tabular-nums; }
  dt { color: var(--faint); }
  dd { margin: 0; overflow-wrap: anywhere; }

  @media (max-width: 900px) {
    section { position: static; max-height: none; }
  }
</style>
