// Loads pages of data. A node limits the work of each request, so a search may need many requests to fill a page.
import { untrack } from "svelte";
import { STALE_MS } from "../api/freshness";
import { page, type Answer } from "../page.svelte";

/** A page with fewer items is extended with the following responses. */
const MIN_ITEMS = 20;
/** After this many requests the user decides whether to search further. */
const MAX_REQUESTS = 100;
const RETRY_MS = 2_000;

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

export interface Loaded<T> {
  value: T;
  node: string;
  /** When the request was sent. */
  at: number;
}

export class Paged<T extends Listing<unknown>> implements Answer<T> {
  latest = $state.raw<Loaded<T>>();
  /** When the data was last known to be out of date, because the query has changed or the user has written. */
  outdatedAt = $state(0);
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

  constructor(
    private path: string,
    private options: Options,
  ) {
    const wanted = $derived(page.hello ? JSON.stringify(options.query()) : "");
    let previous = "";
    $effect(() => {
      void this.reloads;
      this.outdatedAt = performance.now();
      if (wanted !== previous) [this.latest, this.error, previous] = [undefined, "", wanted];
      const [query, stop] = [wanted, new AbortController()];
      if (query) untrack(() => this.follow(path, JSON.parse(query), options, stop.signal));
      return () => stop.abort();
    });
  }

  reload() {
    this.reloads++;
  }

  /** The cursor of the page before this one, if the user has come from there. It survives a reload. */
  get previous(): string | null {
    return sessionStorage.getItem(this.keyOf(this.options.query().cursor));
  }

  rememberPathTo(next: string) {
    sessionStorage.setItem(this.keyOf(next), this.options.query().cursor);
  }

  private keyOf(cursor: string): string {
    return `${this.path} ${JSON.stringify({ ...this.options.query(), cursor })}`;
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
        this.isSearching = false;
        this.error = (error as Error).message;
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
