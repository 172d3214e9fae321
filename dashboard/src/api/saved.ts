// Saves a trace together with this page as one HTML file, and reads the trace when such a file is opened.
import type { Hello } from "./feed";
import type { Line } from "../trace/lines";

interface Saved {
  /** The view that the file opens with. */
  hash: string;
  lines: Line[];
}

const embedded = (id: string) => document.getElementById(id)?.textContent ?? undefined;
const saved: Saved | undefined = JSON.parse(embedded("saved-trace") ?? "null") ?? undefined;
if (saved && !location.hash) history.replaceState(null, "", saved.hash);

/** The feed of a saved file, or undefined if a node serves this page. */
export const savedTrace: (Hello | Line)[] | undefined = saved && [{ kind: "hello", file: true, nodes: {} }, ...saved.lines];

async function download(file: string): Promise<string> {
  const response = await fetch(file);
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  return response.text();
}

function readViewer(): Promise<string[] | undefined> {
  if (saved) return Promise.resolve([embedded("viewer-script")!, embedded("viewer-style")!]);
  return Promise.all(["page.js", "page.css"].map(download)).catch(() => undefined);
}

// The viewer's code is read at the start, because the node that served it is often the one whose crash is saved.
let viewer = readViewer();

/**
 * Builds the file. Its policy allows only the viewer's own script and style, and no network access.
 *
 * The HTML parser ends a script element at `</script`, and changes its mode at `<!--` and `<script`. The trace
 * therefore contains no `<` at all, and the code none of these three sequences.
 */
function html(trace: Saved, script: string, style: string): string {
  const nonce = [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(16)).join("");
  const policy = `default-src 'none'; script-src 'nonce-${nonce}'; style-src 'nonce-${nonce}'; img-src data:; base-uri 'none'; form-action 'none'`;
  const json = JSON.stringify(trace, (key, value) => (key === "notable" ? undefined : value));
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Trimaran: a recorded Raft trace</title>
<link rel="icon" href="data:,">
<style id="viewer-style" nonce="${nonce}">${style}</style>
<script id="saved-trace" type="application/json">${json.replaceAll("<", "\\u003c")}</script>
<script id="viewer-script" type="module" nonce="${nonce}">${script.replaceAll(/<(?=\/?script|!--)/gi, "\\x3c")}</script>
</head>
<body></body>
</html>
`;
}

/** Offers the file as a download, and returns its name and its size in bytes. */
export async function save(lines: Line[], hash: string): Promise<{ name: string; size: number }> {
  const code = (await viewer) ?? (await (viewer = readViewer()));
  if (!code) throw new Error("The node that served this page did not send the viewer. Open the dashboard of another node, and save there.");
  const file = new Blob([html({ hash, lines }, code[0], code[1])], { type: "text/html" });
  const link = document.createElement("a");
  link.download = `trimaran-trace-${new Date().toISOString().slice(0, 19).replaceAll(":", "")}.html`;
  link.href = URL.createObjectURL(file);
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return { name: link.download, size: file.size };
}
