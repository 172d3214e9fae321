<script lang="ts" module>
  import type { Outcome } from "../page.svelte";

  export type Tone = "ok" | "warn" | "alarm" | "neutral";

  /** Plain text, a link, a button, a badge (`tone`) or a node's name (`isNode`). Text is never interpreted as HTML. */
  export type Cell =
    | string
    | number
    | undefined
    | { text: string | number; href?: string; act?: () => Promise<Outcome | void> | void; tone?: Tone; isNode?: boolean };

  /** Marks a value that may have changed since it was reported. */
  export function lastKnown(value: string | number | undefined, isOutdated: boolean): Cell {
    return isOutdated && (value ?? "") !== "" ? `was ${value}` : value;
  }
</script>

<script lang="ts">
  import { Action, page } from "../page.svelte";
  import Message from "./Message.svelte";

  interface Props {
    name: string;
    head: string[];
    /** Without `rows` the content is unknown, which is not the same as empty. */
    rows: Cell[][] | undefined;
    /** The text of a table without rows. */
    empty?: string;
  }

  const { name, head, rows, empty = "none" }: Props = $props();
  const action = new Action();
  /** The columns that have no content are hidden. */
  const isBlank = $derived(head.map((_, i) => Boolean(rows?.length) && rows!.every((row) => (row[i] ?? "") === "")));
  let visibleWidth = $state(0);
  let fullWidth = $state(0);
  /** The width that the columns needed when they last overflowed. With less space, each row is a block of labeled values. */
  let neededWidth = $state(0);
  $effect(() => {
    if (visibleWidth && fullWidth > visibleWidth + 1) neededWidth = fullWidth;
  });
</script>

<div class={["table", { stacked: visibleWidth < neededWidth }]} bind:clientWidth={visibleWidth}>
  <table aria-label={name} bind:clientWidth={fullWidth}>
    <thead>
      <tr>
        {#each head as word, i (i)}<th scope="col" class={{ blank: isBlank[i] }}>{word}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows ?? [] as row, i (i)}
        <tr>
          {#each row as cell, j (j)}
            <td class={{ blank: isBlank[j], unset: (cell ?? "") === "" }} data-label={head[j]}>
              {#if typeof cell !== "object"}
                {cell}
              {:else if cell.act}
                <button onclick={() => action.track(cell.act?.())}>{cell.text}</button>
              {:else if cell.href}
                <a href={cell.href}>{cell.text}</a>
              {:else if cell.isNode}
                <span class="node"><span class="dot {page.hue(`${cell.text}`)}"></span>{cell.text}</span>
              {:else}
                <span class={cell.tone && ["badge", cell.tone]}>{cell.text}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {:else}
        <tr><td colspan={head.length} class="empty">{rows ? empty : "unknown"}</td></tr>
      {/each}
    </tbody>
  </table>
</div>
<Message of={action} />

<style>
  td { max-width: 50em; white-space: normal; overflow-wrap: break-word; }
  .node { white-space: nowrap; }
  .empty { padding: 14px 0; }
  .blank, .stacked thead, .stacked .unset { display: none; }
  .stacked :is(table, tbody) { display: block; }
  .stacked tr { display: flex; flex-wrap: wrap; gap: 4px 16px; padding: 8px 0; border-top: 1px solid var(--line); }
  .stacked td { padding: 0; border: 0; overflow-wrap: anywhere; }
  .stacked td::before { content: attr(data-label); display: block; color: var(--faint); font-size: 11px; }
</style>
