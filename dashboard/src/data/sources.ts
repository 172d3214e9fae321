// Chooses the node to read from during a network partition.
import type { Report } from "../api/freshness";
import { page } from "../page.svelte";
import { majority } from "../api/present";

const alive = (report?: Report) => report?.ringNodesAlive ?? 0;

/** The node that sees the most cache nodes alive is on the larger side of a network partition. */
export function cacheSource(): string | undefined {
  const fresh = page.statistics.filter((node) => node.cache && node.isFresh);
  const best = fresh.reduce<Report | undefined>((a, b) => (alive(b) > alive(a) ? b : a), undefined);
  return alive(best) > alive(fresh.find((each) => each.node === page.hello?.node)) ? best?.node : undefined;
}

/** A node reads events from its own replica, so an isolated node succeeds with old data. */
export function eventsWarning(node: string): string {
  const isLed = majority(page.present("events")).some(({ name }) => name === node);
  return isLed ? "" : `${node} may be separated from the majority, so newer data may be missing.`;
}
