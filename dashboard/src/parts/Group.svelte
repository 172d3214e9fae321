<!-- One moment of a Raft group: its nodes and messages, next to its logs. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Picture } from "../trace/replay";
  import Help from "./Help.svelte";
  import Legend from "./Legend.svelte";
  import Scene from "./Scene.svelte";
  import Strips from "./Strips.svelte";

  interface Props {
    picture: Picture;
    isLive: boolean;
    actors?: string[];
    /** Shown next to the title of the nodes. */
    children: Snippet;
  }

  const { picture, isLive, actors, children }: Props = $props();
  const { moment, flights, progress } = $derived(picture);
  const hasTimers = $derived([...progress.values()].some((each) => each.timer));
</script>

<section>
  <div class="heading">
    <h2>Nodes and messages</h2>
    {@render children()}
  </div>
  <Scene {moment} {flights} {progress} {actors} hasLabels={!isLive} name="The nodes, and the messages in flight" />
  <Legend
    items={[
      { text: hasTimers ? "time left on the election timer" : "no election timer recorded", color: "var(--faint)", shape: "ring" },
      { text: "granted or stored", color: "var(--ok)", shape: "line" },
      { text: "denied", color: "var(--warn)", shape: "line" },
      { text: "fault, or lost (×)", color: "var(--alarm)", shape: "dotted" },
    ]}
  />
</section>
<section>
  <div class="heading">
    <h2>Logs</h2>
    <Help topic="raft" />
  </div>
  <Strips {moment} {isLive} />
  <Legend
    items={[
      { text: "committed", color: "var(--ok)", shape: "outline" },
      { text: "not known to be committed", color: "var(--edge)", shape: "dashed" },
      { text: "conflicts with the leader's log", color: "var(--alarm)", shape: "outline" },
      { text: "last known", color: "var(--line)", shape: "box" },
      { text: "not recorded", color: "var(--warn)", shape: "dotted" },
    ]}
  />
  <p class="faint">
    Each box is an entry, and shows the term in which it was created. The leader keeps two numbers for each follower:
    the match index (▲) is the last entry that the follower has confirmed, and the next index (△) is the next entry to send.
  </p>
</section>

<style>
  h2 { white-space: nowrap; }
  p { font-size: 12px; }
</style>
