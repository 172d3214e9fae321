// Tracks the age of the dashboard's data about each node.
import type { Checkpoint, Contact, Statistics, Hello } from "./feed";

/** Data that is older than this is not presented as current. */
export const STALE_MS = 3_000;

/** A node gathers its statistics about once a second, so they may be this much older. */
const GATHERING_MS = 2_000;

/** The health of a node, and the age of its latest response, which is Infinity if it has never responded. */
export interface Sighting {
  health: string;
  ageMs: number;
}

/** The statistics of a node, with their age at this moment. */
export interface Report extends Statistics {
  ageMs: number;
  /** The age of the response that carried the statistics. `t` is the timestamp of that response. */
  answerAgeMs: number;
  isFresh: boolean;
}

/**
 * Follows the checkpoints of a feed. Their times are those of the serving node's clock, so a page that
 * is slow to read its feed notices that it has fallen behind. `now` is the page's monotonic clock.
 */
export class Freshness {
  /** The page's clock minus the node's, from the message that arrived fastest. */
  private offset = Infinity;
  private checkpointAt = -Infinity;
  private contacts = new Map<string, { health: string; askedAt: number; answeredAt: number }>();

  connected(hello: Hello, now: number) {
    this.offset = now - (hello.now ?? 0);
  }

  reached(checkpoint: Checkpoint, now: number) {
    this.offset = Math.min(this.offset, now - checkpoint.now);
    this.checkpointAt = checkpoint.now + this.offset;
    for (const [node, contact] of Object.entries(checkpoint.contacts)) this.update(node, contact);
  }

  private update(node: string, { health, asked, answered }: Contact) {
    if (asked === null) return;
    const earlier = this.contacts.get(node)?.answeredAt ?? -Infinity;
    const answeredAt = answered === null ? earlier : Math.max(earlier, answered + this.offset);
    this.contacts.set(node, { health, askedAt: asked + this.offset, answeredAt });
  }

  /** Records that the browser has lost its connection to a node, which says nothing about the node's health. */
  lost(node: string, now: number) {
    this.contacts.set(node, { health: "unknown", askedAt: now, answeredAt: this.contacts.get(node)?.answeredAt ?? -Infinity });
  }

  /** The age of the latest checkpoint. */
  feedAgeMs(now: number): number {
    return now - this.checkpointAt;
  }

  /** Returns the health of a node. Any health status becomes "unknown" after {@link STALE_MS}. */
  of(node: string, now: number): Sighting {
    const contact = this.contacts.get(node);
    if (!contact) return { health: "unknown", ageMs: Infinity };
    const isKnown = now - contact.askedAt <= STALE_MS;
    return { health: isKnown ? contact.health : "unknown", ageMs: now - contact.answeredAt };
  }

  report(statistics: Statistics, now: number): Report {
    const sighting = this.of(statistics.node, now);
    const ageMs = sighting.ageMs + (statistics.ageMs ?? 0);
    const isFresh = sighting.health === "alive" && ageMs <= STALE_MS + GATHERING_MS;
    return { ...statistics, ageMs, answerAgeMs: sighting.ageMs, isFresh };
  }
}

/** Formats a duration in the largest suitable unit. */
export function duration(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${Math.floor(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${Math.floor(ms / 60_000)} min` : `${Math.floor(ms / 3_600_000)} h`;
}

export function ago(ageMs: number): string {
  return Number.isFinite(ageMs) ? `${duration(Math.max(0, ageMs))} ago` : "unknown";
}

/** The age of a value that is not current, relative to the present or to the displayed moment. */
export function age(ageMs: number | undefined, isLive: boolean): string {
  if (ageMs === undefined) return "";
  return isLive || !Number.isFinite(ageMs) ? ago(ageMs) : `${duration(Math.max(0, ageMs))} earlier`;
}
