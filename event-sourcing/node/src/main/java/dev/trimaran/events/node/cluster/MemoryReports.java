package dev.trimaran.events.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.ClusterMember;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Exchanges the state of each member's {@link TableMemory}. A member before release 0.6.0 answers
 * the request with its {@link NodeAddress}, which does not start with the marker, and then sets no
 * limit. Since 0.7.0, the response has one more byte, which release 0.6.0 ignores.
 */
record MemoryReports(
    RaftNode raft, TableMemory tables, Function<NodeId, Optional<ClusterMember>> members) {

  private static final byte[] REQUEST = {3};
  private static final byte RESPONSE_MARKER = 'm';
  private static final int RESPONSE_BYTES = 18;

  /** The first protocol release that keeps its streams and tags on disk: 0.7.0. */
  private static final int RELEASE_WITH_TABLE = 3;

  /** Returns a handler that responds to requests for a report and delegates all other requests. */
  RaftNode.AskHandler handler(RaftNode.AskHandler others) {
    return (from, request) ->
        Arrays.equals(request, REQUEST)
            ? CompletableFuture.completedFuture(encode(tables.report()))
            : others.answer(from, request);
  }

  private static byte[] encode(TableMemory.Report report) {
    return new Encoder(RESPONSE_BYTES)
        .u8(RESPONSE_MARKER)
        .i64(report.limitBytes())
        .i64(report.roomBytes())
        .flag(report.isExhausted())
        .u8(RELEASE_WITH_TABLE)
        .copy();
  }

  void request(NodeId member, Duration timeout) {
    raft.ask(member, REQUEST, timeout)
        .whenComplete((response, failure) -> {
          if (failure != null) {
            onSilence(member);
          } else if (response.length >= RESPONSE_BYTES && response[0] == RESPONSE_MARKER) {
            ByteBuffer in = ByteBuffer.wrap(response).position(1);
            tables.onReport(
                member,
                name(member),
                new TableMemory.Report(
                    in.getLong(), in.getLong(), in.get() != 0, !in.hasRemaining()));
          } else {
            tables.onReport(member, name(member), TableMemory.Report.UNLIMITED);
          }
        });
  }

  void onSilence(NodeId member) {
    boolean mayBeLegacy =
        members
            .apply(member)
            .filter(listed -> listed.hasStarted() && listed.release() < RELEASE_WITH_TABLE)
            .isPresent();
    tables.onSilence(member, name(member), mayBeLegacy);
  }

  private String name(NodeId member) {
    return members.apply(member).map(ClusterMember::label).orElse(member.toString());
  }
}
