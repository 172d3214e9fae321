<!-- A search form. Each field is a URL parameter, so that a search can be shared and undone with Back. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { dataLink } from "./links";

  interface Field {
    param: string;
    label: string;
    example?: string;
    /** The choices besides "any". */
    options?: string[];
    isNumber?: boolean;
  }

  const { store, fields }: { store: string; fields: Field[] } = $props();

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    const values = Object.fromEntries(new FormData(event.target as HTMLFormElement)) as Record<string, string>;
    location.hash = dataLink({ store, list: page.param("list"), ...values });
  }
</script>

<form {onsubmit} role="search" aria-label="Search">
  {#each fields as { param, label, example, options, isNumber } (param)}
    <label class={{ short: options || isNumber }}>
      {label}
      {#if options}
        <select name={param} value={page.param(param)}>
          <option value="">any</option>
          {#each options as option (option)}<option>{option}</option>{/each}
        </select>
      {:else}
        <input name={param} value={page.param(param)} placeholder={example} type={isNumber ? "number" : "search"} min="0" autocapitalize="off" spellcheck="false" />
      {/if}
    </label>
  {/each}
  <button>Search</button>
</form>

<style>
  label { flex: 1 1 8em; max-width: 26em; }
  label.short { flex: 0 1 6.5em; }
  input, select { width: 100%; }
</style>
