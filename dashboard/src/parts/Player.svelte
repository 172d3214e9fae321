<!-- The sentence and the controls of a replay. The URL holds the step, and the parent draws it. -->
<script lang="ts" module>
  import { prefersReducedMotion } from "svelte/motion";
  import { NO_REPLAY, page } from "../page.svelte";
  import { isShortcut } from "../shortcuts";

  const CLOSED = { ...NO_REPLAY, t: "", n: "" };

  /** Counts the replays that the user has started. A replay that is opened by its URL does not play on its own. */
  let started = $state(0);
  let played = 0;

  export function startReplay(view: string, parameters: Record<string, string>) {
    page.visit(page.link({ ...CLOSED, ...parameters }, view));
    started++;
  }

  export function closeReplay(parameters: Record<string, string> = {}) {
    page.visit(page.link({ ...CLOSED, ...parameters }));
  }

  /** Returns the zero-based step that the URL selects, out of `count` steps. */
  export function selectedStep(count: number, otherwise = 0): number {
    const given = Math.floor(Number(page.param("step")));
    return Math.max(0, Math.min(count - 1, given >= 1 ? given - 1 : otherwise));
  }
</script>

<script lang="ts">
  import { untrack, type Snippet } from "svelte";

  interface Props {
    title: string;
    step: number;
    count: number;
    text: string;
    /** Names the step, such as "Step 3 of 12". */
    position: string;
    /** Runs from 0 to 1 while the picture changes from the previous step to this step. */
    phase?: number;
    close: () => void;
    /** Further controls, next to the title. */
    children?: Snippet;
  }

  let { title, step, count, text, position, phase = $bindable(1), close, children }: Props = $props();

  const MOVE_MS = 1_800;
  const READING_MS_PER_CHARACTER = 42;

  let isPlaying = $state(false);
  let speed = $state(1);
  let card: HTMLElement;
  const isMoving = $derived(phase < 1);
  const isLast = $derived(step >= count - 1);
  const readingMs = $derived(Math.max(MOVE_MS + 800, READING_MS_PER_CHARACTER * text.length));
  const current = $derived(step);

  function seek(to: number) {
    const target = Math.max(0, Math.min(count - 1, to));
    phase = target === step + 1 && !prefersReducedMotion.current ? 0 : 1;
    page.go({ step: `${target + 1}` });
  }

  function stepTo(to: number) {
    isPlaying = false;
    seek(to);
  }

  function toggle() {
    isPlaying = !isPlaying;
    if (isPlaying) seek(isLast ? 0 : step + 1);
  }

  $effect(() => {
    if (started === played) return;
    played = started;
    isPlaying = !untrack(() => prefersReducedMotion.current);
    card.focus();
  });

  $effect(() => {
    if (!isPlaying) return;
    const next = current + 1;
    const timer = setTimeout(() => (isLast ? (isPlaying = false) : seek(next)), readingMs / speed);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (!isMoving) return;
    let before = performance.now();
    let frame = requestAnimationFrame(function advance() {
      const now = performance.now();
      phase = Math.min(1, phase + ((now - before) * speed) / MOVE_MS);
      before = now;
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  });

  const keys: Record<string, (() => void) | undefined> = {
    ArrowLeft: () => stepTo(step - 1),
    ArrowRight: () => stepTo(step + 1),
    " ": toggle,
    Escape: () => close(),
    l: () => close(),
  };

  function onkeydowncapture(event: KeyboardEvent) {
    if (!isShortcut(event) || (event.key === " " && (event.target as Element).matches("button, summary, input"))) return;
    // The page's own handler then moves to the election.
    if (page.view === "raft" && (event.key === "[" || event.key === "]")) return close();
    const action = keys[event.key];
    if (!action) return;
    event.preventDefault();
    event.stopPropagation();
    action();
  }
</script>

<svelte:window {onkeydowncapture} />

<section class="wide player" aria-label="Replay" tabindex="-1" bind:this={card}>
  <div class="heading">
    <h2>{title}</h2>
    {@render children?.()}
    <button class="small" onclick={() => close()}>Close <kbd>esc</kbd></button>
  </div>
  <p id="sentence" aria-live="polite">{text}</p>
  <div class="row">
    <button class="primary" onclick={toggle}>{isPlaying ? "Pause" : isLast ? "Play again" : "Play"}</button>
    <button onclick={() => stepTo(step - 1)} aria-disabled={step === 0}><kbd>←</kbd> Back</button>
    <button onclick={() => stepTo(step + 1)} aria-disabled={isLast}>Next <kbd>→</kbd></button>
    <select aria-label="Speed" bind:value={speed}>
      {#each [0.5, 1, 2, 4] as factor (factor)}<option value={factor}>{factor}×</option>{/each}
    </select>
    <input type="range" aria-label="Step" min="1" max={count} value={step + 1} oninput={(event) => stepTo(event.currentTarget.valueAsNumber - 1)} />
    <span id="position" class="faint">{position}</span>
  </div>
</section>

<style>
  section { border-color: var(--link); outline: none; }
  h2 { min-width: 10em; }
  #sentence { min-height: 2.8em; margin: 4px 0 10px; font-size: 19px; line-height: 1.4; overflow-wrap: anywhere; }
  .primary { min-width: 6.5em; }
  [aria-disabled="true"] { opacity: 0.6; cursor: default; }
  input { flex: 1 1 120px; padding: 0; }

  @media (max-width: 600px) {
    #sentence { min-height: 7em; font-size: 15px; }
  }
</style>
