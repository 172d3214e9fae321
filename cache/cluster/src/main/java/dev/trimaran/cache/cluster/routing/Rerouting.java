package dev.trimaran.cache.cluster.routing;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Routes a request again that had not run when its cluster was sharded. It then has the result that
 * it would have had if it had arrived a moment later.
 */
final class Rerouting {
  private Rerouting() {}

  /**
   * Moves the client's oldest request to its shard. Returns false if that has ended the request.
   */
  static boolean findShard(ConnectedClient client, PendingRequest oldest) {
    Router router = client.router;
    List<Arguments> requests = oldest.replay().requests();
    Arguments last = requests.getLast();
    CommandSpec spec = requireNonNull(router.routed.find(last));
    Route route = Route.of(spec, last);
    int slot = RequestSlots.NONE;
    for (Arguments request : requests) {
      CommandSpec each = requireNonNull(router.routed.find(request));
      slot = RequestSlots.join(slot, RequestSlots.inTransaction(each, request));
    }
    if (oldest.isPart() || route == Route.NODE_DATA || spec.name().equals("randomkey")) {
      oldest.fail(ClusterErrors.JUST_SHARDED);
    } else if (slot != RequestSlots.SEVERAL || spec.name().equals("scan")) {
      boolean stays = slot < 0 || router.peers.rules().has(ClusterBug.REQUEST_KEEPS_ITS_SHARD);
      oldest.moveTo(stays ? 0 : router.slots().shard(slot));
    } else if (route == Route.DATABASE || client.splits(route)) {
      split(client, oldest, spec, route);
    } else {
      oldest.fail(client.crossSlotError());
    }
    return !oldest.isDone();
  }

  /** Replaces the request with its parts, ahead of the client's later requests. */
  private static void split(
      ConnectedClient client, PendingRequest oldest, CommandSpec spec, Route route) {
    ArrayDeque<PendingRequest> later = client.queue;
    client.queue = new ArrayDeque<>(List.of(later.removeFirst()));
    Replay replay = oldest.replay();
    new Scatter(
            client,
            spec,
            replay.requests().getLast(),
            oldest.isSilent(),
            replay.context(),
            oldest.sinceMs())
        .begin(route);
    client.queue.addAll(later);
    oldest.markSilent();
    oldest.release();
  }
}
