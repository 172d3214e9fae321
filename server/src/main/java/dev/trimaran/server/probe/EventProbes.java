package dev.trimaran.server.probe;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.server.http.HttpReply;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The event store's health probes. As in KurrentDB, a successful probe returns status 204, unless
 * the request selects another status with {@code ?liveCode=}. A failed probe returns status 503.
 */
public final class EventProbes {

  private static final int SUCCESS_STATUS = 204;
  private static final int FAILURE_STATUS = 503;
  private static final long READ_TIMEOUT_MS = 1_000;
  private static final Pattern LIVE_CODE_PARAMETER =
      Pattern.compile("(?:^|&)liveCode=(2\\d\\d)(?:&|$)");

  private final EventNode node;
  private final Collection<Supplier<String>> otherChecks;
  private volatile boolean draining;

  /**
   * Creates the probes.
   *
   * @param otherChecks the readiness checks of the node and its other systems; each returns a
   *     failure reason, or an empty string on success
   */
  public EventProbes(EventNode node, Collection<Supplier<String>> otherChecks) {
    this.otherChecks = otherChecks;
    this.node = node;
  }

  public void drain() {
    draining = true;
  }

  /** Reports whether the node is running, regardless of the state of the cluster. */
  public CompletionStage<HttpReply> live(String query) {
    boolean running = !node.raft().stopped().isDone();
    return CompletableFuture.completedFuture(
        running ? success(query) : HttpReply.text(FAILURE_STATUS, "the event store has stopped\n"));
  }

  /** Reports whether the node can currently serve linearizable reads. */
  public CompletionStage<HttpReply> ready(String query) {
    if (draining) {
      return CompletableFuture.completedFuture(
          HttpReply.text(FAILURE_STATUS, "the node is shutting down\n"));
    }
    String problem = node.problem();
    if (!problem.isEmpty()) {
      return CompletableFuture.completedFuture(HttpReply.text(FAILURE_STATUS, problem + "\n"));
    }
    return node.raft()
        .readIndex()
        .orTimeout(READ_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .handle((result, failure) ->
            failure == null
                ? success(query)
                : HttpReply.text(FAILURE_STATUS, "cannot reach a majority of the nodes\n"));
  }

  /**
   * Reports whether both the event store (see {@link #ready}) and the other systems in this process
   * are ready.
   */
  public CompletionStage<HttpReply> allReady(String query) {
    for (Supplier<String> other : otherChecks) {
      String reason = other.get();
      if (!reason.isEmpty()) {
        return CompletableFuture.completedFuture(HttpReply.text(FAILURE_STATUS, reason + "\n"));
      }
    }
    return ready(query);
  }

  static HttpReply success(String query) {
    Matcher code = LIVE_CODE_PARAMETER.matcher(query);
    return HttpReply.text(code.find() ? Integer.parseInt(code.group(1)) : SUCCESS_STATUS, "");
  }
}
