// Rates per second from the counters of the caches.
import type { Report } from "./freshness";

/** Counters are sampled once a second, so a shorter window would mostly show the sampling. */
const WINDOW_MICROS = 5_000_000;
const MIN_WINDOW_MICROS = 1_500_000;

interface Sample {
  t: number;
  run?: string;
  counters: Record<string, number>;
}

/** Each node's rate comes from its own counters and clock, within one incarnation of its process. */
export class Rates {
  private samples = new Map<string, Sample[]>();

  add(reports: Report[]) {
    for (const { node, t, run, cache, isFresh } of reports) {
      if (!cache || !isFresh) {
        this.samples.delete(node);
        continue;
      }
      const kept = (this.samples.get(node) ?? []).filter(
        (each) => each.run === run && t - each.t <= WINDOW_MICROS && each.counters.commands <= cache.commands,
      );
      this.samples.set(node, kept.at(-1)?.t === t ? kept : [...kept, { t, run, counters: cache }]);
    }
  }

  /** The sum over the nodes that answer; null until each of them has been sampled for long enough. */
  perSecond(counter: string): number | null {
    let sum = 0;
    for (const samples of this.samples.values()) {
      const [first, last] = [samples[0], samples[samples.length - 1]];
      if (last.t - first.t < MIN_WINDOW_MICROS) return null;
      sum += (Math.max(0, last.counters[counter] - first.counters[counter]) * 1e6) / (last.t - first.t);
    }
    return this.samples.size ? sum : null;
  }
}
