<script lang="ts" module>
  /** A node, or the link between two nodes. */
  export interface Selection {
    node: string;
    to?: string;
  }

  const DURATIONS = { 10: "10 s", 30: "30 s", 120: "2 min", 600: "10 min" };

  /** The chosen duration is kept for the next fault. */
  let seconds = $state("30");

  /** The label and the effect of each fault. The main faults are shown first. */
  const NODE_FAULTS = {
    kill: ["Kill", "Send SIGKILL, and restart the node when the fault ends."],
    pause: ["Pause", "Freeze the process with SIGSTOP."],
    cut: ["Isolate", "Partition the node from all others. Clients can still reach it."],
    oneway: ["Drop outgoing", "Drop the messages that the node sends."],
    slow: ["Slow down", "Delay the node's messages by 200 ms in each direction."],
    lossy: ["Lose messages", "Drop 30% of the node's messages in each direction."],
    restart: ["Restart", "Kill the node and start it again at once."],
    resume: ["Resume", "End a kill or a pause."],
    heal: ["Heal", "End all faults of the node."],
  };
</script>

<!-- The faults that can be injected into the selected node or link. -->
<script lang="ts">
  import { page } from "../page.svelte";

  interface Props {
    selected: Selection;
    /** The nodes to offer as the other end of a link, if the links are not drawn. */
    peers: string[];
    close: () => void;
  }

  const { selected, peers, close }: Props = $props();

  let peer = $state("");
  const node = $derived(selected.node);
  const to = $derived(selected.to ?? peer);
  const title = $derived(to ? `Link between ${node} and ${to}` : `Node ${node}`);
  const choices = $derived(
    to
      ? [
          { fault: "cut", from: node, label: "Partition", effect: "Drop all messages in both directions." },
          { fault: "slow", from: node, label: "Slow down", effect: "Delay messages by 200 ms in each direction." },
          { fault: "lossy", from: node, label: "Lose messages", effect: "Drop 30% of the messages." },
          { fault: "oneway", from: node, label: `Drop ${node}→${to}`, effect: `Drop the messages from ${node}.` },
          { fault: "oneway", from: to, label: `Drop ${to}→${node}`, effect: `Drop the messages from ${to}.` },
          { fault: "heal", from: node, label: "Heal", effect: "End the fault of this link." },
        ]
      : Object.entries(NODE_FAULTS).map(([fault, [label, effect]]) => ({ fault, from: node, label, effect })),
  );
  const mainCount = $derived(to ? 1 : 3);

  function inject({ fault, from }: { fault: string; from: string }) {
    const isTimed = !["restart", "resume", "heal"].includes(fault);
    page.fault(fault, from, { to: to && (from === node ? to : node), seconds: isTimed ? seconds : "" });
    close();
  }
</script>

<svelte:window onkeydown={(event) => event.key === "Escape" && !page.param("help") && close()} />

<div role="group" aria-label={title} {@attach (menu) => menu.querySelector<HTMLElement>("button.danger")?.focus()}>
  <div class="heading">
    <h3>{title}</h3>
    <label>
      for
      <select aria-label="Duration" bind:value={seconds}>
        {#each Object.entries(DURATIONS) as [value, text] (value)}<option {value}>{text}</option>{/each}
      </select>
    </label>
    <button class="small quiet" onclick={close}>Close</button>
  </div>
  {#if peers.length}
    <p>
      <select aria-label="Target" bind:value={peer}>
        <option value="">The node and all its links</option>
        {#each peers.filter((each) => each !== node) as each (each)}<option value={each}>The link to {each}</option>{/each}
      </select>
    </p>
  {/if}
  {#each [choices.slice(0, mainCount), choices.slice(mainCount)] as row, i (i)}
    <p class={["row", { main: i === 0 }]}>
      {#each row as choice (choice.label)}
        <button class={i ? "small" : "danger"} data-fault={choice.fault} title={choice.effect} onclick={() => inject(choice)}>
          {choice.label}
        </button>
      {/each}
    </p>
  {/each}
</div>

<style>
  [role="group"] { padding: 10px 12px 6px; border: 1px solid var(--link); border-radius: var(--radius); }
  label { color: var(--faint); }
  select { min-height: 26px; padding: 1px 4px; }
  .row { gap: 6px; margin: 8px 0; }
  .main button { flex: 1; font-weight: 600; }
</style>
