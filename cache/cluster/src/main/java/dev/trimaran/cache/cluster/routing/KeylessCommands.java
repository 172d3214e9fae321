package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches one client's commands that are not routed by their keys: those that concern the
 * connection, one node, or the whole cluster.
 *
 * <p>Methods that start a request return false if it must wait. The client then offers the same
 * request again later.
 */
final class KeylessCommands {

  /** While memory is tight, no request is split as long as this many parts are open. */
  private static final int MAX_OPEN_PARTS = 4096;

  private final ConnectedClient client;
  private final Router router;

  /** The query for the {@code INFO} request that is waiting to start, if any. */
  private NodeQueries.@Nullable Poll totals;

  KeylessCommands(ConnectedClient client) {
    this.client = client;
    router = client.router;
  }

  /** Starts a request of an authenticated client, outside a transaction. */
  boolean begin(CommandSpec spec, Arguments request, Route route) {
    boolean isPerNode =
        router.slots().isSharded()
            || client.isLimitedToOwnSlots(route != Route.DATABASE || spec.is(Flag.WRITE));
    return switch (route) {
      case DATABASE -> isPerNode ? scatter(spec, request, route) : client.atSlot(0, spec, request);
      case NODE_DATA -> isPerNode ? onThisNode(spec, request) : onOnlyPrimary(spec, request);
      case WAIT ->
          router.peers.hasJoined() && DatabaseCommands.isValidWait(spec, request)
              ? scatter(spec, request, route)
              : local(spec, request, route);
      case EVERY_NODE ->
          coversCluster(spec) ? scatter(spec, request, route) : local(spec, request, route);
      case RUNNING_SCRIPT ->
          coversCluster(spec) ? findRunningScript(spec, request) : local(spec, request, route);
      case INFO ->
          router.peers.hasJoined() && !client.redirects
              ? info(spec, request)
              : local(spec, request, route);
      case REFUSED -> client.reject(request, ClusterErrors.NOT_IN_A_CLUSTER);
      case LOCAL, BROADCAST, DEFINITION, EXEC -> local(spec, request, route);
      case KEYS, SPLIT, POP, WATCH, SHARD ->
          throw new IllegalArgumentException(spec.name() + " is routed by its keys");
    };
  }

  private boolean coversCluster(CommandSpec spec) {
    return router.peers.hasJoined()
        && CommandScopes.of(spec, client.client.session().port()) == CommandScopes.Scope.CLUSTER;
  }

  /**
   * Returns whether a command may be queued in a transaction. {@code EXEC} runs on one node, so a
   * queued command such as {@code CLIENT KILL} or {@code CONFIG REWRITE} has node scope.
   */
  boolean isAllowedInTransaction(CommandSpec spec, Route route) {
    return switch (route) {
      case REFUSED, DEFINITION, NODE_DATA -> false;
      case BROADCAST -> !spec.name().equals("config|set") && !spec.name().equals("script|flush");
      case DATABASE -> !router.slots().isSharded();
      default -> true;
    };
  }

  /** Returns whether a queued command makes its transaction run on a primary. */
  static boolean needsPrimary(Route route) {
    return switch (route) {
      case KEYS, SPLIT, POP, DATABASE -> true;
      default -> false;
    };
  }

  /**
   * Runs a request on this node.
   *
   * @param spec null if the command is unknown
   */
  boolean local(@Nullable CommandSpec spec, Arguments request, Route route) {
    if (spec != null && spec.is(Flag.ADMIN) && !client.queue.isEmpty()) {
      return false; // Commands such as SAVE bypass the reply queue, so it must be empty.
    }
    long changes = router.broadcasts.changes();
    if (spec != null
        && (route == Route.DEFINITION
            || (route == Route.BROADCAST
                && (!client.redirects || SettingsCommands.savesPassword(spec))))) {
      answer(router.settings.commands().run(client, spec, request), changes);
      return true;
    }
    client.execute(spec, request);
    answer(router.edits.take(), changes);
    return true;
  }

  /**
   * Answers a request that has run on this node.
   *
   * @param changesBefore {@link Broadcasts#changes} before the request ran
   */
  private void answer(PendingRequest.@Nullable Condition stored, long changesBefore) {
    router.broadcasts.checkInterest();
    if (stored != null || router.broadcasts.changes() == changesBefore) {
      client.answerWhen(stored);
      return;
    }
    BooleanSupplier isConfirmed = router.broadcasts.confirmation();
    client.awaitStaged(pending -> {
      if (isConfirmed.getAsBoolean()) {
        pending.release();
      }
      return pending.isDone();
    });
  }

  /** Runs {@code INFO} on this node, once the other nodes have reported their totals. */
  private boolean info(CommandSpec spec, Arguments request) {
    if (!InfoTotals.selects(request, "keyspace") && !InfoTotals.selects(request, "clients")) {
      return local(spec, request, Route.INFO);
    }
    if (!client.queue.isEmpty()) {
      return false; // The totals must include the client's earlier writes.
    }
    NodeQueries.Poll poll = totals == null ? router.queries().askForTotals() : totals;
    totals = poll.isComplete() ? null : poll;
    if (totals == null) {
      router
          .engine
          .counters()
          .withOtherNodes(InfoTotals.sum(poll.answers()), () -> local(spec, request, Route.INFO));
    }
    return totals == null;
  }

  /** Replies with the answer of a node that is running a script, or else with any answer. */
  private boolean findRunningScript(CommandSpec spec, Arguments request) {
    boolean silent = router.routed.dropsReply(client.client);
    if (!client.admit(request)) {
      return true;
    }
    NodeQueries.Poll poll = router.queries().askAboutScript(spec, client.staged.resp3());
    PendingRequest pending = client.add();
    if (silent) {
      pending.markSilent();
    }
    pending.markExclusive();
    pending.await(_ -> {
      Optional<byte[]> running =
          poll.answers().stream().filter(NodeReplies::reportsRunningScript).findFirst();
      if (running.isPresent() || poll.isComplete()) {
        router.queries().cancel(poll);
        pending.done(
            running
                .or(() -> poll.answers().stream().findFirst())
                .orElseGet(() -> ClusterErrors.bytes(ClusterErrors.DOWN)));
      }
      return pending.isDone();
    });
    return true;
  }

  /** Rejects {@code SYNC} on the plain port, because the file would hold only this node's keys. */
  private boolean onThisNode(CommandSpec spec, Arguments request) {
    return spec.name().equals("sync") && !client.redirects
        ? client.reject(request, ClusterErrors.NOT_IN_A_CLUSTER)
        : local(spec, request, Route.LOCAL);
  }

  private boolean onOnlyPrimary(CommandSpec spec, Arguments request) {
    boolean hasStarted = client.atSlot(0, spec, request);
    if (hasStarted && spec.name().equals("sync")) {
      router.audit.count(ShardingAudit.Kind.EXPORT, spec, request, client.client.session());
    }
    return hasStarted;
  }

  /** Starts a request that is sent to several shards or nodes. */
  boolean scatter(CommandSpec spec, Arguments request, Route route) {
    if (!router.peers.hasJoined()) {
      return client.rejectIfDown(0, request);
    }
    if (!client.forwarding.isInOrder()
        || (router.openParts >= MAX_OPEN_PARTS && router.budget.isTight())
        || router.peers.all().stream().anyMatch(LinkLimits::isCongested)) {
      return false;
    }
    // A request that is not split by its keys goes to every shard or node.
    long copies =
        switch (route) {
          case SPLIT, POP -> 1;
          case DATABASE, WAIT -> router.slots().shards();
          default -> router.peers.all().size();
        };
    if (request.span() > RoutedClient.MAX_COPIED_BYTES
        && !LinkLimits.hasRoom(router.budget, copies * LinkLimits.bytes(request))) {
      return client.reject(request, ClientMemoryErrors.REQUEST);
    }
    boolean silent = router.routed.dropsReply(client.client);
    if (client.admit(request)) {
      new Scatter(
              client,
              spec,
              request.detached(),
              silent,
              client.forwarding.context(),
              client.startedMs())
          .begin(route);
    }
    return true;
  }
}
