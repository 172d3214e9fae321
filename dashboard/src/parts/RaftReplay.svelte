<!-- Plays a guided scene, a failover, or the numbered lines of a hunt. -->
<script lang="ts">
  import { page } from "../page.svelte";
  import { isSimulated, millis } from "../trace/lines";
  import { ARRIVAL, isNumbered, type Replay } from "../trace/replay";
  import Group from "./Group.svelte";
  import NodeTable from "./NodeTable.svelte";
  import Player, { closeReplay, selectedStep } from "./Player.svelte";
  import Question from "./Question.svelte";
  import SaveButton from "./SaveButton.svelte";
  import Steps from "./Steps.svelte";

  const { replay }: { replay: Replay } = $props();

  let phase = $state(1);
  const { steps, timeline } = $derived(replay);
  const hasNumbers = $derived(isNumbered(timeline));
  const timeOf = (step: number) => timeline.lines[steps[step].index].t;
  const step = $derived(
    selectedStep(steps.length, page.isLive ? 0 : steps.findLastIndex((_, i) => timeOf(i) <= Number(page.param("t")))),
  );
  const picture = $derived(replay.picture(step, phase));
  /** While a step's messages travel, the nodes are still as the previous step left them, and so is the sentence. */
  const drawn = $derived(phase < ARRIVAL ? Math.max(0, step - 1) : step);
  /** A hunt prints the simulation's own times. Other replays count from their first step. */
  const origin = $derived(hasNumbers && isSimulated(picture.t) ? 0 : timeOf(steps.length > 1 && page.param("replay").match(/^\d/) ? 1 : 0));
  const elapsed = (t: number) => millis(Math.max(0, t - origin));
  const question = $derived(timeline.notes.find((note) => note.type === "question"));

  /** Leaves the replay for the same moment in the trace, where single messages can be inspected. */
  function inspect() {
    const { t, nth } = timeline.place(steps[step].index);
    closeReplay({ replay: hasNumbers ? "off" : "", t: `${t}`, n: nth ? `${nth}` : "" });
  }

  const close = () => (hasNumbers ? inspect() : closeReplay());
</script>

<Player
  title={replay.title}
  {step}
  count={steps.length}
  text={steps[drawn].text}
  position={hasNumbers ? `Line ${steps[drawn].number} of ${steps.at(-1)?.number}` : `Step ${drawn + 1} of ${steps.length}`}
  bind:phase
  {close}
>
  {#if !page.param("scene") && !hasNumbers}<button class="small" onclick={inspect}>Inspect messages</button>{/if}
  <SaveButton {replay} />
</Player>
<Group {picture} isLive={false} actors={steps[drawn].nodes}>
  <time>at {elapsed(picture.t)}</time>
</Group>
<div class="wide cards">
  <section class="double">
    <h2>{hasNumbers ? "Lines" : "Steps"}</h2>
    {#if hasNumbers}
      <p class="faint">
        The text after => is the node's new state. A log is shown as the term of each entry, and 3@2 means the entry at
        index 3 with term 2.
      </p>
    {/if}
    <Steps {steps} step={drawn} time={(i) => elapsed(timeOf(i))} />
  </section>
  {#if question}
    <Question {question} choices={timeline.notes.filter((note) => note.type === "choice")} line={steps[drawn].number} />
  {/if}
</div>
<NodeTable moment={picture.moment} isLive={false} />

<style>
  .cards { display: flex; flex-wrap: wrap; gap: inherit; min-width: 0; }
</style>
