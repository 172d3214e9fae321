<script lang="ts">
  import { STATUSES } from "./api/verdict";
  import { health } from "./health.svelte";
  import { page } from "./page.svelte";
  import { isShortcut } from "./shortcuts";
  import Form from "./parts/Form.svelte";
  import Help from "./parts/Help.svelte";
  import HelpPanel from "./parts/HelpPanel.svelte";
  import Leader from "./parts/Leader.svelte";
  import Message from "./parts/Message.svelte";
  import ReplayOffer from "./parts/ReplayOffer.svelte";
  import Cache from "./views/Cache.svelte";
  import Cluster from "./views/Cluster.svelte";
  import Data from "./views/Data.svelte";
  import Events from "./views/Events.svelte";
  import Raft from "./views/Raft.svelte";

  /** How long the outcome of a keyboard shortcut is shown. */
  const TOAST_MS = 8_000;

  const views = $derived(page.hello?.file ? ["raft"] : ["cluster", "raft", "cache", "events", "data"]);

  const isCluster = $derived(page.view === "cluster" || !views.includes(page.view));
  const status = $derived(STATUSES[health.headline.status]);

  const showsRaft = $derived(isCluster || page.view === "raft");

  function stepBack() {
    if (page.view !== "raft") page.visit(page.link({}, "raft"));
    page.step(-1);
  }

  function injectAtLeader(fault: string) {
    const leader = page.moment().leader;
    // An election can be faster than a double click.
    if (!page.hello?.chaos || !page.isLive || page.pendingFaults.some((each) => each.fault === fault)) return;
    const text = "No fault was injected, because no leader is known. Try again when there is one.";
    if (leader) page.fault(fault, leader.node);
    else page.faultAction.track(Promise.resolve({ text, isError: true }));
  }

  type Keys = Record<string, (() => void) | undefined>;
  const commonKeys: Keys = { "?": () => page.visit(page.link({ help: page.view })), l: () => page.seek() };
  const timeKeys: Keys = { ArrowLeft: stepBack, ArrowRight: () => page.step(1), "[": () => page.stepElection(-1), "]": () => page.stepElection(1) };
  const faultKeys: Keys = {
    k: () => injectAtLeader("kill"),
    p: () => injectAtLeader("pause"),
    c: () => injectAtLeader("cut"),
    h: () => page.hello?.chaos && page.fault("heal"),
  };

  function onkeydown(event: KeyboardEvent) {
    if (!isShortcut(event)) return;
    const view = views[Number(event.key) - 1];
    const keys = { ...commonKeys, ...(showsRaft && timeKeys), ...(showsRaft && !page.isReplaying && !event.repeat && faultKeys) };
    const action = view ? () => page.visit(page.link({}, view)) : keys[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  }

  function logIn({ password }: Record<string, string>) {
    sessionStorage.setItem("password", password);
    location.reload();
  }
</script>

<svelte:head>
  <title>{page.hello?.file || !health.verdicts.length ? "Trimaran" : `Trimaran: ${status.word.toLowerCase()}`}</title>
</svelte:head>
<svelte:window {onkeydown} />

<header>
  <h1>Trimaran</h1>
  <nav aria-label="Views">
    {#each views as view, i (view)}
      <a href={page.link({}, view)} aria-current={view === page.view ? "page" : undefined}>
        {view[0].toUpperCase() + view.slice(1)}
        <kbd>{i + 1}</kbd>
      </a>
    {/each}
  </nav>
  {#if page.hello && !page.hello.file}
    <a class="badge {status.tone}" href={page.link({}, "cluster")} title={health.headline.text}>
      {status.symbol}
      {page.isLive && !page.isReplaying ? status.word : `Now: ${status.word.toLowerCase()}`}
    </a>
  {/if}
  <span class="faint">{page.hello?.file ? "recorded trace" : `served by ${page.hello?.node ?? "…"}`}</span>
  <Help topic={page.view} label="Help" />
</header>
<div class="bars">
  {#if showsRaft && page.groups.length && !page.hello?.file && !page.isReplaying}
    <Leader kill={() => injectAtLeader("kill")} />
  {/if}
  <ReplayOffer />
</div>
<main>
  {#if page.caveat && !isCluster}<p id="caveat" class="callout warn wide">{page.caveat}</p>{/if}
  {#if page.needsPassword}
    <section>
      <h2>Enter the dashboard password</h2>
      {#if sessionStorage.getItem("password") !== null}<p class="callout alarm" role="alert">The node has rejected that password.</p>{/if}
      <Form fields={["password"]} button="Log in" submit={logIn} />
    </section>
  {:else if page.view === "raft"}
    <Raft />
  {:else if page.view === "cache"}
    <Cache />
  {:else if page.view === "events"}
    <Events />
  {:else if page.view === "data"}
    <Data />
  {:else}
    <Cluster />
  {/if}
  <div class="dock wide">
    <div class="notice">
      <div role="status" class="gone">{#if page.gone && !page.isReplaying}<p class="callout warn">{page.gone}</p>{/if}</div>
      {#if page.lagging.length}
        <p id="lagging" class="callout warn">This moment may still change. Waiting for the trace of {page.lagging.join(", ")} …</p>
      {/if}
      <!-- The Cluster view shows this outcome below its nodes, where an error could be off the screen. -->
      {#if (!isCluster || page.faultAction.outcome?.isError) && (page.faultAction.isPending || page.faultAction.ageMs < TOAST_MS)}
        <Message of={page.faultAction} />
      {/if}
    </div>
  </div>
</main>
<HelpPanel />

<style>
  header { display: flex; flex-wrap: wrap; gap: 0 20px; align-items: center; padding: 0 max(24px, 50vw - 716px); }
  header { background: var(--card); border-bottom: 1px solid var(--line); }
  nav { display: flex; flex: 1; }
  nav a { padding: 14px 14px 12px; border-bottom: 2px solid transparent; color: var(--faint); }
  nav a { font-weight: 550; text-decoration: none; white-space: nowrap; }
  nav a:hover { color: var(--ink); }
  nav a[aria-current] { border-color: var(--link); color: var(--link); }
  nav kbd { margin-left: 2px; border-color: var(--line); }
  header .badge { padding: 2px 10px; text-decoration: none; }
  .bars { display: flex; flex-wrap: wrap; }
  .bars:has(:global(aside)) { margin-bottom: -10px; }
  #caveat { margin: 0; }
  /* The dock is at the end of the page, so that a new notice moves no control from under the pointer. */
  .dock { position: sticky; z-index: 10; bottom: 12px; min-width: 0; pointer-events: none; }
  .notice { width: fit-content; max-width: 460px; margin-left: auto; }
  .notice :global(p) { padding: 8px 12px; border-radius: 6px; background: var(--tone-soft, var(--card)); box-shadow: 0 2px 12px #0004; }

  @media (max-width: 760px) {
    header { gap: 0 8px; font-size: 13px; padding: 8px 12px 0; }
    .bars:has(:global(aside)) { margin-bottom: -6px; }
    h1 { flex: 1; }
    nav { flex-basis: 100%; order: 1; }
    nav a { flex: 1; padding: 10px 0; text-align: center; }
  }
</style>
