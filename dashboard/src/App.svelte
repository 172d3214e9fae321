<script lang="ts">
  import { ago } from "./api/freshness";
  import { page } from "./page.svelte";
  import Form from "./parts/Form.svelte";
  import Help from "./parts/Help.svelte";
  import HelpPanel from "./parts/HelpPanel.svelte";
  import Cache from "./views/Cache.svelte";
  import Cluster from "./views/Cluster.svelte";
  import Events from "./views/Events.svelte";
  import Raft from "./views/Raft.svelte";

  const views = $derived(page.hello?.file ? ["raft"] : ["cluster", "raft", "cache", "events", "data"]);

  /** A warning that applies to all data on the page, or the empty string. */
  const caveat = $derived.by(() => {
    const [own, all] = [page.hello?.node, Object.keys(page.hello?.nodes ?? {}).length];
    if (page.hello?.file || page.needsPassword) return "";
    if (page.isUnmeasured) return `${own} runs an older release. Reload the page from ${own} to see current data.`;
    if (!Number.isFinite(page.feedAgeMs)) return "Waiting for current data …";
    if (!page.isCurrent) return `Not live: this page was last updated ${ago(page.feedAgeMs)}.`;
    const reached = all - page.missing.length;
    if (2 * reached > all) return "";
    const pending = page.missing.filter((node) => page.healthOf(node) === "unknown");
    if (2 * (reached + pending.length) > all) return `Waiting for current data from ${pending.join(", ")} …`;
    return `Only ${reached} of ${all} nodes respond to ${own}. This is a minority's view.`;
  });

  const hasNotice = $derived(Boolean(page.gone || page.notice || caveat));

  function travel(move: () => void) {
    if (page.view !== "cluster") page.go({}, "raft");
    move();
  }

  function injectAtLeader(fault: string) {
    const leader = page.moment().leader;
    if (page.hello?.chaos && page.isLive && leader) page.fault(fault, leader.node);
  }

  const keys: Record<string, (() => void) | undefined> = {
    ArrowLeft: () => (page.go({}, "raft"), page.step(-1)),
    ArrowRight: () => travel(() => page.step(1)),
    "[": () => travel(() => page.stepElection(-1)),
    "]": () => travel(() => page.stepElection(1)),
    "?": () => page.go({ help: page.view }),
    l: () => page.seek(),
    k: () => injectAtLeader("kill"),
    p: () => injectAtLeader("pause"),
    c: () => injectAtLeader("cut"),
    h: () => page.hello?.chaos && page.fault("heal"),
  };

  function onkeydown(event: KeyboardEvent) {
    const isTyping = (event.target as Element).matches("input:not([type=checkbox]), select, textarea, dialog, dialog *");
    if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
    const view = views[Number(event.key) - 1];
    const action = view ? () => page.go({}, view) : keys[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  }

  function logIn({ password }: Record<string, string>) {
    sessionStorage.setItem("password", password);
    location.reload();
  }
</script>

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
  <span class="faint">{page.hello?.file ? "recorded trace" : `served by ${page.hello?.node ?? "…"}`}</span>
  <Help topic={page.view} label="Help" />
</header>
<main>
  <p role="status" class="notice wide" class:callout={hasNotice} class:warn={hasNotice} class:visually-hidden={!hasNotice}>
    <span class="gone">{page.gone}</span>
    <span class:error={page.notice?.isError}>{page.notice?.text}</span>
    <span id="caveat" aria-live="off">{caveat}</span>
  </p>
  {#if page.needsPassword}
    <section>
      <h2>Enter the dashboard password</h2>
      <Form fields={["password"]} button="Log in" submit={logIn} />
    </section>
  {:else if page.view === "raft"}
    <Raft />
  {:else if page.view === "cache"}
    <Cache />
  {:else if page.view === "events"}
    <Events />
  {:else}
    <Cluster />
  {/if}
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
  .notice { margin: 0; }

  @media (max-width: 760px) {
    header { gap: 0 12px; padding: 8px 12px 0; }
    h1 { flex: 1; }
    nav { flex-basis: 100%; order: 1; }
    nav a { flex: 1; padding: 10px 0; text-align: center; }
  }
</style>
