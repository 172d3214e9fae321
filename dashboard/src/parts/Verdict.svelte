<!-- Says in one line whether the cluster is serving. In the demo, it also shows whether writes were lost. -->
<script lang="ts">
  import { describeFault } from "../api/faults";
  import { ago, duration, STALE_MS } from "../api/freshness";
  import { STATUSES, SYSTEMS } from "../api/verdict";
  import { health } from "../health.svelte";
  import { count, page } from "../page.svelte";
  import Help from "./Help.svelte";

  const status = $derived(STATUSES[health.headline.status]);
  const isLoading = $derived(!Number.isFinite(page.feedAgeMs));
  const nodes = $derived(Object.keys(page.hello?.nodes ?? {}).length);

  const demo = $derived(page.local?.demo);
  const clients = $derived(Object.entries(demo?.systems ?? {}));
  const sum = (field: "acknowledged" | "failed" | "checked" | "lost") =>
    clients.reduce((total, [, results]) => total + (results[field] ?? 0), 0);
  const demoAgeMs = $derived(page.clusterMs - (demo?.atMs ?? 0));
  const checkAgeMs = $derived(page.clusterMs - Math.min(...clients.map(([, each]) => each.checkedAtMs ?? -Infinity)));
  const losses = $derived(clients.flatMap(([system, { lost }]) => (lost ? `${SYSTEMS[system]}: ${count(lost)}` : [])));
  const isChecked = $derived(Number.isFinite(checkAgeMs));
</script>

<section id="verdict" class="wide {isLoading ? 'neutral' : status.tone}" aria-label="Health">
  <div class="summary">
    <span class="symbol" aria-hidden="true">{isLoading ? "…" : status.symbol}</span>
    <div>
      <h2 aria-live="polite">{isLoading ? "Connecting to the cluster" : health.headline.text}</h2>
      <p>
        {#if page.caveat}
          <span id="caveat" class="warning">{page.caveat}</span>
        {:else}
          <span class="faint">{nodes - page.missing.length} of {nodes} {nodes === 1 ? "node is" : "nodes are"} responding.</span>
        {/if}
        {#if health.faults.length}
          <span class="error">Injected: {health.faults.slice(0, 3).map(describeFault).join(", ")}{health.faults.length > 3 ? " and more" : ""}.</span>
        {/if}
        <Help topic="cluster" />
      </p>
    </div>
  </div>
  {#if demo}
    <dl id="writes">
      <div>
        <dt>Acknowledged writes</dt>
        <dd class="number">{count(sum("acknowledged"))}</dd>
        {#if demoAgeMs > STALE_MS}
          <dd class="warning">as of {ago(demoAgeMs)}</dd>
        {:else}
          <dd>{sum("failed") ? `${count(sum("failed"))} more failed or timed out` : "no write has failed"}</dd>
        {/if}
      </div>
      <div>
        <dt>Lost</dt>
        <dd class={["number", losses.length ? "error" : isChecked && demoAgeMs <= STALE_MS && "safe"]}>
          {isChecked || losses.length ? count(sum("lost")) : "unknown"}
        </dd>
        {#if losses.length}<dd class="error">{losses.join(", ")}</dd>{/if}
        <dd>{isChecked ? `${count(sum("checked"))} read back in the last ${duration(Math.max(1000, checkAgeMs))}` : "not read back yet"}</dd>
      </div>
    </dl>
  {/if}
</section>

<style>
  section { display: flex; flex-wrap: wrap; gap: 12px 32px; align-items: center; border-left: 4px solid var(--tone); }
  .summary { display: flex; flex: 1 1 320px; gap: 14px; align-items: center; }
  .symbol { display: grid; flex: none; place-items: center; width: 40px; height: 40px; border-radius: 50%; }
  .symbol { background: var(--tone-soft); color: var(--tone); font-size: 20px; font-weight: 700; }
  h2 { margin: 0; font-size: 20px; line-height: 1.25; }
  p { margin: 0; }
  dl { display: flex; flex: 0 1 450px; gap: 16px; margin: 0; }
  dl div { flex: 1 1 auto; }
  dt, dd { margin: 0; font-size: 12px; font-variant-numeric: tabular-nums; }
  dt, dd:not([class*="number"], .warning, .error) { color: var(--faint); }
  .number { font-size: 22px; font-weight: 650; line-height: 1.2; }
  .safe { color: var(--ok); }

  @media (max-width: 600px) {
    h2 { font-size: 17px; }
  }
</style>
