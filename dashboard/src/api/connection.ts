import type { Line } from "../trace/lines";

/** A feed that is silent for so long has a node that hangs. */
const PATIENCE_MS = 2_000;

export interface Hello {
  kind: "hello";
  node?: string;
  nodes: Record<string, string>;
  chaos?: boolean;
  file?: boolean;
  /** The node's monotonic clock, in milliseconds. */
  now?: number;
}

/** When the serving node last asked another node, and last got an answer, by the clock of `now`. */
export interface Contact {
  health: string;
  asked: number | null;
  answered: number | null;
}

/** Ends a batch of the feed: everything that the serving node knew at `now` has been sent. */
export interface Checkpoint {
  kind?: undefined;
  now: number;
  contacts: Record<string, Contact>;
}

/** A reply of the cache. */
export type Reply = string | number | Reply[];

export interface Figures {
  kind: "figures";
  node: string;
  t: number;
  /** Identifies the incarnation of the process. */
  run?: string;
  /** How long before `t` the figures were gathered. */
  ageMs?: number;
  cache?: Record<string, number>;
  ringNodesAlive?: number;
  cacheTrouble?: string;
  hot?: Reply[][];
  big?: Reply[][];
  events?: number;
  streams?: number;
  groups?: Record<string, string | number>[];
  projections?: { name: string; state: string; position: number; quarantined: number; atMs: number }[];
}

export interface Listener {
  got(line: Hello | Figures | Checkpoint | Line): void;
  lost(node: string, health: "unreachable" | "silent"): void;
  needsPassword(): void;
}

/** A map of the cache: names and values in turn. */
export function fields(reply: Reply): Record<string, Reply> {
  const words = reply as Reply[];
  return Object.fromEntries(words.flatMap((word, i) => (i % 2 ? [] : [[word, words[i + 1]]])));
}

/** Talks to the node that served the page, and to the next when that one is gone. */
export class Connection {
  private hello?: Hello;
  private base = ".";

  private headers(): HeadersInit {
    const password = sessionStorage.getItem("password");
    const bytes = new TextEncoder().encode(`:${password}`);
    return password === null ? {} : { Authorization: `Basic ${btoa(String.fromCharCode(...bytes))}` };
  }

  async follow(listener: Listener) {
    for (let turn = 0; ; turn++) {
      let node: string | undefined;
      const heard = (line: Hello | Figures | Checkpoint | Line) => {
        if (line.kind === "hello") [this.hello, node] = [line, line.node];
        listener.got(line);
      };
      const end = await this.read(heard).catch((error: Error) => error.name);
      if (end === 401) return listener.needsPassword();
      if (this.hello?.file) return;
      if (node) listener.lost(node, end === "AbortError" ? "silent" : "unreachable");
      else await new Promise((done) => setTimeout(done, 200));
      const names = Object.keys(this.hello?.nodes ?? {});
      if (node) turn = names.indexOf(node);
      this.base = this.hello?.nodes[names[(turn + 1) % names.length]] ?? ".";
    }
  }

  /** Reads server-sent events by `fetch`, since an EventSource cannot send a password. */
  private async read(heard: Listener["got"]): Promise<number> {
    const stop = new AbortController();
    let timer = 0;
    const watch = (ms: number) => {
      // A timer that fires late means that this page was busy, not that the node was silent.
      const lateAt = performance.now() + 1.25 * ms;
      timer = window.setTimeout(() => (performance.now() > lateAt ? watch(ms) : stop.abort()), ms);
    };
    watch(2 * PATIENCE_MS);
    const answer = await fetch(`${this.base}/api/feed`, { headers: this.headers(), signal: stop.signal });
    if (!answer.ok) return answer.status;
    const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const events = (rest + part.value).split("\n\n");
      rest = events.pop()!;
      events.forEach((event) => heard(JSON.parse(event.slice("data: ".length))));
      clearTimeout(timer);
      if (!this.hello?.file) watch(PATIENCE_MS);
    }
    return answer.status;
  }

  /**
   * Asks the preferred node, and returns the answer with the name of the node that gave it. The node of
   * the feed answers instead if the other one cannot be reached, as through a tunnel.
   */
  async get<T>(path: string, query: Record<string, string>, preferred = ""): Promise<[T, string]> {
    const rest = `/api/${path}?${new URLSearchParams(query)}`;
    const other = preferred === this.hello?.node ? undefined : this.hello?.nodes[preferred];
    const answer = other && (await this.call<T>(other + rest, {}, PATIENCE_MS).catch(() => undefined));
    if (answer) return [answer, preferred];
    const own = this.hello?.node ?? "";
    return [await this.call<T>(this.base + rest, {}), own];
  }

  /** Asks the node of the feed, or the one that is named. */
  async post(path: string, body: Record<string, string>, node = ""): Promise<string> {
    const url = `${this.hello?.nodes[node] ?? this.base}/api/${path}`;
    return (await this.call<{ said: string }>(url, { method: "POST", body: JSON.stringify(body) })).said;
  }

  private async call<T>(url: string, request: RequestInit, timeoutMs = 15_000): Promise<T> {
    const signal = AbortSignal.timeout(timeoutMs);
    const answer = await fetch(url, { ...request, headers: this.headers(), signal }).catch(() => {
      throw new Error(`The node does not answer${request.body ? "; the outcome of the request is unknown" : ""}.`);
    });
    const body = await answer.json();
    if (!answer.ok) throw new Error(body.error);
    return body;
  }
}
