<!-- A modal form that sends one request. It shows an error next to its button, and closes after a success.
  The request names the version of the data that the user has seen: at first the page's, and after a conflict the node's. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { Action, type Outcome } from "../page.svelte";
  import type { Current } from "../api/connection";
  import Message from "../parts/Message.svelte";
  import Conflict from "./Conflict.svelte";

  interface Props {
    /** The text of the button that opens the form. */
    label: string;
    title: string;
    button: string;
    kind?: "primary" | "danger";
    /** Receives the outcome of a successful request. */
    result: Action;
    onopen?: () => void;
    submit: (values: Record<string, string>) => Promise<Outcome>;
    done: (values: Record<string, string>) => void;
    /** Hides the button, but leaves an open form alone, so that the user's input is not lost. */
    isHidden?: boolean;
    children: Snippet;
  }

  const { label, title, button, kind, result, onopen, submit, done, isHidden, children }: Props = $props();
  const id = $props.id();
  const action = new Action();
  let isOpen = $state(false);
  let conflict = $state.raw<Current>();
  let dialog = $state<HTMLDialogElement>();

  function open() {
    onopen?.();
    action.track();
    [isOpen, conflict] = [true, undefined];
  }

  /** The second click would confirm a conflict that the user has not read. */
  function ignoreDoubleClick(event: MouseEvent) {
    if (event.detail > 1) event.preventDefault();
  }

  /** A conflict concerns one key or field. */
  function forgetOtherName({ target }: Event) {
    if (/^(key|field)$/.test((target as HTMLInputElement).name)) conflict = undefined;
  }

  async function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (action.isPending) return;
    const { ttl, unit, ...values } = Object.fromEntries(new FormData(event.target as HTMLFormElement)) as Record<string, string>;
    if (ttl) values.ttlSeconds = `${Number(ttl) * Number(unit)}`;
    const request = submit(conflict ? { ...values, seen: conflict.seen } : values);
    const outcome = await action.track(request);
    conflict = outcome?.current ?? conflict;
    // The user may have closed the form while waiting, and still has to learn the outcome.
    if (!outcome?.isError || !isOpen) result.track(request);
    if (outcome?.isError) return;
    dialog?.close();
    done(values);
  }
</script>

{#if !isHidden}<button class={kind} aria-haspopup="dialog" onclick={open}>{label}</button>{/if}
{#if isOpen}
  <dialog bind:this={dialog} aria-labelledby={id} onclose={() => (isOpen = false)} {@attach (dialog) => dialog.showModal()}>
    <h2 {id}>{title}</h2>
    <form {onsubmit} oninput={forgetOtherName} aria-label={button}>
      {@render children()}
      <div class="end"><Message of={action} /></div>
      {#if conflict}<Conflict current={conflict} {button} />{/if}
      <div class="end row">
        <button type="button" onclick={() => dialog?.close()}>Cancel</button>
        <button class={kind ?? "primary"} onclick={ignoreDoubleClick}>{button}</button>
      </div>
    </form>
  </dialog>
{/if}

<style>
  form { gap: 12px; margin-bottom: 0; }
  form > :global(label) { flex: 1 1 9em; }
  form > :global(:is(p, .full)), .end { flex-basis: 100%; min-width: 0; margin: 0; overflow-wrap: anywhere; }
  form :global(:is(input, select, textarea)) { width: 100%; }
  form :global(textarea) { font-family: var(--mono); resize: vertical; }
  form :global(p.faint) { font-size: 13px; }
  .end:not(:has(:global(:is(p, button)))) { margin-top: -12px; }
  .row { justify-content: end; }
</style>
