<!-- Shows the help topic that the URL selects. The text is part of the page, so it also works offline. -->
<script lang="ts">
  import { SHORTCUTS, TOPICS } from "../help";
  import { page } from "../page.svelte";
  import { savedTrace } from "../api/saved";

  const topic = $derived(TOPICS.find(({ id }) => id === page.param("help")));
</script>

{#if topic}
  <dialog aria-labelledby="help-title" onclose={() => page.go({ help: "" })} {@attach (dialog) => dialog.showModal()}>
    <form method="dialog" class="heading" {@attach (form) => void (topic.id && form.parentElement!.scrollTo(0, 0))}>
      <h2 id="help-title">{topic.title}</h2>
      <button class="small">Close</button>
    </form>
    {#each topic.paragraphs as paragraph (paragraph)}<p>{paragraph}</p>{/each}
    <h3>In the manual</h3>
    <ul>
      {#each Object.entries(topic.manual) as [title, path] (path)}
        <li>
          {#if savedTrace}
            {title}: <code>docs/{path}</code>
          {:else}
            <a href="{page.hello?.nodes[page.hello.node ?? ''] ?? ''}/manual/{path}" target="_blank">{title}</a>
          {/if}
        </li>
      {/each}
    </ul>
    <h3>Keyboard shortcuts</h3>
    <dl>
      {#each SHORTCUTS as [keys, effect] (effect)}
        <dt>{#each keys as key (key)}<kbd>{key}</kbd>{/each}</dt>
        <dd>{effect}</dd>
      {/each}
    </dl>
    <h3>All topics</h3>
    <nav class="tabs" aria-label="Help topics">
      {#each TOPICS as { id, title } (id)}
        <a href={page.link({ help: id })} aria-current={id === topic.id ? "true" : undefined}>{title}</a>
      {/each}
    </nav>
  </dialog>
{/if}

<style>
  p { margin: 10px 0; }
  ul { margin: 0; padding-left: 20px; overflow-wrap: anywhere; }
  li a { display: inline-block; padding: 2px 0; }
  dl { display: grid; grid-template-columns: auto 1fr; gap: 2px 12px; margin: 0; }
  dd { margin: 0; }
  kbd { margin-right: 4px; }
</style>
