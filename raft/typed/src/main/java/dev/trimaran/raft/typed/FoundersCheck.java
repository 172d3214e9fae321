package dev.trimaran.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.io.RealWorld;
import dev.trimaran.io.net.Inquiry;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps empty nodes that have the founders from before a restore from forming a second cluster. To
 * such nodes, the restored node looks like a founder that has not started yet, because it rejects
 * their connections. They therefore ask it for its founders.
 */
record FoundersCheck(NodeOptions options) {

  private static final String QUESTION = "restored founders";
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Makes a node of a restored cluster answer the question. Other nodes do not answer. */
  void answer(RealWorld world) {
    if (options.founders().isRestored()) {
      byte[] founders = String.join("\n", options.founders().entries()).getBytes(UTF_8);
      world.answerInquiries(question -> ByteBuffer.wrap(founders));
    }
  }

  /** Asks the other founders before a node writes to its empty directory. */
  void checkFirstStart() throws IOException {
    if (isOriginalFounder() && !options.raft().rejoin()) {
      ask(absentFounders(options.founders().memberList()));
    }
  }

  /** Keeps asking until all founders have started, because the restored node may start last. */
  void watch(Membership membership, RaftNode raft) {
    if (isOriginalFounder() && !absentFounders(membership.list()).isEmpty()) {
      Thread.ofPlatform().daemon().name("typed-founders").start(() -> repeat(membership, raft));
    }
  }

  private void repeat(Membership membership, RaftNode raft) {
    var stopped = raft.stopped();
    try {
      while (!stopped.isDone() && !absentFounders(membership.list()).isEmpty()) {
        MemberList list = membership.list();
        // A list without this node's report may lack the reports of the others too.
        if (list.member(options.raft().self()).filter(ClusterMember::hasStarted).isPresent()) {
          ask(absentFounders(list));
        }
        LockSupport.parkNanos(INTERVAL.toNanos());
      }
    } catch (IOException e) {
      raft.fail(e);
    }
  }

  private boolean isOriginalFounder() {
    return !options.founders().isRestored()
        && options.founders().contains(options.raft().self().value());
  }

  private List<String> absentFounders(MemberList list) {
    return list.active().stream()
        .filter(member -> !member.hasStarted() && !member.id().equals(options.raft().self()))
        .filter(member -> options.founders().contains(member.id().value()))
        .map(member -> options.founders().address(member.id().value()))
        .toList();
  }

  private void ask(List<String> addresses) throws IOException {
    for (String address : addresses) {
      List<String> founders = restoredFoundersAt(address);
      if (!founders.isEmpty()) {
        throw new IOException(
            ("the node at %s belongs to a restored cluster, but this node has the old founders, and"
                    + " would serve a second cluster without the restored data. Start it in an"
                    + " empty directory with NodeOptions.of(%s, List.of(\"%s\"), directory)")
                .formatted(
                    address, options.raft().self().value(), String.join("\", \"", founders)));
      }
    }
  }

  private List<String> restoredFoundersAt(String address) {
    InetSocketAddress parsed = Founders.parse(address);
    var resolved = new InetSocketAddress(parsed.getHostString(), parsed.getPort());
    try {
      return Inquiry.ask(resolved, QUESTION, INTERVAL, options.tls())
          .map(answer -> UTF_8.decode(answer).toString().lines().toList())
          .filter(Founders::areRestored)
          .orElse(List.of());
    } catch (IOException e) {
      return List.of(); // A new cluster may start without some of its founders.
    }
  }
}
