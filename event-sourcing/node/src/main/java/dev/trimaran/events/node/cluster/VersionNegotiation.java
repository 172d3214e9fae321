package dev.trimaran.events.node.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.node.model.OlderMemberException;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the format version ({@link CommandVersion}) in which this node writes commands. This
 * is the highest version that every member (voter or learner) can read. A member that has not
 * responded recently is assumed to read only the first version. A cluster can therefore be upgraded
 * one node at a time, and can be downgraded until the first command of the new version is written.
 *
 * <p>The node polls the members until the log contains a command of the latest version for appends.
 * Polling then stops, because from that point on every member must be able to read that version.
 * Higher versions are confirmed on demand, with {@link #require}.
 */
public final class VersionNegotiation implements Poller {

  private static final Logger LOG = LoggerFactory.getLogger(VersionNegotiation.class);

  private static final Duration PERIOD = Duration.ofMillis(250);

  /** The timeout for a response, and also how long a response remains valid. */
  private static final Duration VALIDITY = Duration.ofSeconds(1);

  private static final byte[] REQUEST = {2};

  /**
   * The first byte of a version response. A node that runs the first release does not know version
   * requests and replies with its {@link NodeAddress} instead. This byte distinguishes the two
   * replies.
   */
  private static final byte RESPONSE_MARKER = 'v';

  private record Response(int version, long nanos) {}

  private final RaftNode raft;
  private final Clock clock;
  private final IntSupplier logVersion;
  private final Map<NodeId, Response> responses = new ConcurrentHashMap<>();

  private VersionNegotiation(RaftNode raft, Clock clock, IntSupplier logVersion) {
    this.raft = raft;
    this.clock = clock;
    this.logVersion = logVersion;
  }

  /**
   * Starts polling the members. Polling ends when the node stops.
   *
   * @param logVersion supplies the highest version in the log
   */
  public static VersionNegotiation start(RaftNode raft, World world, IntSupplier logVersion) {
    var versions = new VersionNegotiation(raft, world.clock(), logVersion);
    raft.onAsk(
        versionHandler((from, request) ->
            CompletableFuture.failedFuture(
                new IllegalStateException("this node does not support the request"))));
    Loops.Loop loop = world.loops().start("command versions", versions, raft::fail);
    raft.stopped().whenComplete((result, failure) -> loop.stop());
    return versions;
  }

  /** Returns a handler that responds to version requests and delegates all other requests. */
  static RaftNode.AskHandler versionHandler(RaftNode.AskHandler others) {
    return (from, request) ->
        request.length == 1 && request[0] == REQUEST[0]
            ? CompletableFuture.completedFuture(new byte[] {RESPONSE_MARKER, CommandVersion.LATEST})
            : others.answer(from, request);
  }

  /**
   * Returns the version in which appends should currently be written. This method is thread-safe.
   */
  public int version() {
    int version = logVersion.getAsInt();
    return version >= CommandVersion.LATEST_FOR_APPENDS
        ? CommandVersion.LATEST_FOR_APPENDS
        : Math.max(version, highestCommonVersion());
  }

  /**
   * Confirms that every member reads a version, by asking them unless the log already contains it.
   * The future fails with {@link OlderMemberException} if a member reads only older versions or
   * does not respond.
   */
  public CompletableFuture<Void> require(int version) {
    CompletableFuture<Void> confirmed = CompletableFuture.completedFuture(null);
    if (logVersion.getAsInt() >= version) {
      return confirmed;
    }
    for (NodeId member : others()) {
      confirmed =
          CompletableFuture.allOf(
              confirmed,
              raft.ask(member, REQUEST, VALIDITY)
                  .handle((response, failure) -> {
                    if (failure != null || !isVersion(response) || response[1] < version) {
                      throw new OlderMemberException(version);
                    }
                    return response;
                  }));
    }
    return confirmed;
  }

  private static boolean isVersion(byte[] response) {
    return response.length == 2 && response[0] == RESPONSE_MARKER;
  }

  private int highestCommonVersion() {
    int min = CommandVersion.LATEST_FOR_APPENDS;
    for (NodeId member : others()) {
      Response response = responses.get(member);
      if (response == null || clock.nanoTime() - response.nanos >= VALIDITY.toNanos()) {
        return CommandVersion.FIRST;
      }
      min = Math.min(min, response.version);
    }
    return min;
  }

  private List<NodeId> others() {
    View view = raft.view();
    return view.configuration().members().stream()
        .filter(member -> !member.equals(view.self()))
        .toList();
  }

  @Override
  public long poll(long nowNanos) {
    if (logVersion.getAsInt() >= CommandVersion.LATEST_FOR_APPENDS) {
      if (!responses.isEmpty()) {
        LOG.info(
            "the event log now contains commands of version {}; a node that is downgraded to an"
                + " earlier release will stop",
            logVersion.getAsInt());
      }
      return IDLE;
    }
    for (NodeId member : others()) {
      raft.ask(member, REQUEST, VALIDITY)
          .thenAccept(response -> {
            if (isVersion(response)) {
              responses.put(member, new Response(response[1], nowNanos));
            }
          });
    }
    return nowNanos + PERIOD.toNanos();
  }

  @Override
  public boolean isShort() {
    return true;
  }
}
