// The phrases that the narrations of Raft and of the ring share.

/** The names of the Raft groups, in the order of display. */
export const GROUP_NAMES: Record<string, string> = {
  kv: "Key-value store",
  events: "Event store",
  ring: "Cache metadata",
  subjects: "Encryption keys",
};

export const groupName = (group: string) => GROUP_NAMES[group] ?? group;

/** Joins names as in "n1, n2 and n3". */
export function list(names: string[]): string {
  const sorted = names.toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  if (sorted.length > 5) return `${sorted.slice(0, 3).join(", ")} and ${sorted.length - 3} other nodes`;
  return sorted.length < 2 ? sorted.join("") : `${sorted.slice(0, -1).join(", ")} and ${sorted.at(-1)}`;
}

/** Writes a sentence about one or more nodes. In the template, `{singular|plural}` marks the words that differ. */
export function about(names: string[], template: string): string {
  return `${list(names)} ${template.replaceAll(/\{([^|{}]*)\|([^|{}]*)\}/g, names.length > 1 ? "$2" : "$1")}`;
}

export function entries(first: number, last: number): string {
  if (first >= last) return `entry ${last}`;
  return `entries ${first} ${last === first + 1 ? "and" : "to"} ${last}`;
}
