// Records the ring while the page is open, in any view, so that the Cache view can replay its changes.
import type { Reply } from "./api/feed";
import { page } from "./page.svelte";
import { ringState, type RingState } from "./api/ring";
import { record, type Episode } from "./api/ringNarration";

/** The intervals between two reports while something is wrong or moving, and while the ring is stable. */
const BUSY_MS = 250;
const IDLE_MS = 3_000;

class RingHistory {
  episodes = $state.raw<Episode[]>([]);
  private latest?: RingState;

  add(reply: Reply, observer: string) {
    const [before, after] = [this.latest, ringState(reply, observer, Date.now())];
    // A node that has not received the latest table yet would appear to undo changes.
    if (before && after.version < before.version && observer !== before.observer) return;
    this.latest = after;
    if (before) this.episodes = record(this.episodes, before, after);
  }

  /** Polls the ring until the returned function is called. The Cache view polls it too, and calls `add`. */
  follow(): () => void {
    let isAsking = false;
    let askedAt = -Infinity;
    const timer = setInterval(async () => {
      const observer = this.observer();
      if (isAsking || !observer || page.view === "cache" || page.now - askedAt < (this.isBusy() ? 0 : IDLE_MS)) return;
      [isAsking, askedAt] = [true, page.now];
      const answer = await page.connection.get<Reply>("ring", {}, observer).catch(() => undefined);
      if (answer) this.add(...answer);
      isAsking = false;
    }, BUSY_MS);
    return () => clearInterval(timer);
  }

  /** The node that sees the most nodes alive is on the larger side of a network partition. */
  private observer(): string | undefined {
    const rank = ({ node, ringNodesAlive = 0 }: (typeof page.statistics)[0]) => ringNodesAlive + (node === page.hello?.node ? 0.5 : 0);
    return page.statistics.filter((each) => each.isFresh && each.ringNodesAlive).sort((a, b) => rank(b) - rank(a))[0]?.node;
  }

  private isBusy(): boolean {
    // A node rejects every request for the ring if the cache requires a password and the dashboard does not.
    if (!this.latest) return false;
    const { nodes, shards } = this.latest;
    const alive = nodes.filter((node) => node.health === "alive").length;
    const isDisputed = page.statistics.some((each) => each.isFresh && (each.ringNodesAlive ?? alive) !== alive);
    const isNewlyMissing = nodes.some((node) => node.health !== "dead" && page.missing.includes(node.name));
    return isDisputed || isNewlyMissing || shards.some((shard) => shard.isMoving || shard.isUnavailable);
  }
}

export const ringHistory = new RingHistory();
