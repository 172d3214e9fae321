// What the page shows: the address, and what the feed has brought.
import { Connection, type Figures, type Hello } from "./api/connection";
import type { Line } from "./trace/lines";
import { Recording } from "./trace/recording";
import { Timeline } from "./trace/timeline";

const FRAME_MS = 100;

class Page {
  readonly connection = new Connection();
  private recording = new Recording();
  private latest = new Map<string, Figures>();

  /** Counts up when lines have come; the recording itself is too large to be watched. */
  private version = $state(0);
  private hash = $state(location.hash);
  hello = $state.raw<Hello>();
  figures = $state.raw<Figures[]>([]);
  notice = $state("");
  gone = $state("");
  needsPassword = $state(false);

  readonly view = $derived(this.hash.slice(2).split("?")[0] || (this.hello?.file ? "raft" : "cluster"));
  private query = $derived(new URLSearchParams(this.hash.split("?")[1]));
  readonly isLive = $derived(!this.query.has("t"));
  readonly groups = $derived([...this.recorded().groups.keys()].sort());
  readonly group = $derived(this.param("group") || (this.groups.includes("kv") ? "kv" : this.groups[0]));

  /** The line up to which the group is shown. */
  readonly index = $derived(this.indexIn(this.group));

  constructor() {
    addEventListener("hashchange", () => (this.hash = location.hash));
    let hasNews = false;
    let lost = "";
    setInterval(() => {
      if (hasNews) this.show();
      hasNews = false;
    }, FRAME_MS);
    this.connection.follow({
      got: (line) => {
        hasNews = true;
        if (line.kind === "hello") {
          this.hello = line;
          this.recording.reconnected();
          if (lost) this.gone = `${lost}, which served this page, is gone. ${line.node} goes on.`;
        } else if (line.kind === "figures") {
          this.latest.set(line.node, line);
        } else if (line.kind) {
          this.recording.add(line);
        }
      },
      lost: (node, health) => {
        this.recording.ended(node, health);
        hasNews = true;
        lost = node;
        this.gone = `${node}, which served this page, is gone. Looking for another node …`;
      },
      needsPassword: () => (this.needsPassword = true),
    });
  }

  private show() {
    this.recording.settle();
    this.version++;
    this.figures = Object.keys(this.hello?.nodes ?? {}).flatMap((node) => this.latest.get(node) ?? []);
  }

  timeline(group = this.group): Timeline {
    return this.recorded().groups.get(group) ?? new Timeline();
  }

  /** Whoever reads the recording by this is run again when it has grown. */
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
    return this.timeline(group).moment(this.indexIn(group));
  }

  param(name: string): string {
    return this.query.get(name) ?? "";
  }

  /** The address with some parameters changed; an empty one is left out. */
  link(changes: Record<string, string>, view = this.view): string {
    const query = new URLSearchParams(this.query);
    Object.entries(changes).forEach(([name, value]) => (value ? query.set(name, value) : query.delete(name)));
    return `#/${view}${query.size ? `?${query}` : ""}`;
  }

  go(changes: Record<string, string>, view = this.view) {
    this.hash = this.link(changes, view);
    history.replaceState(null, "", this.hash);
  }

  /** Shows the moment after a line; without one, the present. */
  seek(index?: number) {
    const place = index === undefined ? undefined : this.timeline().place(index);
    this.go({ t: place ? `${place.t}` : "", n: place?.nth ? `${place.nth}` : "" });
  }

  step(by: 1 | -1, wanted = (line: Line) => line.notable || this.param("all") !== "") {
    const from = this.isLive ? this.index + 1 : this.index;
    const next = this.timeline().next(from, by, wanted);
    if (next !== undefined) this.seek(next);
  }

  /** To the moment at which a node became leader. */
  stepElection(by: 1 | -1) {
    this.step(by, (line) => line.kind === "state" && line.role === "leader" && line.notable === true);
  }

  /** Asks a node to do something, and tells what came of it. */
  async act(path: string, body: Record<string, string>, node = "") {
    this.notice = await this.connection.post(path, body, node).catch((error: Error) => error.message);
  }

  /** A fault goes through another node than its victim, which might not answer any more. */
  fault(fault: string, node = "") {
    const others = this.moment().nodes.filter((each) => each.name !== node && each.health === "alive");
    const isOwn = node === this.hello?.node;
    return this.act("fault", { fault, node }, isOwn ? others[0]?.name : "");
  }
}

export const page = new Page();

/** The answer of a route, asked again every so often while its component is shown. */
export function polled<T>(path: string, query: () => Record<string, string> | undefined, everyMs: number) {
  let trouble = $state("");
  let value = $state.raw<T>();
  const wanted = $derived(JSON.stringify(query() ?? null));
  $effect(() => {
    const asked = JSON.parse(wanted);
    let isShown = true;
    const ask = async () => {
      if (!isShown) return;
      try {
        const answer = await page.connection.get<T>(path, asked);
        if (isShown) [value, trouble] = [answer, ""];
      } catch (error) {
        if (isShown) trouble = (error as Error).message;
      }
      if (everyMs) setTimeout(ask, everyMs);
    };
    [value, trouble] = [undefined, ""];
    if (asked) ask();
    return () => (isShown = false);
  });
  return {
    get value() {
      return value;
    },
    get error() {
      return trouble;
    },
  };
}

export function count(number: number | undefined): string {
  return number?.toLocaleString("en") ?? "";
}

export function bytes(number: number): string {
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, number)) / 3));
  return `${(number / 1000 ** power).toFixed(power ? 1 : 0)} ${["B", "kB", "MB", "GB"][power]}`;
}
