<!-- The nodes and the links between them, with their faults. Selecting either opens its fault menu. -->
<script lang="ts">
  import { tick } from "svelte";
  import { countdown, describeFault, FAULT_WORDS, isProcessFault, target } from "../api/faults";
  import { health } from "../health.svelte";
  import { page } from "../page.svelte";
  import { groupName } from "../trace/words";
  import FaultMenu, { type Selection } from "./FaultMenu.svelte";
  import Help from "./Help.svelte";
  import Legend from "./Legend.svelte";
  import Message from "./Message.svelte";

  /** A larger cluster is drawn as a grid without links. */
  const MAX_NODES_WITH_LINKS = 5;
  const LEADERSHIPS = ["kv", "events", "ring"];

  const names = $derived(Object.keys(page.hello?.nodes ?? {}));
  const hasLinks = $derived(names.length <= MAX_NODES_WITH_LINKS);
  const canInject = $derived(page.hello?.chaos === true);
  const leaders = $derived(
    LEADERSHIPS.map((group) => ({ word: groupName(group), node: page.present(group).leader?.node })),
  );
  const pairs = $derived(hasLinks ? names.flatMap((node, i) => names.slice(i + 1).map((to) => ({ node, to }))) : []);

  let selected = $state.raw<Selection>();
  let opener: HTMLElement | undefined;

  /** The positions of the nodes' centers for each size of cluster, in percent. */
  const LAYOUTS = [
    [[50, 50]],
    [[18, 50], [82, 50]],
    [[50, 17], [82, 83], [18, 83]],
    [[18, 12], [82, 12], [82, 88], [18, 88]],
    [[50, 10], [85, 42], [75, 90], [25, 90], [15, 42]],
  ];
  const place = (node: string) => LAYOUTS[names.length - 1]?.[names.indexOf(node)] ?? [0, 0];

  /** The diagonals of four nodes cross in the middle, so their buttons are moved towards one end. */
  function middle({ node, to }: Required<Selection>): number[] {
    const share = names.length === 4 && names.indexOf(to) - names.indexOf(node) === 2 ? 0.35 : 0.5;
    return place(node).map((from, axis) => from + share * (place(to)[axis] - from));
  }

  const isBetween = (each: Selection, { node, to }: Selection) =>
    (each.node === node && each.to === to) || (each.node === to && each.to === node);

  function nodeState(node: string): { text: string; tone: string } {
    const pending = page.pendingFaults.find((each) => each.node === node && !each.to && each.fault !== "heal");
    const fault = health.faults.find((each) => each.node === node && isProcessFault(each.fault));
    if (fault && pending?.fault !== "resume") {
      return { text: `${FAULT_WORDS[fault.fault]} · ${countdown(fault.leftMs)}`, tone: "alarm" };
    }
    const progress = { kill: "killing", pause: "pausing", resume: "resuming", restart: "restarting" }[pending?.fault ?? ""];
    if (progress) return { text: `${progress} …`, tone: "warn" };
    const state = page.healthOf(node);
    return { text: state, tone: state === "alive" ? "ok" : state === "dead" ? "alarm" : "warn" };
  }

  function linkState(link: Required<Selection>): { text: string; look: string } {
    const fault = health.faults.find((each) => isBetween(each, link));
    if (fault) {
      const word = fault.isOneWay ? `${fault.node}→${fault.to} ${fault.fault}` : fault.fault;
      return { text: [word, countdown(fault.leftMs)].filter(Boolean).join(" · "), look: `alarm ${fault.fault}` };
    }
    const pending = page.pendingFaults.find(
      (each) =>
        ["cut", "oneway", "slow", "lossy"].includes(each.fault) &&
        (each.to ? isBetween(each, link) : [link.node, link.to].includes(each.node)),
    );
    if (pending) return { text: `${pending.fault} …`, look: "warn" };
    return { text: "", look: page.missing.includes(link.node) || page.missing.includes(link.to) ? "idle" : "" };
  }

  function select(selection: Selection, event: Event) {
    opener = event.currentTarget as HTMLElement;
    selected = selected && isBetween(selected, selection) ? undefined : selection;
  }

  async function close() {
    selected = undefined;
    await tick();
    opener?.focus({ preventScroll: true });
  }
</script>

<section id="faults">
  <div class="heading">
    <h2>Nodes</h2>
    {#if canInject}
      <button class="small" onclick={() => page.fault("heal")}>Heal all <kbd>h</kbd></button>
    {/if}
    <Help topic="faults" />
  </div>
  <p class="faint hint">
    {#if canInject}
      Select a node or a link to inject a fault.
    {:else if page.hello}
      To inject faults here, start the cluster with <code>trimaran up --chaos</code>.
    {/if}
  </p>
  <div class={["map", { grid: !hasLinks, crowded: names.length > 3 }]}>
    <svg aria-hidden="true">
      {#each pairs as link (target(link))}
        {const [[x1, y1], [x2, y2]] = $derived([place(link.node), place(link.to)])}
        {const ends = $derived({ x1: `${x1}%`, y1: `${y1}%`, x2: `${x2}%`, y2: `${y2}%` })}
        <line class={["wire", linkState(link).look, selected && isBetween(selected, link) && "chosen"]} {...ends} />
        {#if canInject}
          <!-- The link's button does the same for the keyboard. -->
          <line class="reach" role="presentation" onclick={(event) => select(link, event)} {...ends} />
        {/if}
      {/each}
    </svg>
    {#each names as node (node)}
      {const { text, tone } = $derived(nodeState(node))}
      {const leads = $derived(leaders.filter((each) => each.node === node && tone === "ok").map(({ word }) => word))}
      <button
        class={["member", page.hue(node), { leader: tone === "ok" && page.present(page.group).leader?.node === node, failed: tone === "alarm" }]}
        data-node={node}
        disabled={!canInject}
        aria-expanded={canInject ? selected?.node === node && !selected.to : undefined}
        style:left={hasLinks ? `${place(node)[0]}%` : undefined}
        style:top={hasLinks ? `${place(node)[1]}%` : undefined}
        onclick={(event) => select({ node }, event)}
      >
        <strong><span class="dot"></span>{node}</strong>
        <span class="badge {tone}">{text}</span>
        {#if leads.length}<small><b>Leader of</b>{#each leads as word (word)}<br />{word}{/each}</small>{/if}
      </button>
    {:else}
      <p class="empty loading">Waiting for the nodes to report …</p>
    {/each}
    {#each pairs as link (target(link))}
      {const { text, look } = $derived(linkState(link))}
      {#if canInject || text}
        <button
          class={["joint", look, { labelled: text }]}
          data-link="{link.node} {link.to}"
          disabled={!canInject}
          aria-label="Link {target(link)} {text}"
          aria-expanded={canInject ? selected !== undefined && isBetween(selected, link) : undefined}
          style:left="{middle(link)[0]}%"
          style:top="{middle(link)[1]}%"
          onclick={(event) => select(link, event)}
        >
          <!-- Between more than three nodes there is room only for the countdown. -->
          {(names.length > 3 ? text.split(" · ").at(-1) : text) || "⇄"}
        </button>
      {/if}
    {/each}
  </div>
  {#if selected && names.includes(selected.node)}
    {#key selected}<FaultMenu {selected} peers={hasLinks ? [] : names} {close} />{/key}
  {:else if names.length > 1 && hasLinks}
    <Legend
      items={[
        { text: "link", color: "var(--edge)", shape: "line" },
        { text: "fault requested", color: "var(--warn)", shape: "line" },
        { text: "cut (partitioned)", color: "var(--alarm)", shape: "dotted" },
        { text: "slow or lossy", color: "var(--alarm)", shape: "dashed" },
      ]}
    />
  {/if}
  {#if health.faults.length}
    <ul aria-label="Active faults">
      {#each health.faults as fault (target(fault))}
        <li>
          <strong class="error">{describeFault(fault)}</strong>
          <span class="faint">{fault.leftMs === undefined ? "" : `ends in ${countdown(fault.leftMs)}`}</span>
          {#if canInject}
            <button
              class="small"
              aria-label="{fault.to ? 'Heal' : 'Resume'} {target(fault)}"
              onclick={() => page.fault(fault.to ? "heal" : "resume", fault.node, { to: fault.to })}
            >
              {fault.to ? "Heal" : "Resume"}
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  <Message of={page.faultAction} />
</section>

<style>
  section { flex: 1 1 360px; }
  .heading, .hint { margin: 0; }
  .hint { margin-top: 4px; font-size: 13px; }
  .map { position: relative; max-width: 460px; height: 300px; margin: 14px auto; }
  .map.crowded { height: 380px; margin-block: 24px; }
  svg { position: absolute; height: 100%; }
  .wire { stroke: var(--tone, var(--edge)); stroke-width: 2; }
  .wire.idle { stroke: var(--line); }
  .wire.slow, .wire.lossy { stroke-dasharray: 9 5; }
  .wire.cut { stroke-width: 3; stroke-dasharray: 0 8; stroke-linecap: round; }
  .wire.chosen { stroke: var(--tone, var(--link)); stroke-width: 4; }
  .reach { stroke: transparent; stroke-width: 24; cursor: pointer; }
  .reach:hover { stroke: color-mix(in srgb, var(--link) 12%, transparent); }
  .map button { position: absolute; translate: -50% -50%; }
  .map button:disabled { opacity: 1; cursor: default; }
  .map button:enabled:hover { border-color: var(--link); }
  .map button[aria-expanded="true"] { border-color: var(--link); box-shadow: 0 0 0 2px var(--link); }
  .member { display: grid; justify-items: center; align-content: center; gap: 2px; width: 116px; min-height: 80px; padding: 4px 2px; }
  .member { border-radius: var(--radius); box-shadow: 0 1px 4px #0000001f; font-variant-numeric: tabular-nums; }
  .crowded .member { width: 102px; min-height: 70px; }
  .member.failed { border: 1px dashed var(--alarm); box-shadow: none; }
  .member strong { font-size: 16px; line-height: 1.2; }
  .member small { font-size: 11px; font-weight: normal; line-height: 1.15; }
  .member b { font-size: 13px; }
  .member.leader { border-color: var(--hue); background: var(--hue); color: var(--on-hue); }
  .leader .dot { display: none; }
  .joint { min-width: 28px; min-height: 28px; padding: 0; border-radius: 14px; color: var(--link); font-size: 13px; }
  .joint.labelled { padding: 0 8px; border-color: var(--tone); background: var(--tone-soft); color: var(--tone); }
  .joint.labelled { width: max-content; max-width: 96px; font-size: 12px; font-weight: 600; line-height: 1.2; }
  .map.grid { display: flex; flex-wrap: wrap; gap: 8px; max-width: none; height: auto; max-height: 380px; padding: 3px; overflow-y: auto; }
  .grid svg { display: none; }
  .map.grid button { position: static; flex: 1 0 96px; translate: none; }
  ul { margin: 10px 0 0; padding: 0; list-style: none; }
  li { display: flex; gap: 10px; align-items: center; padding: 5px 0; border-top: 1px solid var(--line); }
  li .faint { flex: 1; }
</style>
