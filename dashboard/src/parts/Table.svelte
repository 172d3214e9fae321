<script lang="ts" module>
  import type { Outcome } from "../page.svelte";

  export type Tone = "ok" | "warn" | "alarm" | "neutral";

  /** Plain text, a link, a button, a badge (`tone`) or a node's name (`isNode`). Text is never interpreted as HTML. */
  export type Cell =
    | string
    | number
    | undefined
    | { text: string | number; href?: string; act?: () => Promise<Outcome | void> | void; tone?: Tone; isNode?: boolean };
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
  /** A narrow screen hides the columns that have no content. */
  const isBlank = $derived(head.map((_, i) => Boolean(rows?.length) && rows!.every((row) => (row[i] ?? "") === "")));
  let visibleWidth = $state(0);
  let fullWidth = $state(0);
</script>

<!-- A table that scrolls must be focusable, so that the arrow keys can scroll it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="table" tabindex={fullWidth > visibleWidth ? 0 : undefined} bind:clientWidth={visibleWidth}>
  <table aria-label={name} bind:clientWidth={fullWidth}>
    <thead>
      <tr>
        {#each head as word, i (i)}<th scope="col" class:blank={isBlank[i]}>{word}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows ?? [] as row, i (i)}
        <tr>
          {#each row as cell, j (j)}
            <td class:blank={isBlank[j]}>
              {#if typeof cell !== "object"}
                {cell}
              {:else if cell.act}
                <button onclick={() => action.track(cell.act?.())}>{cell.text}</button>
              {:else if cell.href}
                <a href={cell.href}>{cell.text}</a>
              {:else if cell.isNode}
                <span class="dot {page.hue(`${cell.text}`)}"></span>{cell.text}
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
  .empty { padding: 14px 0; white-space: normal; }

  @media (max-width: 600px) {
    .blank { display: none; }
  }
</style>
