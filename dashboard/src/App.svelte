<script lang="ts">
  import { page } from "./page.svelte";
  import Form from "./parts/Form.svelte";
  import Cache from "./views/Cache.svelte";
  import Cluster from "./views/Cluster.svelte";
  import Events from "./views/Events.svelte";
  import Raft from "./views/Raft.svelte";

  const views = $derived(page.hello?.file ? ["raft"] : ["cluster", "raft", "cache", "events"]);

  function travel(move: () => void) {
    if (page.view !== "cluster") page.go({}, "raft");
    move();
  }

  function hitLeader(fault: string) {
    const leader = page.moment().leader;
    if (page.hello?.chaos && page.isLive && leader) page.fault(fault, leader.node);
  }

  const keys: Record<string, (() => void) | undefined> = {
    ArrowLeft: () => (page.go({}, "raft"), page.step(-1)),
    ArrowRight: () => travel(() => page.step(1)),
    "[": () => travel(() => page.stepElection(-1)),
    "]": () => travel(() => page.stepElection(1)),
    l: () => page.seek(),
    k: () => hitLeader("kill"),
    p: () => hitLeader("pause"),
    c: () => hitLeader("cut"),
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
      Faults are allowed: <kbd>k</kbd> kill, <kbd>p</kbd> pause, <kbd>c</kbd> cut the leader; <kbd>h</kbd> heal
    </span>
  {/if}
  <span class="faint">{page.hello?.file ? "a recorded trace" : `served by ${page.hello?.node ?? "…"}`}</span>
</header>
<main>
  <p role="status" class="notice"><span class="gone">{page.gone}</span> {page.notice}</p>
  {#if page.needsPassword}
    <section>
      <h2>This dashboard needs its password</h2>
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
