// The requests that the nodes have completed in each recent second.

export interface Counts {
  requests: number;
  errors: number;
  /** The number of requests whose duration was measured. */
  timed: number;
  /** A histogram: the number of requests by the upper bound of their duration in microseconds. */
  latency?: Record<string, number>;
  lookups?: Lookups;
}

type Lookups = { hits: number; misses: number } | null;

/** An event of the feed: samples of one node, oldest first. */
export interface Samples {
  kind?: undefined;
  node: string;
  /** `seconds` is the time that a sample covers: more than 1 if the node was stalled, and 0 for its first sample. */
  load: { second: number; seconds?: number | null; systems: Record<string, Counts>; lookups?: Lookups }[];
}

/** The load on one system during an interval, summed over the nodes. */
export interface Point {
  /** The end of the interval, in seconds since the Unix epoch. */
  second: number;
  /** Successful requests per second. */
  throughput: number;
  errors: number;
  /** Percentiles of the latency. Undefined if no request was timed, or if a node has sent no histogram. */
  p50Ms?: number;
  p99Ms?: number;
  /** The share of the cache's lookups that found their key, or undefined if there were none. */
  hitPercent?: number;
  /** The nodes that run the system but did not report the whole interval. */
  missing: string[];
}

export const RETAINED_SECONDS = 600;

/** Percentiles cannot be averaged, so the histograms of all nodes and seconds are merged first. */
function percentiles(samples: Counts[]): Pick<Point, "p50Ms" | "p99Ms"> {
  const merged = new Map<number, number>();
  let total = 0;
  for (const { timed, latency } of samples) {
    const buckets = Object.entries(latency ?? {});
    if (timed && !buckets.length) return {};
    for (const [bound, count] of buckets) {
      merged.set(Number(bound), (merged.get(Number(bound)) ?? 0) + count);
      total += count;
    }
  }
  const sorted = [...merged].sort(([a], [b]) => a - b);
  const at = (percent: number) => {
    let seen = 0;
    const bucket = sorted.find(([, count]) => 100 * (seen += count) >= percent * total);
    return bucket && Math.max(1, bucket[0]) / 1000;
  };
  return { p50Ms: at(50), p99Ms: at(99) };
}

export class LoadHistory {
  /** The counts by system, node and second. */
  private counts = new Map<string, Map<string, Map<number, Counts>>>();

  add({ node, load }: Samples) {
    for (const { second, seconds: covered, systems, lookups } of load) {
      if (covered === 0) continue;
      for (const [system, sample] of Object.entries(systems)) {
        const counts = { ...sample, requests: sample.requests / (covered ?? 1), errors: sample.errors / (covered ?? 1) };
        const nodes = this.counts.get(system) ?? new Map<string, Map<number, Counts>>();
        const seconds = nodes.get(node) ?? new Map<number, Counts>();
        this.counts.set(system, nodes.set(node, seconds.set(second, system === "cache" ? { ...counts, lookups } : counts)));
        if (seconds.size > 2 * RETAINED_SECONDS) seconds.delete(seconds.keys().next().value!);
      }
    }
  }

  has(system: string): boolean {
    return this.counts.has(system);
  }

  /** Returns the first time from `fromMs` on for which a node has a sample, and thus was running, or else Infinity. */
  firstSampleMs(node: string, fromMs: number): number {
    const seconds = [...this.counts.values()].flatMap((nodes) => [...(nodes.get(node)?.keys() ?? [])]);
    return 1000 * Math.min(...seconds.filter((second) => second >= Math.floor(fromMs / 1000)));
  }

  /** Returns whether any node has a sample of the second that contains `atMs`. */
  covers(atMs: number): boolean {
    return [...this.counts.values()].some((nodes) => [...nodes.values()].some((seconds) => seconds.has(Math.floor(atMs / 1000))));
  }

  /**
   * Returns the load during the `length` seconds up to and including `end`, or undefined if no node has
   * reported any of them. Rates are averages over the seconds that have been reported.
   *
   * @param members the current nodes; a node that has left the cluster is not reported as missing
   */
  point(system: string, end: number, length: number, members: Record<string, unknown>): Point | undefined {
    const samples: Counts[] = [];
    const nodes = this.counts.get(system) ?? new Map<string, Map<number, Counts>>();
    const systems = [...this.counts.values()];
    const missing = new Set(Object.keys(members).filter((node) => !systems.some((each) => each.has(node))));
    let reported = 0;
    for (let second = end - length + 1; second <= end; second++) {
      const absent: string[] = [];
      for (const [node, seconds] of nodes) {
        const counts = seconds.get(second);
        if (!counts) absent.push(node);
        else samples.push(counts);
      }
      if (absent.length === nodes.size) continue;
      reported++;
      absent.filter((node) => node in members).forEach((node) => missing.add(node));
    }
    if (!reported) return undefined;
    const sum = (read: (counts: Counts) => number | undefined) => samples.reduce((all, each) => all + (read(each) ?? 0), 0);
    const errors = sum((each) => each.errors);
    const [hits, misses] = [sum((each) => each.lookups?.hits), sum((each) => each.lookups?.misses)];
    return {
      second: end,
      throughput: Math.max(0, sum((each) => each.requests) - errors) / reported,
      errors: errors / reported,
      ...percentiles(samples),
      hitPercent: hits + misses ? (100 * hits) / (hits + misses) : undefined,
      missing: [...missing],
    };
  }
}
