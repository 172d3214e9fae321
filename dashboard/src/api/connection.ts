import type { Line } from "../trace/lines";

/** A feed that is silent for so long has a node that hangs. */
const PATIENCE_MS = 2_000;

export interface Hello {
  kind: "hello";
  node?: string;
  nodes: Record<string, string>;
  chaos?: boolean;
  file?: boolean;
}

/** A reply of the cache. */
export type Reply = string | number | Reply[];

export interface Figures {
  kind: "figures";
  node: string;
  t: number;
  cache?: Record<string, number>;
  cacheTrouble?: string;
  hot?: Reply[][];
  big?: Reply[][];
  events?: number;
  streams?: number;
  groups?: Record<string, string | number>[];
  projections?: { name: string; state: string; position: number; quarantined: number; atMs: number }[];
}

export interface Listener {
  got(line: Hello | Figures | Line): void;
  lost(node: string, health: "dead" | "silent"): void;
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
      const heard = (line: Hello | Figures | Line) => {
        if (line.kind === "hello") [this.hello, node] = [line, line.node];
        listener.got(line);
      };
      const end = await this.read(heard).catch((error: Error) => error.name);
      if (end === 401) return listener.needsPassword();
      if (this.hello?.file) return;
      if (node) listener.lost(node, end === "AbortError" ? "silent" : "dead");
      else await new Promise((done) => setTimeout(done, 200));
      const names = Object.keys(this.hello?.nodes ?? {});
      if (node) turn = names.indexOf(node);
      this.base = this.hello?.nodes[names[(turn + 1) % names.length]] ?? ".";
    }
  }

  /** Reads server-sent events by `fetch`, since an EventSource cannot send a password. */
  private async read(heard: Listener["got"]): Promise<number> {
    const stop = new AbortController();
    let timer = setTimeout(() => stop.abort(), 2 * PATIENCE_MS);
    const answer = await fetch(`${this.base}/api/feed`, { headers: this.headers(), signal: stop.signal });
    if (!answer.ok) return answer.status;
    const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const events = (rest + part.value).split("\n\n");
      rest = events.pop()!;
      events.forEach((event) => heard(JSON.parse(event.slice("data: ".length))));
      clearTimeout(timer);
      if (!this.hello?.file) timer = setTimeout(() => stop.abort(), PATIENCE_MS);
    }
    return answer.status;
  }

  get<T>(path: string, query: Record<string, string> = {}): Promise<T> {
    return this.call(`${this.base}/api/${path}?${new URLSearchParams(query)}`, {});
  }

  /** Asks the node of the feed, or the one that is named. */
  async post(path: string, body: Record<string, string>, node = ""): Promise<string> {
    const url = `${this.hello?.nodes[node] ?? this.base}/api/${path}`;
    return (await this.call<{ said: string }>(url, { method: "POST", body: JSON.stringify(body) })).said;
  }

  private async call<T>(url: string, request: RequestInit): Promise<T> {
    const signal = AbortSignal.timeout(15_000);
    const answer = await fetch(url, { ...request, headers: this.headers(), signal });
    const body = await answer.json();
    if (!answer.ok) throw new Error(body.error);
    return body;
  }
}
