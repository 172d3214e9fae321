<!-- A row of text fields. If `submit` returns the result of `page.act`, the outcome appears below the fields. -->
<script lang="ts">
  import { Action, type Outcome } from "../page.svelte";
  import Message from "./Message.svelte";

  interface Props {
    fields: string[];
    button: string;
    values?: Record<string, string>;
    submit: (values: Record<string, string>) => Promise<Outcome | void> | void;
  }

  const { fields, button, values = {}, submit }: Props = $props();
  const action = new Action();

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    action.track(submit(Object.fromEntries(new FormData(event.target as HTMLFormElement)) as Record<string, string>));
  }
</script>

<form {onsubmit} aria-label={button}>
  {#each fields as name (name)}
    <label>
      {name}
      <input {name} type={name === "password" ? "password" : "text"} defaultValue={values[name] ?? ""} />
    </label>
  {/each}
  <button>{button}</button>
</form>
<Message of={action} />
