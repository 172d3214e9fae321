// The URL parameters of the Data view. Parameters survive a change of view, so these differ from all others.
import { page } from "../page.svelte";

const SEARCH = ["store", "starts", "contains", "pattern", "type", "db", "in", "list", "cursor"];
const DETAIL = ["open", "rev", "part"];
const without = (names: string[]) => Object.fromEntries(names.map((name) => [name, ""]));

/** Returns a link to the Data view with only these parameters. */
export function dataLink(params: Record<string, string>): string {
  return page.link({ ...without([...SEARCH, ...DETAIL]), ...params }, "data");
}

/** Returns a link that opens an item beside the current list, or closes the open item if `open` is empty. */
export function openLink(open: string): string {
  return page.link({ ...without(DETAIL), open });
}

/** Returns a link that steps through a stream in the Events view, starting at a revision or else at the last event. */
export function stepLink(stream: string, revision = ""): string {
  return page.link({ walk: stream, revision }, "events");
}

/** Sends the URLs of release 0.2.0, which showed data in three views, to the Data view. */
export function followOldLink() {
  const old = ["prefix", "key", "stream", "from", "position", "at"];
  const [prefix, key, stream, from, position, at] = old.map((name) => page.param(name));
  const go = (params: Record<string, string>) => page.go({ ...without([...old, ...SEARCH, ...DETAIL]), ...params }, "data");
  if (page.view === "cluster" && prefix && page.isLive) go({ store: "kv", starts: prefix });
  else if (page.view === "cache" && key) go({ store: "cache", open: key });
  else if (page.view === "events" && (stream || from || position)) go({ store: "events", in: stream, cursor: from, open: position });
  else if (page.view === "events" && at) go({ store: "events", list: "streams", cursor: at });
}
