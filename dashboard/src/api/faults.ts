// The injected faults: those in the CLI's log, and those that are in effect.
import type { LoggedFault } from "./feed";
import type { Report } from "./freshness";

/** A fault that is in effect. Only a link fault has a `to`. */
export interface ActiveFault {
  fault: string;
  node: string;
  to?: string;
  /** Whether only the messages from `node` to `to` are affected. */
  isOneWay?: boolean;
  /** Undefined if the node does not report it. */
  leftMs?: number;
}

/** The names of the faults in sentences. */
export const FAULT_WORDS: Record<string, string> = {
  kill: "killed",
  pause: "paused",
  restart: "restarted",
  cut: "partitioned",
  oneway: "partitioned one way",
  slow: "slow",
  lossy: "lossy",
};

export const isProcessFault = (fault: string) => fault === "kill" || fault === "pause";
export const stopsNode = (fault: string) => isProcessFault(fault) || fault === "restart";

export function target({ node, to }: { node: string; to?: string }): string {
  return to ? `${node}–${to}` : node;
}

/** Returns whether a later command ends a fault or replaces it. */
function ends(later: LoggedFault, fault: LoggedFault): boolean {
  if (isProcessFault(fault.fault)) {
    return later.node === fault.node && ["kill", "pause", "resume", "restart", "heal"].includes(later.fault);
  }
  if (!["heal", "cut", "slow", "lossy"].includes(later.fault)) return false;
  if (!later.to) return later.node === fault.node || later.node === fault.to;
  return [later.node, later.to].sort().join() === [fault.node, fault.to].sort().join();
}

/** Returns the logged faults with the time at which each has ended, or will end. */
export function periods(log: LoggedFault[]): (LoggedFault & { endMs: number })[] {
  return log.flatMap((fault, i) => {
    if (!FAULT_WORDS[fault.fault]) return [];
    const next = log.slice(i + 1).find((later) => ends(later, fault));
    return [{ ...fault, endMs: Math.min(fault.atMs + 1000 * fault.seconds, next?.atMs ?? Infinity) }];
  });
}

/** Killed and paused nodes cannot report their faults, so these come from the log. */
export function processFaults(log: LoggedFault[], nowMs: number): ActiveFault[] {
  // `nowMs` is an estimate, and can be earlier than the command that has replaced a fault.
  const remaining = log.filter((fault, i) => !log.slice(i + 1).some((later) => ends(later, fault)));
  return periods(remaining)
    .filter(({ fault, endMs }) => isProcessFault(fault) && endMs > nowMs)
    .map(({ fault, node, endMs }) => ({ fault, node, leftMs: endMs - nowMs }));
}

/** Returns the link faults that the nodes report. A fault that affects both directions is listed once. */
export function linkFaults(reports: Report[], nowMs: number): ActiveFault[] {
  const faults = new Map<string, ActiveFault>();
  const current = new Set(reports.filter((report) => report.isFresh).map((report) => report.node));
  for (const { node, links = "", linkFaultsMs, t } of reports.filter((report) => report.isFresh)) {
    for (const [to, fault] of links.split(",").filter(Boolean).map((link) => link.split("="))) {
      const reverse = faults.get(`${to} ${node}`);
      const leftMs = linkFaultsMs?.[to] === undefined ? undefined : Math.max(0, t / 1000 + linkFaultsMs[to] - nowMs);
      if (reverse?.fault === fault) {
        reverse.isOneWay = false;
        if (leftMs !== undefined) reverse.leftMs = Math.max(reverse.leftMs ?? 0, leftMs);
      } else {
        faults.set(`${node} ${to}`, { fault, node, to, leftMs, isOneWay: current.has(to) });
      }
    }
  }
  return [...faults.values()];
}

export function describeFault(fault: ActiveFault): string {
  const name = fault.isOneWay ? `${fault.node}→${fault.to}` : target(fault);
  return `${name} ${FAULT_WORDS[fault.fault]}`;
}

export function countdown(leftMs: number | undefined): string {
  if (leftMs === undefined) return "";
  const seconds = Math.ceil(leftMs / 1000);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, "0")}`;
}
