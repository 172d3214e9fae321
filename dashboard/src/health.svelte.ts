// The current faults and verdicts, derived from the feed. They describe the present even if the URL selects the past.
import { linkFaults, processFaults } from "./api/faults";
import type { RingState } from "./api/ring";
import { cacheVerdict, headline, raftVerdict, SYSTEMS, withErrors, type Verdict } from "./api/verdict";
import { page } from "./page.svelte";

/** The number of seconds over which the current load is averaged. */
const RECENT_SECONDS = 5;

/** The latest seconds are left out of the load, because some nodes have not reported them yet. */
const SETTLING_SECONDS = 2;

/** A node can appear to be alive for this long after it was killed or paused. */
const DETECTION_MS = 5_000;

class Health {
  /** The current ring while the Cache view draws it. The verdict must not contradict that picture. */
  drawnRing = $state.raw<RingState>();

  readonly systems = $derived(
    Object.keys(SYSTEMS).filter(
      (system) =>
        page.groups.includes(system) ||
        page.load.has(system) ||
        (system === "cache" && page.statistics.some((report) => report.cache)),
    ),
  );

  /** The latest second for which the load is complete. */
  readonly second = $derived(Math.floor(page.clusterMs / 1000) - SETTLING_SECONDS);

  /** The log is not trusted if the node responds, because it may have been started by other means. */
  private stopped = $derived(
    processFaults(page.local?.faults ?? [], page.clusterMs).filter(({ node }) => {
      const atMs = page.local?.faults?.findLast((each) => each.node === node)?.atMs ?? 0;
      return page.healthOf(node) !== "alive" || page.clusterMs - atMs < DETECTION_MS;
    }),
  );

  readonly faults = $derived(page.isCurrent ? [...this.stopped, ...linkFaults(page.statistics, page.clusterMs)] : []);

  readonly verdicts = $derived(this.systems.map((system): [string, Verdict] => [system, this.judge(system)]));
  readonly headline = $derived(headline(this.verdicts));

  /** Returns the current load on a system, or undefined if it is not known. */
  recent(system: string) {
    return page.isCurrent ? page.load.point(system, this.second, RECENT_SECONDS, page.hello?.nodes ?? {}) : undefined;
  }

  private judge(system: string): Verdict {
    if (!page.isCurrent || page.awaited.length) return { status: "unknown", reason: "no current data" };
    const isDown = (node: string) =>
      ["dead", "starting"].includes(page.healthOf(node)) || this.stopped.some((fault) => fault.node === node);
    const isCut = (one: string, other: string) =>
      this.faults.some(({ fault, node, to }) => fault === "cut" && ((node === one && to === other) || (node === other && to === one)));
    const starting = page.missing.filter((node) => page.healthOf(node) === "starting");
    const verdict =
      system === "cache"
        ? cacheVerdict(page.statistics, isDown, starting, this.drawnRing)
        : raftVerdict(page.present(system), isDown, isCut);
    return withErrors(verdict, this.recent(system));
  }
}

export const health = new Health();
