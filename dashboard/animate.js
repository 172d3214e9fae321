// Draws the animation at the top of the README from the recording of a real failover, with the dashboard's own replay.
//   node animate.js          draws docs/images/failover.svg from test/failover.ndjson
//   node animate.js TRACE    first replaces that recording with the shortest failover after a crash in TRACE
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { runnerImport } from "vite";

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const load = async (name) => (await runnerImport(path(`src/trace/${name}.ts`))).module;
const { Recording } = await load("recording");
const { ARRIVAL } = await load("replay");
const { failoverReplay } = await load("failover");
const { between, messageLabel, messageTone, places, tallyLabel } = await load("drawing");

const RECORDING = path("test/failover.ndjson");
const RADIUS = 44;
const [ARRIVAL_SECONDS, DEPARTURE_SECONDS, STEP_SECONDS] = [0.9, 0.5, 3.6];
const LINE_CHARACTERS = 32;

const STYLE = `
svg{--card:#fff;--ink:#17212b;--faint:#55626f;--line:#dde3ea;--ok:#136c39;--warn:#8a5300;--alarm:#b3261e;font:12px system-ui,sans-serif}
@media(prefers-color-scheme:dark){svg{--card:#171e27;--ink:#e5ecf2;--faint:#9dabb9;--line:#2d3946;--ok:#5fd08c;--warn:#f2b84b;--alarm:#ff9087}}
.hue0{--hue:#a78bfa}.hue1{--hue:#2cc0d0}.hue2{--hue:#ee82c8}
.ok{--tone:var(--ok)}.warn{--tone:var(--warn)}.alarm{--tone:var(--alarm)}.neutral{--tone:var(--faint)}
text{fill:var(--tone,var(--ink));text-anchor:middle}rect,line{fill:var(--card);stroke:var(--tone,var(--line))}
circle{fill:var(--card);stroke:var(--hue);stroke-width:3}.timer{fill:none;stroke:var(--faint);stroke-width:4}
.leader circle{fill:var(--hue)}.leader text{fill:#10151b}.alarm circle{stroke:var(--alarm);stroke-dasharray:3 5}
.name{font-size:16px;font-weight:700}.story text{font-size:18px;text-anchor:start}.story .neutral{font-size:13px}
.still{display:none}@media(prefers-reduced-motion:reduce){.moving{display:none}.still{display:inline}}`;

function replayOf(file) {
  const recording = new Recording();
  for (const line of readFileSync(file, "utf8").trim().split("\n")) recording.add(JSON.parse(line));
  recording.settle();
  // A cluster also changes its leader by a planned handover, which has no fault.
  const replays = [...recording.groups.values()].flatMap((timeline) => timeline.failovers().map((victory) => failoverReplay(timeline, victory)));
  replays.sort((a, b) => a.steps.length - b.steps.length);
  const crash = replays.find((each) => each.timeline.lines.some((line) => line.health === "dead"));
  if (!crash) throw new Error(`${file} has no crash of a leader; record one with trimaran demo`);
  return crash;
}

if (process.argv[2]) {
  const json = (line) => JSON.stringify({ ...line, notable: undefined });
  writeFileSync(RECORDING, `${replayOf(process.argv[2]).timeline.lines.map(json).join("\n")}\n`);
}

const replay = replayOf(RECORDING);
const names = replay.picture(0, 1).moment.nodes.map((node) => node.name);
const at = places(names);
const round = (number) => Number(number.toFixed(2));
const escape = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
const point = (from, to, part) => between(at.get(from), at.get(to), RADIUS + 8, part);
const coordinates = ({ x, y }) => `${Math.round(x)} ${Math.round(y)}`;
const timing = (begin, seconds) => `begin="loop.begin+${round(begin)}s" dur="${round(seconds)}s"`;
const during = (begin, seconds, content) =>
  `<g visibility="hidden"><set attributeName="visibility" to="visible" ${timing(begin, seconds)}/>${content}</g>`;

/** Draws the change from the picture `first` to the picture `last`. `when` is its timing, or empty for a still. */
function draw(first, last, when) {
  const nodes = last.moment.nodes.map(({ name, health, state }, i) => {
    const { timer, tally } = last.progress.get(name) ?? {};
    const dashes = ({ left, timeout }) => `${round((100 * left) / timeout)} 100`;
    const start = first.progress.get(name)?.timer ?? timer;
    const runs = timer && when && `<animate attributeName="stroke-dasharray" from="${dashes(start)}" to="${dashes(timer)}" ${when}/>`;
    const ring = timer && `<circle class="timer" r="${RADIUS + 5}" pathLength="100" stroke-dasharray="${dashes(timer)}" transform="rotate(-90)">${runs}</circle>`;
    const tone = state.role === "leader" ? "ok" : "warn";
    const votes = tally && `<text class="${tone}" y="${i ? RADIUS + 24 : -RADIUS - 14}">${tallyLabel(tally)}</text>`;
    const role = health === "alive" ? state.role : health;
    const body = `<circle r="${RADIUS}"/><text class="name" y="-10">${escape(name)}</text><text y="6">${role}</text><text y="21">${health === "alive" ? `term ${state.term}` : ""}</text>`;
    const look = health === "alive" ? role : "alarm";
    return `<g class="hue${i}" transform="translate(${coordinates(at.get(name))})">${ring ?? ""}<g class="${look}">${body}</g>${votes ?? ""}</g>`;
  });
  const messages = last.flights.map(({ message, from, to, part, fate }, i) => {
    if (fate === "arrived") return "";
    const label = (fate === "lost" ? "× " : "") + messageLabel(message);
    const width = Math.round(14 + 6.6 * label.length);
    const [start, end] = [first.flights[i].part, part].map((each) => coordinates(point(from, to, each)));
    const moves = when && `<animateTransform attributeName="transform" type="translate" from="${start}" to="${end}" ${when}/>`;
    const pill = `<rect x="${-width / 2}" y="-10" width="${width}" height="20" rx="10"/><text y="4">${label}</text>`;
    return `<g class="${fate === "lost" ? "alarm" : messageTone(message)}" transform="translate(${end})">${moves}${pill}</g>`;
  });
  return [...nodes, ...messages].join("");
}

function story(step) {
  const elapsed = Math.max(0, Math.round((replay.picture(step, 1).t - replay.picture(1, 1).t) / 1000));
  const lines = replay.steps[step].text.replaceAll(/(?<=term|entry) (?=\d)/g, "\u00a0").match(new RegExp(`\\S.{0,${LINE_CHARACTERS}}(?= |$)`, "g"));
  const heading = `<text class="neutral" x="262" y="-128">Step ${step + 1} of ${replay.steps.length}, at ${elapsed} ms</text>`;
  return `<g class="story">${heading}${lines.map((line, i) => `<text x="262" y="${-96 + 26 * i}">${escape(line)}</text>`).join("")}</g>`;
}

const steps = replay.steps.map((_, step) => {
  const begin = step * STEP_SECONDS;
  const arrival = step ? ARRIVAL_SECONDS : 0;
  const phases = (from, to, start, seconds) => draw(replay.picture(step, from), replay.picture(step, to), timing(start, seconds));
  return [
    // The nodes change when the messages arrive, and so does the sentence.
    during(begin + arrival, STEP_SECONDS - arrival + (step + 1 < replay.steps.length ? ARRIVAL_SECONDS : 0), story(step)),
    step ? during(begin, arrival, phases(0, ARRIVAL - 1e-6, begin, arrival)) : "",
    during(begin + arrival, STEP_SECONDS - arrival, phases(ARRIVAL, 1, begin + arrival, DEPARTURE_SECONDS)),
  ].join("\n");
});
const links = names.flatMap((from) =>
  names.filter((to) => to !== from).map((to) => {
    const [a, b] = [point(from, to, 0), point(from, to, 1)];
    return `<line x1="${round(a.x)}" y1="${round(a.y)}" x2="${round(b.x)}" y2="${round(b.y)}"/>`;
  }),
);
const victory = replay.steps.findIndex(({ text }) => text.includes("becomes the leader"));
const still = replay.picture(victory, 1);

writeFileSync(
  path("../docs/images/failover.svg"),
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-240 -194 840 340" width="840" height="340" role="img">
<title>A real failover of a three-node cluster, replayed in slow motion</title>
<style>${STYLE}</style>
<rect x="-239.5" y="-193.5" width="839" height="339" rx="10"/>
${links.join("")}
<g class="story"><text class="neutral" x="262" y="96">Recorded from a real cluster, and slowed down.</text>
<text class="neutral" x="262" y="116">The gray ring is a node's election timer.</text></g>
<g class="still">${draw(still, still, "")}${story(victory)}</g>
<g class="moving"><animate id="loop" attributeName="opacity" values="1;1" begin="0s;loop.end" dur="${round(replay.steps.length * STEP_SECONDS)}s"/>
${steps.join("\n")}
</g>
</svg>
`,
);
