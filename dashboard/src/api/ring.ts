// The state of the ring that a node has reported with RING SHOW, and the place of a key on it.
import { fields } from "./connection";
import type { Reply } from "./feed";

export const SLOTS = 16_384;

export interface Shard {
  primary: string;
  inSync: string[];
  planned: string[];
  /** Whether the placement differs from the plan, even if no data can move at present. */
  isMoving: boolean;
  isUnavailable: boolean;
  isDegraded: boolean;
}

export interface RingNode {
  name: string;
  health: string;
  /** Identifies the incarnation of the process. */
  run: string;
  isVoter: boolean;
}

export interface RingState {
  /** The node that reported this state, and the browser's time of the report in milliseconds since 1970. */
  observer: string;
  at: number;
  version: number;
  nodes: RingNode[];
  shards: Shard[];
  /** The observer's own explanations of why failovers are waiting. */
  waiting: string[];
}

export function ringState(reply: Reply, observer: string, at: number): RingState {
  const ring = fields(reply);
  const listed = (field: string) => (ring[field] ?? []) as Reply[];
  const [moving, unavailable, degraded] = ["moving", "unavailable", "degraded"].map((field) => new Set(listed(field)));
  const nodes = listed("nodes").map(fields).map((node) => ({
    name: `${node.name}`,
    health: `${node.health}`,
    run: `${node.run}`,
    isVoter: node.voter !== 0,
  }));
  const shards = listed("vnodes").map(fields).map((row, i) => ({
    primary: `${row.primary}`,
    inSync: row["in-sync"] as string[],
    planned: (row.planned ?? []) as string[],
    isMoving: moving.has(i),
    isUnavailable: unavailable.has(i),
    isDegraded: degraded.has(i),
  }));
  return { observer, at, version: Number(ring.version ?? 0), nodes, shards, waiting: listed("waiting").map(String) };
}

/** Returns the failed nodes without which a shard cannot be placed as planned. */
export function awaitedNodes({ nodes }: RingState, shard: Shard): string[] {
  return shard.isMoving ? shard.planned.filter((name) => nodes.some((node) => node.name === name && node.health !== "alive")) : [];
}

/** Whether a shard is not placed as planned, and can move now. */
export function isDue(ring: RingState, shard: Shard): boolean {
  return shard.isMoving && awaitedNodes(ring, shard).length === 0;
}

export interface KeyPlace {
  /** Whether only the key's hash tag, the part between braces, was hashed. */
  isTagged: boolean;
  hash: number;
  slot: number;
  shard: number;
}

/** Hashes a key as Redis Cluster does, with CRC16 (XMODEM). As in the data browser, \xNN stands for one byte, and \x for the empty key. */
export function locate(key: string, shards: number): KeyPlace {
  const encode = (text: string) => [...new TextEncoder().encode(text)];
  const bytes = (key === "\\x" ? "" : key).split(/\\x([0-9a-fA-F]{2})/).flatMap((part, i) => (i % 2 ? [parseInt(part, 16)] : encode(part)));
  const [left, right] = encode("{}");
  const open = bytes.indexOf(left);
  const close = bytes.indexOf(right, open);
  const isTagged = open >= 0 && close > open + 1;
  let hash = 0;
  for (const byte of isTagged ? bytes.slice(open + 1, close) : bytes) {
    hash ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) hash = ((hash << 1) ^ (hash & 0x8000 ? 0x1021 : 0)) & 0xffff;
  }
  const slot = hash % SLOTS;
  return { isTagged, hash, slot, shard: Math.floor((slot * shards) / SLOTS) };
}
