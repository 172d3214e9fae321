<!-- A page of items with its paging links. The table fits its card: a narrow card hides the minor columns. -->
<script lang="ts" module>
  export interface Column<T> {
    name: string;
    text: (item: T) => string | number | undefined;
    href?: (item: T) => string | undefined;
    /** The width in em. Columns without a width share the remaining space. */
    width?: number;
    /** `data` is the user's data in a monospaced font, and `wrapped` is data that is shown in full. */
    kind?: "data" | "wrapped" | "number" | "badge";
    /** The column is hidden in cards narrower than 460 px (1) or 800 px (2). */
    minor?: 1 | 2;
  }
</script>

<script lang="ts" generics="T">
  import { page } from "../page.svelte";
  import type { Listing, Loaded, Paged } from "./paged.svelte";

  interface Props {
    name: string;
    of: Paged<Listing<T>>;
    columns: Column<T>[];
    empty: string;
    /** The URL parameter that holds the page's cursor. */
    param?: string;
    isSelected?: (item: T) => boolean;
    /** Whether new items arrive at the top, so that the rows must stand still while the user aims at one. */
    isFeed?: boolean;
  }

  const { name, of, columns, empty, param = "cursor", isSelected, isFeed }: Props = $props();

  let width = $state(1000);
  let held = $state.raw<Loaded<Listing<T>>>();

  const cursor = $derived(page.param(param));
  const frozen = $derived(held && held.at >= of.outdatedAt ? held : undefined);
  const shown = $derived(frozen?.value ?? of.value);
  const visible = $derived(columns.filter(({ minor = 0 }) => width >= [0, 460, 800][minor]));
  const next = $derived(of.isSearching ? "" : shown?.next);
  const to = (cursor: string) => page.link({ [param]: cursor });
  const hold = () => (held = isFeed && of.isLive ? (frozen ?? of.latest) : undefined);
  const release = () => (held = undefined);
</script>

<div bind:clientWidth={width}>
  {#if isFeed && of.isLive}<p class="paused faint">{frozen ? "Paused while you point at the list" : ""}</p>{/if}
  <table aria-label={name} onpointermove={hold} onpointerleave={release} onfocusin={hold} onfocusout={release}>
    <thead>
      <tr>
        {#each visible as { name, width, kind } (name)}
          <th scope="col" class={{ number: kind === "number" }} style:width={width && `${width}rem`}>{name}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each shown?.items ?? [] as item, i (i)}
        <tr class={{ selected: isSelected?.(item) }}>
          {#each visible as { name, text, href, kind } (name)}
            {const url = $derived(href?.(item))}
            <td class={kind === "badge" ? "" : kind}>
              {#if url}
                <a href={url} aria-current={name === visible[0].name && isSelected?.(item) ? "true" : undefined}>{text(item)}</a>
              {:else}
                <span class={{ badge: kind === "badge" && text(item) }}>{text(item)}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {:else}
        {#if shown && !of.isSearching && !of.isIncomplete}
          <tr><td colspan={visible.length} class="empty">{cursor ? "There is nothing more." : empty}</td></tr>
        {/if}
      {/each}
    </tbody>
  </table>
</div>
{#if shown && of.isSearching}<p class="loading">Searching …</p>{/if}
{#if shown && of.isIncomplete}<p class="callout warn">Only a part of the data has been searched so far.</p>{/if}
{#if cursor || next}
  {const back = $derived(of.previous)}
  <nav class="row" aria-label="Pages of {name}">
    {#if cursor}<a href={to("")}>« {isFeed ? "Newest" : "First"}</a>{/if}
    {#if back}<a href={to(back)}>‹ {isFeed ? "Newer" : "Previous"}</a>{/if}
    <span></span>
    {#if next}
      <a href={to(next)} onclick={() => of.rememberPathTo(next)}>
        {of.isIncomplete ? "Continue searching" : isFeed ? "Older" : "Next"} ›
      </a>
    {/if}
  </nav>
{/if}

<style>
  table { table-layout: fixed; }
  th, td { padding-left: 6px; padding-right: 6px; }
  td { max-width: none; vertical-align: top; }
  td a { display: block; min-height: 24px; margin: -3px 0; padding: 3px 0; overflow: hidden; text-overflow: ellipsis; }
  td a { text-decoration: none; outline-offset: -2px; }
  td a:hover { text-decoration: underline; }
  .data, .wrapped { font-family: var(--mono); font-size: 12.5px; line-height: 21px; }
  .data > * { white-space: pre; }
  /* Long keys often differ in only a few characters. */
  .data > a { white-space: pre-wrap; overflow-wrap: anywhere; }
  .wrapped > * { display: block; white-space: pre-wrap; overflow-wrap: anywhere; }
  .number { text-align: right; }
  .empty { padding: 32px 12px; white-space: normal; }
  tbody tr:has(a):hover { background: var(--ground); }
  tbody tr.selected, tbody tr.selected:hover { background: var(--link-soft); }
  nav { padding-top: 10px; border-top: 1px solid var(--line); }
  nav span { flex: 1; }
  .paused { height: 18px; margin: 0; font-size: 12px; text-align: right; }
  nav a { padding: 4px 12px; border: 1px solid var(--line); border-radius: 6px; text-decoration: none; }
</style>
