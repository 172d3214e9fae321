// The requests that the nodes have completed in each recent second.

export interface Counts {
  requests: number;
  errors: number;
  /** The number of requests whose durations are summed in `micros`. */
  timed: number;
  micros: number;
}

/** An event of the feed: samples of one node, oldest first. */
export interface Samples {
  kind?: undefined;
  node: string;
  load: { second: number; systems: Record<string, Counts> }[];
}

/** The load on one system during an interval, summed over the nodes. */
export interface Point {
  /** The end of the interval, in seconds since the Unix epoch. */
  second: number;
  /** Successful requests per second. */
  throughput: number;
  errors: number;
  /** The mean latency, or undefined if no request was timed. */
  latencyMs?: number;
  /** The nodes that run the system but did not report the whole interval. */
  missing: string[];
}

export const RETAINED_SECONDS = 600;

export class LoadHistory {
  /** The counts by system, node and second. */
  private counts = new Map<string, Map<string, Map<number, Counts>>>();

  add({ node, load }: Samples) {
    for (const { second, systems } of load) {
      for (const [system, counts] of Object.entries(systems)) {
        const nodes = this.counts.get(system) ?? new Map<string, Map<number, Counts>>();
        const seconds = nodes.get(node) ?? new Map<number, Counts>();
        this.counts.set(system, nodes.set(node, seconds.set(second, counts)));
        if (seconds.size > 2 * RETAINED_SECONDS) seconds.delete(seconds.keys().next().value!);
      }
    }
  }

  has(system: string): boolean {
    return this.counts.has(system);
  }

  /**
   * Returns the load during the `length` seconds up to and including `end`, or undefined if no node has
   * reported any of them. Rates are averages over the seconds that have been reported.
   *
   * @param members the current nodes; a node that has left the cluster is not reported as missing
   */
  point(system: string, end: number, length: number, members: Record<string, unknown>): Point | undefined {
    const sum: Counts = { requests: 0, errors: 0, timed: 0, micros: 0 };
    const nodes = this.counts.get(system) ?? new Map<string, Map<number, Counts>>();
    const missing = new Set<string>();
    let reported = 0;
    for (let second = end - length + 1; second <= end; second++) {
      const absent: string[] = [];
      for (const [node, seconds] of nodes) {
        const counts = seconds.get(second);
        if (!counts) absent.push(node);
        else for (const field of ["requests", "errors", "timed", "micros"] as const) sum[field] += counts[field];
      }
      if (absent.length === nodes.size) continue;
      reported++;
      absent.filter((node) => node in members).forEach((node) => missing.add(node));
    }
    if (!reported) return undefined;
    return {
      second: end,
      throughput: Math.max(0, sum.requests - sum.errors) / reported,
      errors: sum.errors / reported,
      latencyMs: sum.timed ? sum.micros / sum.timed / 1000 : undefined,
      missing: [...missing],
    };
  }
}
