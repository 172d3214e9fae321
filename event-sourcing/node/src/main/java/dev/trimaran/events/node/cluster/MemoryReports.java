package dev.trimaran.events.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.node.memory.TableMemory;
import dev.trimaran.raft.node.RaftNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/**
 * Exchanges the state of each member's {@link TableMemory}. A member before release 0.6.0 answers
 * the request with its {@link NodeAddress}, which does not start with the marker, and then sets no
 * limit.
 */
record MemoryReports(RaftNode raft, TableMemory tables) {

  private static final byte[] REQUEST = {3};
  private static final byte RESPONSE_MARKER = 'm';
  private static final int RESPONSE_BYTES = 18;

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
        .copy();
  }

  void request(NodeId member, Duration timeout) {
    raft.ask(member, REQUEST, timeout)
        .whenComplete((response, failure) -> {
          if (failure != null) {
            tables.onSilence(member);
          } else if (response.length >= RESPONSE_BYTES && response[0] == RESPONSE_MARKER) {
            ByteBuffer in = ByteBuffer.wrap(response).position(1);
            tables.onReport(
                member, new TableMemory.Report(in.getLong(), in.getLong(), in.get() != 0));
          } else {
            tables.retainMembers(other -> !other.equals(member));
          }
        });
  }
}
