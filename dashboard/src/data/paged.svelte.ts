// Loads pages of data. A node limits the work of each request, so a search may need many requests to fill a page.
import { untrack } from "svelte";
import { STALE_MS } from "../api/freshness";
import { page, type Answer } from "../page.svelte";

/** A page with fewer items is extended with the following responses. */
const MIN_ITEMS = 20;
/** After this many requests the user decides whether to search further. */
const MAX_REQUESTS = 100;
const RETRY_MS = 2_000;
const NO_ROUTE = "not found on this node";

export interface Listing<T> {
  items?: T[];
  /** The cursor of the next page, or the empty string on the last page. */
  next?: string;
  total?: number;
}

interface Options {
  /** The query, including the `cursor` at which the page starts. */
  query: () => Record<string, string>;
  source: () => string | undefined;
  /** The interval at which to reload, or 0 to load once. A page that needed several requests is loaded once. */
  everyMs: () => number;
}

export class Paged<T extends Listing<unknown>> implements Answer<T> {
  private latest = $state.raw<{ value: T; node: string; at: number }>();
  private reloads = $state(0);
  private intervalMs = $state(0);
  error = $state("");
  isSearching = $state(false);
  /** Whether the search stopped at MAX_REQUESTS without filling the page. */
  isIncomplete = $state(false);

  readonly value = $derived(this.latest?.value);
  readonly node = $derived(this.latest?.node ?? "");
  readonly ageMs = $derived(this.latest ? Math.max(0, page.now - this.latest.at) : Infinity);
  readonly isLive = $derived(this.intervalMs > 0);
  readonly isStale = $derived(this.error !== "" || (this.isLive && this.ageMs > this.intervalMs + STALE_MS));

  constructor(path: string, options: Options) {
    const wanted = $derived(page.hello ? JSON.stringify(options.query()) : "");
    let previous = "";
    $effect(() => {
      void this.reloads;
      if (wanted !== previous) [this.latest, this.error, previous] = [undefined, "", wanted];
      const [query, stop] = [wanted, new AbortController()];
      if (query) untrack(() => this.follow(path, JSON.parse(query), options, stop.signal));
      return () => stop.abort();
    });
  }

  reload() {
    this.reloads++;
  }

  private async follow(path: string, query: Record<string, string>, options: Options, signal: AbortSignal) {
    while (!signal.aborted) {
      try {
        const requests = await this.load(path, query, options, signal);
        if (signal.aborted) return;
        this.intervalMs = requests === 1 ? options.everyMs() : 0;
        if (!this.intervalMs) return;
      } catch (error) {
        if (signal.aborted) return;
        const { message } = error as Error;
        this.isSearching = false;
        this.error = message === NO_ROUTE ? "This node does not run this store." : message;
      }
      await new Promise((done) => setTimeout(done, this.error ? RETRY_MS : this.intervalMs));
    }
  }

  /** Loads one page, showing each part as it arrives, and returns the number of requests. */
  private async load(path: string, query: Record<string, string>, { source }: Options, signal: AbortSignal) {
    const at = performance.now();
    let items: unknown[] = [];
    for (let requests = 1, cursor = query.cursor; ; requests++) {
      const [part, node] = await page.connection.get<T>(path, { ...query, cursor }, source());
      if (signal.aborted) return requests;
      items = [...items, ...(part.items ?? [])];
      cursor = part.next ?? "";
      const isShort = cursor !== "" && items.length < MIN_ITEMS;
      [this.latest, this.error] = [{ value: { ...part, items }, node, at }, ""];
      [this.isSearching, this.isIncomplete] = [isShort && requests < MAX_REQUESTS, isShort && requests >= MAX_REQUESTS];
      if (!this.isSearching) return requests;
    }
  }
}
