import type { FeedEvent, Hello, Reply } from "./feed";
import { savedTrace } from "./saved";

/** A node that sends nothing for this long is considered unresponsive. */
const SILENCE_TIMEOUT_MS = 2_000;

/** The first fault may have to wait for a JVM to start, which can take long on a busy machine. */
const FAULT_TIMEOUT_MS = 60_000;

export interface Listener {
  received(line: FeedEvent): void;
  lost(node: string): void;
  needsPassword(): void;
}

/** The data that a rejected write would have destroyed. `seen` is its version, which the write must send to replace it. */
export interface Current {
  seen: string;
}

export class Rejection extends Error {
  constructor(
    message: string,
    readonly current?: Current,
  ) {
    super(message);
  }
}

/** Converts a reply of alternating field names and values into an object. */
export function fields(reply: Reply): Record<string, Reply> {
  const words = reply as Reply[];
  return Object.fromEntries(words.flatMap((word, i) => (i % 2 ? [] : [[word, words[i + 1]]])));
}

/** Connects to the node that served the page, and fails over to the next node when that connection is lost. */
export class Connection {
  private hello?: Hello;
  private base = ".";
  private feed?: AbortController;

  private headers(): HeadersInit {
    const password = sessionStorage.getItem("password");
    const bytes = new TextEncoder().encode(`:${password}`);
    return password === null ? {} : { Authorization: `Basic ${btoa(String.fromCharCode(...bytes))}` };
  }

  async follow(listener: Listener) {
    if (savedTrace) return savedTrace.forEach((line) => listener.received(line));
    for (let turn = 0; ; turn++) {
      let node: string | undefined;
      const onLine = (line: FeedEvent) => {
        if (line.kind === "hello") [this.hello, node] = [line, line.node];
        listener.received(line);
      };
      const end = await this.read(onLine).catch(() => undefined);
      if (end === 401) return listener.needsPassword();
      if (this.hello?.file) return;
      if (node) listener.lost(node);
      else await new Promise((done) => setTimeout(done, 200));
      const names = Object.keys(this.hello?.nodes ?? {});
      if (node) turn = names.indexOf(node);
      this.base = this.hello?.nodes[names[(turn + 1) % names.length]] ?? ".";
    }
  }

  /** Fails over immediately if this node serves the feed, so that no further request is sent to it. */
  abandon(node: string): void {
    if (node === this.hello?.node) this.feed?.abort();
  }

  /** Reads server-sent events by `fetch`, since an EventSource cannot send a password. */
  private async read(onLine: Listener["received"]): Promise<number> {
    const stop = (this.feed = new AbortController());
    let timer = 0;
    const watch = (ms: number) => {
      // A timer that fires late means that this page was busy, not that the node was silent.
      const lateAt = performance.now() + 1.25 * ms;
      timer = window.setTimeout(() => (performance.now() > lateAt ? watch(ms) : stop.abort()), ms);
    };
    watch(2 * SILENCE_TIMEOUT_MS);
    const answer = await fetch(`${this.base}/api/feed`, { headers: this.headers(), signal: stop.signal });
    if (!answer.ok) return answer.status;
    const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const events = (rest + part.value).split("\n\n");
      rest = events.pop()!;
      events.forEach((event) => onLine(JSON.parse(event.slice("data: ".length))));
      clearTimeout(timer);
      if (!this.hello?.file) watch(SILENCE_TIMEOUT_MS);
    }
    return answer.status;
  }

  /**
   * Queries the preferred node and returns the response with the name of the node that sent it. Falls back to
   * the serving node if the preferred node is unreachable, for example when the browser uses an SSH tunnel.
   */
  async get<T>(path: string, query: Record<string, string>, preferred = ""): Promise<[T, string]> {
    const rest = `/api/${path}?${new URLSearchParams(query)}`;
    const other = preferred === this.hello?.node ? undefined : this.hello?.nodes[preferred];
    const answer = other && (await this.call<T>(other + rest, {}, SILENCE_TIMEOUT_MS).catch(() => undefined));
    if (answer) return [answer, preferred];
    const own = this.hello?.node ?? "";
    return [await this.call<T>(this.base + rest, {}), own];
  }

  /** Returns the preferred node if the browser can reach it, and otherwise the empty string for the serving node. */
  async reachable(preferred = ""): Promise<string> {
    const url = preferred === this.hello?.node ? undefined : this.hello?.nodes[preferred];
    const isUp = url && (await fetch(`${url}/icon.svg`, { signal: AbortSignal.timeout(SILENCE_TIMEOUT_MS) }).catch(() => undefined));
    return isUp ? preferred : "";
  }

  /** Sends a request to the named node, or by default to the serving node. */
  async post(path: string, body: Record<string, string>, node = ""): Promise<string> {
    const url = `${this.hello?.nodes[node] ?? this.base}/api/${path}`;
    const request = { method: "POST", body: JSON.stringify(body) };
    return (await this.call<{ said: string }>(url, request, path === "fault" ? FAULT_TIMEOUT_MS : undefined)).said;
  }

  private async call<T>(url: string, request: RequestInit, timeoutMs = 15_000): Promise<T> {
    const signal = AbortSignal.timeout(timeoutMs);
    const fail = () => {
      throw new Error(`The node did not respond${request.body ? ", so the outcome of the request is unknown" : ""}.`);
    };
    const answer = await fetch(url, { ...request, headers: this.headers(), signal }).catch(fail);
    const body = await answer.json().catch(fail);
    if (!answer.ok) throw new Rejection(body.error, body.current);
    return body;
  }
}
