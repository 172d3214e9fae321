package dev.trimaran.raft.typed;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.net.Inquiry;
import dev.trimaran.raft.node.membership.rules.ListChanges;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** Finds the members whose release a starting node must check, so that it waits for no others. */
final class RunningMembers {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private RunningMembers() {}

  /** Returns the other members that are running, and have not reported this release to the list. */
  static Set<NodeId> ofUnknownRelease(MemberList list, NodeOptions options) {
    Set<NodeId> running = ConcurrentHashMap.newKeySet();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (ClusterMember member : list.active()) {
        if (member.release() < ListChanges.RELEASE && !member.id().equals(options.raft().self())) {
          threads.execute(() -> {
            if (member.addresses().stream().anyMatch(address -> responds(address, options))) {
              running.add(member.id());
            }
          });
        }
      }
    }
    return running;
  }

  private static boolean responds(String address, NodeOptions options) {
    InetSocketAddress parsed = Founders.parse(address);
    try {
      Inquiry.ask(
          new InetSocketAddress(parsed.getHostString(), parsed.getPort()),
          "",
          TIMEOUT,
          options.tls());
      return true;
    } catch (IOException e) {
      return e instanceof ProtocolException; // Only a restored node answers inquiries.
    }
  }
}
