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
