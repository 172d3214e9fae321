package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.engine.Outcome;
import dev.trimaran.cache.core.model.Arguments;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches one client's commands that are not routed by their keys: those that concern the
 * connection, one node, or the whole cluster.
 *
 * <p>Methods that start a request return false if it must wait. The client then offers the same
 * request again later.
 */
final class KeylessCommands {

  private final ConnectedClient client;
  private final Router router;

  KeylessCommands(ConnectedClient client) {
    this.client = client;
    router = client.router;
  }

  /** Starts a request of an authenticated client, outside a transaction. */
  boolean begin(CommandSpec spec, Arguments request, Route route) {
    boolean isPerNode = router.slots.isSpread() || client.redirects;
    return switch (route) {
      case DATABASE -> isPerNode ? scatter(spec, request, route) : client.atSlot(0, spec, request);
      case NODE_DATA -> isPerNode ? onThisNode(spec, request) : client.atSlot(0, spec, request);
      case WAIT, EVERY_NODE, INFO ->
          router.peers.hasJoined() && Scatter.asksOthers(spec, request, client.redirects)
              ? scatter(spec, request, route)
              : local(spec, request, route);
      case REFUSED -> client.reject(request, ClusterErrors.NOT_IN_A_CLUSTER);
      case LOCAL, BROADCAST, DEFINITION, EXEC -> local(spec, request, route);
      case KEYS, SPLIT, POP, WATCH, SHARD ->
          throw new IllegalArgumentException(spec.name() + " is routed by its keys");
    };
  }

  /** Returns whether a command may be queued in a transaction. */
  boolean isAllowedInTransaction(CommandSpec spec, Route route) {
    return switch (route) {
      case REFUSED, DEFINITION, NODE_DATA -> false;
      case BROADCAST -> spec.name().equals("script|load");
      case DATABASE -> !router.slots.isSpread();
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
    if (route == Route.DEFINITION && ReleaseGate.rejects(request, router.peers.table())) {
      client.staged.refused(ClusterErrors.LIBRARY_TOO_NEW);
      client.answerStaged();
      return true;
    }
    SortedMap<String, String> before =
        route == Route.DEFINITION ? router.routed.definitions() : null;
    Outcome outcome = client.execute(spec, request);
    if (before != null) {
      router.edits.edited(before);
    }
    if (spec != null
        && outcome == Outcome.SUCCEEDED
        && route == Route.BROADCAST
        && !client.redirects) {
      router.broadcasts.send(spec, request);
    }
    client.answerWhen(router.edits.take());
    router.broadcasts.checkInterest();
    return true;
  }

  /** Rejects {@code SYNC} on the plain port, because the file would hold only this node's keys. */
  private boolean onThisNode(CommandSpec spec, Arguments request) {
    return spec.name().equals("sync") && !client.redirects
        ? client.reject(request, ClusterErrors.NOT_IN_A_CLUSTER)
        : local(spec, request, Route.LOCAL);
  }

  /** Starts a request that is sent to several virtual nodes or nodes. */
  boolean scatter(CommandSpec spec, Arguments request, Route route) {
    if (!router.peers.hasJoined()) {
      return client.rejectIfDown(0, request);
    }
    if (!client.forwarding.isInOrder()) {
      return false;
    }
    boolean silent = router.routed.dropsReply(client.client);
    if (client.admit(request)) {
      new Scatter(client, spec, request.detached(), silent).begin(route);
    }
    return true;
  }
}
