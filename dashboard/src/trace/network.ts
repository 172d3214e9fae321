// Describes the injected network faults that the nodes have reported.
import { linkFaults, type Health } from "./lines";
import { list } from "./words";

export function describeNetwork(healths: Map<string, Health>, nodes: string[]): string {
  const peers = (node: string) => [...linkFaults(healths.get(node)).keys()];
  const isCut = (from: string, to: string) => linkFaults(healths.get(from)).get(to) === "cut";
  const worst = nodes.toSorted((a, b) => peers(b).length - peers(a).length)[0];
  if (peers(worst).length === 0) return "The network faults end, so all messages are delivered again.";
  const cut = peers(worst).filter((peer) => isCut(worst, peer));
  if (cut.length === 0) return `An injected fault delays or drops messages from ${worst} to ${list(peers(worst))}.`;

  const sideOf = (node: string) => list(nodes.filter((other) => !isCut(node, other)));
  const isPartition = nodes.every((a) => nodes.every((b) => isCut(a, b) === (sideOf(a) !== sideOf(b))));
  const sides = [...new Set([worst, ...nodes].map(sideOf))];
  if (isPartition && sides.length === 2) return `A network partition separates ${sides.join(" from ")}, so all messages between them are lost.`;
  if (isPartition) return `A network partition divides the nodes into groups, between which all messages are lost: ${sides.join("; ")}.`;
  const isMutual = cut.every((peer) => isCut(peer, worst));
  return `An injected fault drops all messages from ${worst} to ${list(cut)}${isMutual ? ", and back" : ""}.`;
}
