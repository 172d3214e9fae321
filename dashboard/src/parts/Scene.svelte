<!-- The nodes of a group on a circle, and the messages between them. -->
<script lang="ts">
  import { ago } from "../api/freshness";
  import { content, type Line, type Message } from "../trace/lines";
  import type { Moment, NodeMoment } from "../trace/timeline";

  const { moment, name, line }: { moment: Moment; name: string; line?: Line } = $props();

  const radius = $derived(Math.min(44, 330 / moment.nodes.length));
  const isSmall = $derived(moment.nodes.length <= 9);
  const places = $derived(
    new Map(
      moment.nodes.map((node, i, all) => {
        const angle = (2 * Math.PI * i) / all.length;
        return [node.name, { x: 150 * Math.sin(angle), y: -130 * Math.cos(angle) }];
      }),
    ),
  );

  const term = ({ state }: NodeMoment) => (state ? `term ${state.term}` : "");
  const seen = (ageMs: number) => (Number.isFinite(ageMs) ? ago(ageMs) : "");

  /** Returns a point between two nodes, offset from the center line so that both directions are visible. */
  function between(from: string, to: string, part: number) {
    const [a, b] = [places.get(from) ?? { x: 0, y: 0 }, places.get(to) ?? { x: 0, y: 0 }];
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
    const way = radius + 4 + part * (length - 2 * radius - 8);
    return { x: a.x + dx * way - dy * 8, y: a.y + dy * way + dx * 8, turn: Math.atan2(dy, dx) };
  }

  const arrows = $derived([
    ...moment.inFlight.map((message) => arrow(message, message.node, message.peer, 0.45)),
    ...(line?.kind === "receive" ? [arrow(line, line.peer, line.node, 0.95)] : []),
  ]);

  function arrow(message: Message, from: string, to: string, part: number) {
    return { message, start: between(from, to, 0), end: between(from, to, part) };
  }
</script>

<svg class="scene" viewBox="-215 -185 430 {moment.nodes.length === 3 ? 310 : 370}" role="img" aria-label={name}>
  {#each isSmall ? moment.nodes : [] as node}
    {#each moment.nodes.filter((other) => other !== node) as other}
      {@const [a, b] = [between(node.name, other.name, 0), between(node.name, other.name, 1)]}
      <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} class="link {node.links.get(other.name) ?? ''}" />
    {/each}
  {/each}
  {#each moment.nodes as node}
    {@const at = places.get(node.name)!}
    {@const word = node.health === "alive" ? (node.state?.role ?? "no trace") : node.health}
    <g transform="translate({at.x} {at.y})" class="node {word} hue{(node.state?.term ?? 0) % 6} {node.health === 'alive' ? '' : 'missing'}">
      <circle r={radius} />
      {#if isSmall}
        <text y="-11" class="name">{node.name}</text>
        <text y="5">{word}</text>
        <text y="20">{node.ageMs === undefined ? term(node) : seen(node.ageMs)}</text>
      {/if}
    </g>
  {/each}
  {#each arrows as { message, start, end }}
    <g class="message hue{message.term % 6}" class:now={message === line}>
      <line x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
      <path d="M5 0-6 5-6-5z" transform="translate({end.x} {end.y}) rotate({(end.turn * 180) / Math.PI})" />
      {#if line && isSmall && (message === line || message.notable)}
        <text x={(start.x + end.x) / 2} y={(start.y + end.y) / 2 - 8}>{content(message)}</text>
      {/if}
    </g>
  {/each}
</svg>
