// The state of the dashboard: the parameters in the URL, and the data received from the feed.
import { untrack } from "svelte";
import { Connection, type Current, type Rejection } from "./api/connection";
import { stopsNode } from "./api/faults";
import type { Hello, LocalReports, Statistics } from "./api/feed";
import { ago, Freshness, STALE_MS, type Report } from "./api/freshness";
import { LoadHistory } from "./api/load";
import type { Line } from "./trace/lines";
import { majority, present } from "./api/present";
import { Recording } from "./trace/recording";
import { Timeline, type Moment } from "./trace/timeline";

const FRAME_MS = 100;

/** How long the feed can take to report a fault after its injection. */
const FAULT_REPORT_MS = 700;

/** How long a notice is displayed. An injected fault has healed by then, so the notice may be out of date. */
const NOTICE_MS = 30_000;

/** The URL parameters of a replay, which belong to one view. */
export const NO_REPLAY = { scene: "", replay: "", ring: "", step: "" };

class Page {
  readonly connection = new Connection();
  private recording = new Recording();
  private latest = new Map<string, Statistics>();
  private freshness = new Freshness();
  private loadHistory = new LoadHistory();
  /** The results of `present` for the current frame. Computing one can scan the whole timeline. */
  private presents = new Map<string, Moment>();
  /** The serving node's wall clock minus the page's monotonic clock, from the message that arrived fastest. */
  private clockOffset?: number;

  /** Incremented when trace lines arrive. The recording itself is too large to be reactive state. */
  private version = $state(0);
  /** The nodes that could still send trace lines about the past at the latest frame. A crash loses a node's unsent lines. */
  private tracing = $state.raw<string[]>([]);
  private hash = $state(location.hash);
  hello = $state.raw<Hello>();
  statistics = $state.raw<Report[]>([]);
  /** The page's monotonic clock at the latest frame. */
  now = $state(performance.now());
  /** The wall clock of the serving node at the latest frame. The browser's own clock may differ. */
  clusterMs = $state(Date.now());
  local = $state.raw<LocalReports["local"]>();
  /** The outcome of the latest fault, whether a control or a key has requested it. */
  readonly faultAction = new Action();
  /** The faults that have been requested, but that the feed may not show yet. */
  pendingFaults = $state.raw<{ fault: string; node: string; to?: string }[]>([]);
  /** The node that previously served the feed, and the time at which another node replaced it. */
  private lost = $state.raw<{ node: string; replacedAt?: number }>();
  needsPassword = $state(false);

  readonly view = $derived(this.hash.slice(2).split("?")[0] || (this.hello?.file ? "raft" : "cluster"));
  private query = $derived(new URLSearchParams(this.hash.split("?")[1]));
  readonly isLive = $derived(!this.query.has("t"));
  readonly isReplaying = $derived(
    Boolean(this.view === "cache" ? this.param("ring") : this.view === "raft" && this.param("scene") + this.param("replay")),
  );
  readonly groups = $derived([...this.recorded().groups.keys()].sort());
  readonly group = $derived(this.param("group") || (this.groups.includes("kv") ? "kv" : this.groups[0]));

  /** The index of the last trace line that the displayed state includes. */
  readonly index = $derived(this.indexIn(this.group));

  /** The nodes whose trace lines for the displayed past moment have not all arrived, so that the moment may still change. */
  readonly lagging = $derived.by(() => {
    if (this.isLive || this.isReplaying || this.hello?.file || !["cluster", "raft"].includes(this.view)) return [];
    const lagging = this.timeline().lagging(this.index);
    return this.tracing.filter((node) => lagging.includes(node));
  });

  readonly feedAgeMs = $derived(this.hello?.file ? 0 : this.freshness.feedAgeMs(this.now));
  readonly isCurrent = $derived(this.feedAgeMs <= STALE_MS);

  /** The nodes that do not respond to the serving node. */
  readonly missing = $derived(Object.keys(this.hello?.nodes ?? {}).filter((node) => this.healthOf(node) !== "alive"));

  /** The nodes whose pending responses decide whether the page sees a majority. */
  readonly awaited = $derived.by(() => {
    const all = Object.keys(this.hello?.nodes ?? {}).length;
    const reached = all - this.missing.length;
    const pending = this.missing.filter((node) => this.healthOf(node) === "unknown");
    return 2 * reached <= all && 2 * (reached + pending.length) > all ? pending : [];
  });

  /** A warning that applies to all data on the page, or the empty string. */
  readonly caveat = $derived.by(() => {
    const [own, all] = [this.hello?.node, Object.keys(this.hello?.nodes ?? {}).length];
    if (this.hello?.file || this.needsPassword) return "";
    if (!Number.isFinite(this.feedAgeMs)) return "Waiting for current data …";
    if (!this.isCurrent) return `Not live: this page was last updated ${ago(this.feedAgeMs)}.`;
    const reached = all - this.missing.length;
    if (2 * reached > all) return "";
    if (this.awaited.length) return `Waiting for current data from ${this.awaited.join(", ")} …`;
    return `Only ${reached} of ${all} nodes respond to ${own}. This is a minority's view.`;
  });

  readonly gone = $derived.by(() => {
    if (!this.lost) return "";
    const { node, replacedAt } = this.lost;
    if (replacedAt === undefined) return `The connection to ${node} was lost. Looking for another node …`;
    const holds = node !== this.hello?.node && this.missing.includes(node) && this.now - replacedAt < NOTICE_MS;
    return holds ? `The connection to ${node}, which served this page, was lost. Switched to ${this.hello?.node}.` : "";
  });

  constructor() {
    addEventListener("hashchange", () => (this.hash = location.hash));
    let hasNews = false;
    setInterval(() => {
      // Data ages even when nothing arrives; only a file stays as it is.
      if (hasNews || !this.hello?.file) this.show();
      hasNews = false;
    }, FRAME_MS);
    this.connection.follow({
      received: (line) => {
        hasNews = true;
        if (line.kind === "hello") {
          this.hello = line;
          this.clockOffset = undefined;
          this.recording.reconnected();
          this.freshness.connected(line, performance.now());
          if (this.lost) this.lost = { node: this.lost.node, replacedAt: performance.now() };
        } else if (line.kind === "figures") {
          if (line.node === this.hello?.node) this.synchronize(line);
          this.latest.set(line.node, line);
        } else if (line.kind) {
          this.recording.add(line);
        } else if ("load" in line) {
          this.loadHistory.add(line);
        } else if ("local" in line) {
          this.local = line.local;
        } else if (line.contacts) {
          this.freshness.reached(line, performance.now());
        }
      },
      lost: (node) => {
        this.freshness.lost(node, performance.now());
        this.lost = { node };
      },
      needsPassword: () => (this.needsPassword = true),
    });
  }

  private synchronize({ node, t }: Statistics) {
    const wasSetBack = t < (this.latest.get(node)?.t ?? 0);
    const offset = t / 1000 - performance.now();
    this.clockOffset = wasSetBack ? offset : Math.max(offset, this.clockOffset ?? offset);
  }

  /** The load history. The calling effect runs again at every frame. */
  get load(): LoadHistory {
    void this.version;
    return this.loadHistory;
  }

  private show() {
    this.recording.settle();
    this.presents.clear();
    this.version++;
    this.now = performance.now();
    this.tracing = Object.keys(this.hello?.nodes ?? {}).filter((node) => !["dead", "starting"].includes(this.healthOf(node)));
    if (this.clockOffset !== undefined) this.clusterMs = this.now + this.clockOffset;
    this.statistics = Object.keys(this.hello?.nodes ?? {})
      .flatMap((node) => this.latest.get(node) ?? [])
      .map((statistics) => this.freshness.report(statistics, this.now));
  }

  healthOf(node: string): string {
    return this.freshness.of(node, this.now).health;
  }

  timeline(group = this.group): Timeline {
    return this.recorded().groups.get(group) ?? new Timeline();
  }

  /** Returns the recording, and makes the calling effect run again whenever the recording grows. */
  private recorded(): Recording {
    void this.version;
    return this.recording;
  }

  private indexIn(group: string): number {
    const timeline = this.timeline(group);
    const nth = group === this.group ? Number(this.param("n")) : Infinity;
    return this.isLive ? timeline.lines.length - 1 : timeline.find(Number(this.param("t")), nth);
  }

  moment(group = this.group) {
    return this.isLive && !this.hello?.file ? this.present(group) : this.timeline(group).moment(this.indexIn(group), true);
  }

  /** Returns the current state of a group, even if the URL selects an earlier moment. */
  present(group: string): Moment {
    const timeline = this.timeline(group);
    if (!this.presents.has(group)) this.presents.set(group, this.computePresent(timeline));
    return this.presents.get(group)!;
  }

  private computePresent(timeline: Timeline): Moment {
    const reports = new Map(this.statistics.map((report) => [report.node, report]));
    const recorded = timeline.moment(timeline.lines.length - 1, false);
    const nodes = recorded.nodes.filter((node) => this.hello?.file || node.name in (this.hello?.nodes ?? {}));
    return present({ ...recorded, nodes }, (node) => this.freshness.of(node, this.now), reports);
  }

  /** Returns a node of the majority to read from, or undefined if the serving node should be used. */
  sourceFor(group: string): string | undefined {
    const names = majority(this.present(group)).map((node) => node.name);
    return names.includes(this.hello?.node ?? "") ? undefined : names[0];
  }

  param(name: string): string {
    return this.query.get(name) ?? "";
  }

  /** Returns the current URL with some parameters changed. Empty parameters are omitted. */
  link(changes: Record<string, string>, view = this.view): string {
    const query = new URLSearchParams(this.query);
    Object.entries({ ...(view !== this.view && NO_REPLAY), ...changes }).forEach(([name, value]) => (value ? query.set(name, value) : query.delete(name)));
    return `#/${view}${query.size ? `?${query}` : ""}`;
  }

  /** Changes the URL within the current entry of the browser's history. */
  go(changes: Record<string, string>) {
    this.hash = this.link(changes);
    history.replaceState(history.state, "", this.hash);
  }

  /** Follows a link, so that Back returns to the current URL. */
  visit(link: string) {
    location.hash = link;
    this.hash = location.hash;
  }

  /** Shows the state after the trace line at `index`, or the live state if there is no index. */
  seek(index?: number) {
    const place = index === undefined ? undefined : this.timeline().place(index);
    const changes = { t: place ? `${place.t}` : "", n: place?.nth ? `${place.nth}` : "" };
    if (this.isLive && place) this.visit(this.link(changes));
    else this.go(changes);
  }

  step(by: 1 | -1, wanted = (line: Line) => line.notable || this.param("all") !== "") {
    const from = this.isLive ? this.index + 1 : this.index;
    const next = this.timeline().next(from, by, wanted);
    if (next !== undefined) this.seek(next);
  }

  /** Moves to the previous or next moment at which a node became leader. */
  stepElection(by: 1 | -1) {
    this.step(by, (line) => line.kind === "state" && line.role === "leader" && line.notable === true);
  }

  /** Sends an action to a node. The caller shows the outcome next to its control: see {@link Action}. */
  act(path: string, body: Record<string, string>, node = ""): Promise<Outcome> {
    return this.connection.post(path, body, node).then(
      (text) => ({ text, isError: false }),
      (error: Rejection) => ({ text: error.message, isError: true, current: error.current }),
    );
  }

  /** Sends a write to the node that a read would use now, which need not be the node that sent the displayed data. */
  async write(path: string, body: Record<string, string>, source: string | undefined): Promise<Outcome> {
    return this.act(path, body, await this.connection.reachable(source));
  }

  /** Injects a fault. A node is not asked to stop itself, because it could not respond. */
  async fault(fault: string, node = "", { to = "", seconds = "" } = {}) {
    if (this.pendingFaults.some((each) => each.fault === fault && each.node === node && each.to === to)) return;
    const others = Object.keys(this.hello?.nodes ?? {}).filter((each) => each !== node);
    // A node that has just restarted is slow to inject its first fault.
    const lastFault = (name: string) => this.local?.faults?.findLastIndex((each) => each.node === name && stopsNode(each.fault)) ?? -1;
    others.sort((a, b) => lastFault(a) - lastFault(b));
    // Right after the page has loaded, the health of the other nodes is still unknown.
    const withHealth = (health: string) => others.find((each) => this.healthOf(each) === health);
    const other = withHealth("alive") ?? withHealth("unknown");
    const pending = { fault, node, to };
    this.pendingFaults = [...this.pendingFaults, pending];
    const request = this.act("fault", { ...pending, seconds }, node === this.hello?.node && stopsNode(fault) ? other : "");
    const outcome = await this.faultAction.track(request);
    if (fault === "pause" && !outcome?.isError) this.connection.abandon(node);
    const forget = () => (this.pendingFaults = this.pendingFaults.filter((each) => each !== pending));
    setTimeout(forget, outcome?.isError ? 0 : FAULT_REPORT_MS);
  }

  /** Returns the CSS class that sets `--hue` to the color of a node. */
  hue(node: string): string {
    const number = Number(node.match(/\d+$/)?.[0] ?? 0);
    const index = number > 0 ? number - 1 : Object.keys(this.hello?.nodes ?? {}).indexOf(node);
    return `hue${Math.max(0, index) % 6}`;
  }
}

export interface Outcome {
  text: string;
  isError: boolean;
  current?: Current;
}

/** The progress and the outcome of a control's latest request. `Message` displays it. */
export class Action {
  isPending = $state(false);
  private latest = $state.raw<Outcome & { at: number }>();
  private started = 0;

  /** An error stays until the next attempt. A success is hidden after a while, because it may be out of date. */
  readonly outcome = $derived.by(() =>
    this.latest && (this.latest.isError || page.now - this.latest.at < NOTICE_MS) ? this.latest : undefined,
  );

  /** The time since the latest request was completed. */
  get ageMs(): number {
    return page.now - (this.latest?.at ?? -Infinity);
  }

  /** Tracks a result of `page.act`. Any other value only clears the previous outcome. */
  async track(request: Promise<Outcome | void> | void): Promise<Outcome | undefined> {
    const mine = ++this.started;
    [this.latest, this.isPending] = [undefined, request instanceof Promise];
    const outcome = (await request) ?? undefined;
    if (mine === this.started) [this.latest, this.isPending] = [outcome && { ...outcome, at: page.now }, false];
    return outcome;
  }
}

export const page = new Page();

/** The latest response from an API route. If a later request fails, the response is kept and marked as stale. */
export interface Answer<T> {
  readonly value: T | undefined;
  /** The node that sent the response. */
  readonly node: string;
  readonly ageMs: number;
  readonly isStale: boolean;
  readonly error: string;
}

/**
 * Polls an API route every `everyMs` milliseconds while the calling component is displayed.
 *
 * @param source returns the node to query, or undefined for the serving node
 */
export function polled<T>(
  path: string,
  query: () => Record<string, string> | undefined,
  everyMs: number,
  source: () => string | undefined,
): Answer<T> {
  let failure = $state("");
  let latest = $state.raw<{ value: T; node: string; at: number }>();
  const wanted = $derived(JSON.stringify(page.hello ? (query() ?? null) : null));
  const ageMs = $derived(latest ? page.now - latest.at : Infinity);
  $effect(() => {
    const asked = JSON.parse(wanted);
    let isShown = true;
    const ask = async () => {
      if (!isShown) return;
      try {
        const at = performance.now();
        const [value, node] = await page.connection.get<T>(path, asked, untrack(source));
        if (isShown) [latest, failure] = [{ value, node, at }, ""];
      } catch (error) {
        if (isShown) failure = (error as Error).message;
      }
      if (everyMs) setTimeout(ask, everyMs);
    };
    [latest, failure] = [undefined, ""];
    if (asked) ask();
    return () => (isShown = false);
  });
  return {
    get value() {
      return latest?.value;
    },
    get node() {
      return latest?.node ?? "";
    },
    get ageMs() {
      return ageMs;
    },
    get isStale() {
      return failure !== "" || (everyMs > 0 && ageMs > everyMs + STALE_MS);
    },
    get error() {
      return failure;
    },
  };
}

export function count(number: number | undefined): string {
  return number?.toLocaleString("en") ?? "unknown";
}

export function bytes(number: number): string {
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, number)) / 3));
  return `${(number / 1000 ** power).toFixed(power ? 1 : 0)} ${["B", "kB", "MB", "GB"][power]}`;
}
