package dev.trimaran.events.node.cluster;

import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.raft.node.RaftNode;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/**
 * Reports the highest {@link CommandVersion} that this node reads. A member of release 0.8.0 writes
 * the first version and rejects imports until every member has answered.
 */
public final class VersionRequests {

  private static final byte[] REQUEST = {2};
  private static final byte RESPONSE_MARKER = 'v';

  private VersionRequests() {}

  /** Answers version requests until {@link MemberDiscovery} installs its handler. */
  public static void answer(RaftNode raft) {
    raft.onAsk(
        handler((_, _) ->
            CompletableFuture.failedFuture(
                new IllegalStateException("this node does not support the request"))));
  }

  /** Returns a handler that responds to version requests and delegates all other requests. */
  static RaftNode.AskHandler handler(RaftNode.AskHandler others) {
    return (from, request) ->
        Arrays.equals(request, REQUEST)
            ? CompletableFuture.completedFuture(new byte[] {RESPONSE_MARKER, CommandVersion.LATEST})
            : others.answer(from, request);
  }
}
