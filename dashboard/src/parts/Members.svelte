<!-- The cluster's members, with the progress of those that are joining or leaving. -->
<script lang="ts">
  import { page, polled } from "../page.svelte";
  import Status from "./Status.svelte";
  import Table, { type Cell } from "./Table.svelte";

  interface Member {
    name: string;
    state: string;
    address: string;
    reachable: boolean;
    waitsFor: string;
  }

  const members = polled<Member[]>(
    "members",
    () => ({}),
    1000,
    () => page.sourceFor(page.group),
  );
  // The response is empty until the node has asked its peers for the first time.
  const rows = $derived(members.value?.length ? members.value.map(row) : undefined);

  function row({ name, state, address, reachable, waitsFor }: Member): Cell[] {
    const badge: Cell = { text: state, tone: state === "voter" ? "neutral" : "warn" };
    const contact: Cell = reachable ? "yes" : { text: "no", tone: "alarm" };
    return [{ text: name, isNode: true }, badge, address, members.isStale ? "unknown" : contact, waitsFor];
  }
</script>

<section class="wide">
  <h2>Members <span class="faint">Change them with <code>trimaran member</code>.</span></h2>
  {#if !page.isLive}<p class="callout warn">This table shows the current members, not those at the selected moment.</p>{/if}
  <Status of={members} />
  <Table name="Members" head={["name", "state", "peer address", "reachable", "waits for"]} {rows} />
</section>
