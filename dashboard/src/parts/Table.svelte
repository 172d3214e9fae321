<script lang="ts" module>
  /** Plain text, a link or a button. The text is never interpreted as HTML. */
  export type Cell = string | number | undefined | { text: string | number; href?: string; act?: () => void };
</script>

<script lang="ts">
  /** Without `rows` the content is unknown, which is not the same as empty. */
  const { name, head, rows }: { name: string; head: string[]; rows: Cell[][] | undefined } = $props();
</script>

<table aria-label={name}>
  <thead>
    <tr>
      {#each head as word}<th scope="col">{word}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows ?? [] as row}
      <tr>
        {#each row as cell}
          <td>
            {#if typeof cell !== "object"}
              {cell}
            {:else if cell.act}
              <button onclick={cell.act}>{cell.text}</button>
            {:else}
              <a href={cell.href}>{cell.text}</a>
            {/if}
          </td>
        {/each}
      </tr>
    {:else}
      <tr><td colspan={head.length} class="faint">{rows ? "none" : "unknown"}</td></tr>
    {/each}
  </tbody>
</table>
