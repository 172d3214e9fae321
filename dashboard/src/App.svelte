<script lang="ts">
  import { ago } from "./api/freshness";
  import { page } from "./page.svelte";
  import Form from "./parts/Form.svelte";
  import Cache from "./views/Cache.svelte";
  import Cluster from "./views/Cluster.svelte";
  import Events from "./views/Events.svelte";
  import Raft from "./views/Raft.svelte";

  const views = $derived(page.hello?.file ? ["raft"] : ["cluster", "raft", "cache", "events"]);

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
    l: () => page.seek(),
    k: () => injectAtLeader("kill"),
    p: () => injectAtLeader("pause"),
    c: () => injectAtLeader("cut"),
    h: () => page.hello?.chaos && page.fault("heal"),
  };

  function onkeydown(event: KeyboardEvent) {
    const isTyping = (event.target as Element).matches("input:not([type=checkbox]), select");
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
    {#each views as view, i}
      <a href={page.link({}, view)} aria-current={view === page.view ? "page" : undefined}>
        <kbd>{i + 1}</kbd>
        {view[0].toUpperCase() + view.slice(1)}
      </a>
    {/each}
  </nav>
  {#if page.hello?.chaos}
    <span class="chaos">
      Inject a fault: <kbd>k</kbd> kill, <kbd>p</kbd> pause or <kbd>c</kbd> isolate the leader; <kbd>h</kbd> heal
    </span>
  {/if}
  <span class="faint">{page.hello?.file ? "recorded trace" : `served by ${page.hello?.node ?? "…"}`}</span>
</header>
<main>
  <p role="status" class="notice">
    <span class="gone">{page.gone}</span>
    <span class:warning={page.notice?.isError}>{page.notice?.text}</span>
    <span id="caveat" class="warning" aria-live="off">{caveat}</span>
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
