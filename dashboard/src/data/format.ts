// Formats stored data for display. Nothing here parses a number of the user's, so no digit is lost.

/** The beginning of a stored value, as either text or hexadecimal digits. */
export interface Value {
  size: number;
  truncated: boolean;
  text?: string;
  hex?: string;
}

export interface Token {
  text: string;
  kind?: "name" | "literal" | "punctuation";
}

const UNITS = Object.entries({ d: 86_400, h: 3_600, min: 60, s: 1 });
const JSON_TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\]:,]|[^\s{}[\]:,"]+/g;
const MAX_INDENT = 20;

/** Indents a JSON object or array, keeping each number, escape and duplicate name. Returns undefined for other text. */
export function jsonTokens(text: string): Token[] | undefined {
  if (!/^\s*[{[]/.test(text)) return undefined;
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  const words = text.match(JSON_TOKEN)!;
  const opens = (word?: string) => word === "{" || word === "[";
  const closes = (word?: string) => word === "}" || word === "]";
  let depth = 0;
  const newline = () => `\n${"  ".repeat(Math.min(depth, MAX_INDENT))}`;
  return words.map((word, i): Token => {
    const punctuation = (text: string): Token => ({ text, kind: "punctuation" });
    if (opens(word)) return depth++, punctuation(closes(words[i + 1]) ? word : word + newline());
    if (closes(word)) return depth--, punctuation(opens(words[i - 1]) ? word : newline() + word);
    if (word === ",") return punctuation(word + newline());
    if (word === ":") return punctuation(": ");
    return { text: word, kind: words[i + 1] === ":" ? "name" : "literal" };
  });
}

/** Returns two hexadecimal digits for each byte of a value. */
export function hexPairs({ text, hex }: Pick<Value, "text" | "hex">): string[] {
  if (hex !== undefined) return hex.match(/../g) ?? [];
  return [...new TextEncoder().encode(text)].map((byte) => byte.toString(16).padStart(2, "0"));
}

/** Returns the text of bytes in hexadecimal, or undefined unless a text area would preserve it. */
export function textOf(hex: string): string | undefined {
  const digits = hex.replaceAll(/\s/g, "").toLowerCase();
  const bytes = Uint8Array.from(hexPairs({ hex: digits }), (pair) => parseInt(pair, 16));
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
  return hexPairs({ text }).join("") === digits && !/[^\P{Cc}\t\n]/u.test(text) ? text : undefined;
}

/** Returns lines of an offset, `width` bytes in hexadecimal, and their printable ASCII characters. */
export function hexDump(value: Value, width: number): string {
  const pairs = hexPairs(value);
  const lines = [];
  for (let offset = 0; offset < pairs.length; offset += width) {
    const row = pairs.slice(offset, offset + width);
    const ascii = String.fromCharCode(...row.map((pair) => parseInt(pair, 16))).replace(/[^ -~]/g, ".");
    lines.push(`${offset.toString(16).padStart(4, "0")}  ${row.join(" ").padEnd(3 * width)} ${ascii}`);
  }
  return lines.join("\n");
}

/** Returns a value on one line. */
export function preview(value: Value): string {
  const start = value.text?.replace(/\s+/g, " ") ?? `0x${value.hex}`;
  return value.size === 0 ? "(empty)" : start + (value.truncated ? "…" : "");
}

/** Returns the beginning of a text. JSON gets spaces at which a line can break, and is cut between two tokens. */
export function excerpt(text: string, maxLength: number): string {
  const spaced = /^\s*[{[]/.test(text) ? text.replace(JSON_TOKEN, (word) => (word === "," || word === ":" ? `${word} ` : word)) : text;
  if (spaced.length <= maxLength) return spaced;
  const space = spaced.lastIndexOf(" ", maxLength);
  return `${spaced.slice(0, space > maxLength / 2 ? space + 1 : maxLength)}…`;
}

/** Returns a duration in its two largest units, such as "7 min 37 s". */
export function timeSpan(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  const first = UNITS.findIndex(([, size]) => seconds >= size);
  if (first < 0) return "0 s";
  const [[unit, size], [smaller, smallerSize] = ["", Infinity]] = UNITS.slice(first);
  const rest = Math.floor((seconds % size) / smallerSize);
  return `${Math.floor(seconds / size).toLocaleString("en")} ${unit}${rest ? ` ${rest} ${smaller}` : ""}`;
}

/** Returns the time left of a TTL that was read `ageMs` ago. A negative TTL means that there is none. */
export function remaining(ttlMs: number | undefined, ageMs: number): string {
  if (ttlMs === undefined) return "unknown";
  if (ttlMs < 0) return "";
  return ttlMs > ageMs ? timeSpan(ttlMs - ageMs) : "due";
}

/** Returns a time in the browser's time zone, or the empty string if the number is not a plausible time. */
export function localTime(ms: number | undefined): string {
  if (!ms || ms < 1e11 || ms > 1e14) return "";
  const offsetMs = new Date(ms).getTimezoneOffset() * 60_000;
  return new Date(ms - offsetMs).toISOString().slice(0, -1).replace("T", " ");
}

export function quantity(number: number, singular: string, plural = `${singular}s`): string {
  return `${number.toLocaleString("en")} ${number === 1 ? singular : plural}`;
}
