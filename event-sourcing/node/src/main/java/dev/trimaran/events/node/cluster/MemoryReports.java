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

/** Exchanges the state of each member's {@link TableMemory}. */
record MemoryReports(
    RaftNode raft, TableMemory tables, Function<NodeId, Optional<ClusterMember>> members) {

  private static final byte[] REQUEST = {3};
  private static final byte RESPONSE_MARKER = 'm';
  private static final int RESPONSE_BYTES = 19;

  /** The last byte. Without it, a member of release 0.8.0 would limit the number of streams. */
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
        .flag(false) // Release 0.8.0 rejects appends if this flag is set.
        .u8(RELEASE_WITH_TABLE)
        .copy();
  }

  void request(NodeId member, Duration timeout) {
    raft.ask(member, REQUEST, timeout)
        .whenComplete((response, failure) -> {
          if (failure == null
              && response.length >= RESPONSE_BYTES
              && response[0] == RESPONSE_MARKER) {
            ByteBuffer in = ByteBuffer.wrap(response).position(1);
            tables.onReport(
                member, name(member), new TableMemory.Report(in.getLong(), in.getLong()));
          } else {
            onSilence(member);
          }
        });
  }

  void onSilence(NodeId member) {
    tables.onSilence(member, name(member));
  }

  private String name(NodeId member) {
    return members.apply(member).map(ClusterMember::label).orElse(member.toString());
  }
}
