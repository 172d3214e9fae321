<!-- Draws the virtual nodes, with primaries on the outer circle and replicas on the inner circle. -->
<script lang="ts" module>
  export interface VNode {
    primary: string;
    inSync: string[];
    isMoving: boolean;
    isUnavailable: boolean;
  }
</script>

<script lang="ts">
  const { vnodes, names, marked }: { vnodes: VNode[]; names: string[]; marked?: number } = $props();

  /** The part of a virtual node that is drawn; a gap separates it from the next one, if there is one. */
  const filled = $derived(vnodes.length > 1 ? 0.9 : 1);

  function point(place: number, radius: number): string {
    const angle = (2 * Math.PI * place) / vnodes.length;
    return `${(radius * Math.sin(angle)).toFixed(2)} ${(-radius * Math.cos(angle)).toFixed(2)}`;
  }

  /** Builds one path for the selected virtual nodes. Each takes two SVG arcs, because one arc cannot close a circle. */
  function arcs(radius: number, wanted: (vnode: VNode) => boolean): string {
    const to = (place: number) => `A${radius} ${radius} 0 0 1 ${point(place, radius)}`;
    return vnodes.map((v, i) => (wanted(v) ? `M${point(i, radius)}${to(i + 0.5)}${to(i + filled)}` : "")).join("");
  }
</script>

<svg class="ring" viewBox="-170 -170 340 340" role="img" aria-label="The ring">
  {#each names as name, i}
    <g class="hue{i % 6}">
      <path class="primary" d={arcs(132, (vnode) => vnode.primary === name)} />
      <path class="copy" d={arcs(104, (vnode) => vnode.primary !== name && vnode.inSync.includes(name))} />
      {#if names.length <= 6}
        <circle cx="-24" cy={20 * i - 10 * names.length + 6} r="6" />
        <text x="-12" y={20 * i - 10 * names.length + 11}>{name}</text>
      {/if}
    </g>
  {/each}
  <path class="moving" d={arcs(157, (vnode) => vnode.isMoving)} />
  <path class="unavailable" d={arcs(132, (vnode) => vnode.isUnavailable)} />
  {#if marked !== undefined}
    <path class="marked" d="M{point(marked + 0.45, 80)}L{point(marked + 0.45, 168)}" />
  {/if}
</svg>
