<script lang="ts">
  interface Props {
    fields: string[];
    button: string;
    values?: Record<string, string>;
    submit: (values: Record<string, string>) => void;
  }

  const { fields, button, values = {}, submit }: Props = $props();

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    submit(Object.fromEntries(new FormData(event.target as HTMLFormElement)) as Record<string, string>);
  }
</script>

<form {onsubmit} aria-label={button}>
  {#each fields as name}
    <label>
      {name}
      <input {name} type={name === "password" ? "password" : "text"} defaultValue={values[name] ?? ""} />
    </label>
  {/each}
  <button>{button}</button>
</form>
