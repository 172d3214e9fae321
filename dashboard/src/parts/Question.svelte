<!-- The question of a bug hunt. The page builds the command that checks an answer, so the trace holds no solution. -->
<script lang="ts">
  import type { Note } from "../trace/lines";

  const { question, choices, line }: { question: Note; choices: Note[]; line?: number } = $props();

  let rule = $state("");
</script>

<section aria-label="Question">
  <fieldset>
    <legend><h2>{question.text}</h2></legend>
    {#each choices as { key, text }, i (i)}
      <label><input type="radio" name="rule" value={key} bind:group={rule} /> <strong>{key}</strong> <span>{text}</span></label>
    {/each}
  </fieldset>
  <p>Choose a rule and go to the line that breaks it. Then check your answer with this command:</p>
  <pre id="answer">{question.command} --rule {rule || "LETTER"} --line {line}</pre>
</section>

<style>
  fieldset { min-width: 0; margin: 0; padding: 0; border: 0; }
  legend { padding: 0; }
  label { display: flex; gap: 8px; align-items: baseline; padding: 3px 0; font-size: 13px; cursor: pointer; }
  pre { user-select: all; }
</style>
