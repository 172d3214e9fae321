package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches one client's commands and transactions that must run on the primary of a slot.
 *
 * <p>Methods that start a request return false if it must wait. The client then offers the same
 * request again later.
 */
final class KeyedCommands {

  private static final Arguments MULTI = Arguments.of("MULTI");
  private static final Word SELECT = Word.of("SELECT");

  private final ConnectedClient client;
  private final Router router;
  private final OpenTransaction transaction;
  private final Forwarding forwarding;
  private final KeylessCommands keyless;

  KeyedCommands(ConnectedClient client, KeylessCommands keyless) {
    this.client = client;
    this.keyless = keyless;
    router = client.router;
    transaction = client.transaction;
    forwarding = client.forwarding;
  }

  /** Starts a command with keys, outside a transaction. */
  boolean begin(CommandSpec spec, Arguments request, Route route) {
    int slot = route == Route.WATCH ? withTransaction(slot(spec, request)) : slot(spec, request);
    if (slot >= 0) {
      boolean hasStarted = atSlot(slot, spec, request);
      if (hasStarted && !router.slots().isSharded() && !KeyPositions.hasSingleKey(spec)) {
        audit(spec, request, route);
      }
      return hasStarted;
    }
    if (slot == RequestSlots.NONE) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    return client.splits(route)
        ? keyless.scatter(spec, request, route)
        : client.reject(request, client.crossSlotError());
  }

  /** Counts a command of an unsharded cluster if a sharded cluster would reject it. */
  private void audit(CommandSpec spec, Arguments request, Route route) {
    if (route == Route.WATCH) {
      auditInTransaction(spec, request);
    } else if (!client.splits(route) && RequestSlots.of(spec, request) == RequestSlots.SEVERAL) {
      router.audit.count(ShardingAudit.Kind.COMMAND, spec, request, client.client.session());
    }
  }

  private void auditInTransaction(CommandSpec spec, Arguments request) {
    if (!router.slots().isSharded()
        && transaction.crossesSlots(RequestSlots.inTransaction(spec, request))) {
      router.audit.count(ShardingAudit.Kind.TRANSACTION, spec, request, client.client.session());
    }
  }

  /**
   * Starts a sharded Pub/Sub command. Messages reach all nodes, so any node could run it, but Redis
   * Cluster clients expect to be redirected to the primary.
   */
  boolean beginSharded(CommandSpec spec, Arguments request) {
    int slot = RequestSlots.NONE;
    if (client.redirects) {
      slot = spec.name().equals("spublish") ? RequestSlots.of(request, 1) : slot(spec, request);
    }
    CommandException error = misdirection(slot, spec.name().equals("spublish"));
    return error == null
        ? keyless.local(spec, request, Route.LOCAL)
        : client.reject(request, error);
  }

  /** Queues a command in the open transaction. */
  boolean enqueue(CommandSpec spec, Arguments request, Route route) {
    if (router.routed.runsImmediately(spec)) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    if (!keyless.isAllowedInTransaction(spec, route)) {
      return client.reject(request, ClusterErrors.NOT_IN_A_TRANSACTION);
    }
    int slot =
        KeylessCommands.needsPrimary(route)
            ? withTransaction(slot(spec, request))
            : transaction.slot();
    boolean needsConnection = transaction.needsConnection() || Route.needsConnection(spec);
    CommandException error =
        needsConnection && slot != RequestSlots.NONE
            ? ClusterErrors.MIXED
            : misdirection(slot, Route.mayWrite(spec));
    if (error != null) {
      return client.reject(request, error);
    }
    transaction.queued(slot, Route.mayWrite(spec), needsConnection);
    auditInTransaction(spec, request);
    if (spec.name().equals("script|load")) {
      transaction.queuedScriptLoad();
    }
    client.runLocal(request);
    return true;
  }

  /** Starts the {@code EXEC} of the open transaction. */
  boolean exec(CommandSpec spec, Arguments request) {
    int slot = transaction.slot();
    if (transaction.watches() > 0 && transaction.hasWatchesBefore(epoch(slot))) {
      router.routed.invalidateWatch(client.client);
    }
    if (transaction.takeUnsharedScripts() && !router.routed.willAbort(client.client)) {
      router.settings.commands().beforeExec(client);
    }
    if (slot == RequestSlots.NONE || router.routed.willAbort(client.client)) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    return slot == RequestSlots.SEVERAL
        ? client.reject(request, client.crossSlotError())
        : atSlot(slot, spec, request);
  }

  /** Runs a request here, forwards it or redirects it, depending on the primary of its slot. */
  boolean atSlot(int slot, CommandSpec spec, Arguments request) {
    int shard = router.slots().shard(slot);
    Peer owner = router.owner(shard);
    Primary primary = router.primaries.of(shard);
    if (owner == null || (owner.isSelf() && (primary == null || !primary.serves()))) {
      return client.rejectIfDown(shard, request);
    }
    router.markUp(shard);
    boolean isExec = client.isInTransaction();
    if (!owner.isSelf()
        && client.isLimitedToOwnSlots(isExec ? transaction.writes() : spec.is(Flag.WRITE))) {
      return client.reject(request, ClusterErrors.moved(slot, owner.facts()));
    }
    boolean isWatch = Route.of(spec, request) == Route.WATCH;
    boolean writes = isExec ? transaction.writes() : Route.mayWrite(spec);
    if (!forwarding.isInOrder()) {
      return false;
    }
    if (primary == null || !owner.isSelf()) {
      if (LinkLimits.isCongested(owner)) {
        return false;
      }
      long bytes = LinkLimits.bytes(request) + client.client.queuedBytes();
      if (!LinkLimits.hasRoom(router.budget, bytes) || !LinkLimits.canReceive(owner, bytes)) {
        return client.reject(request, ClientMemoryErrors.REQUEST);
      }
      forward(shard, spec, request, writes);
    } else if (forwarding.hasOpenRequestsAt(owner) || (writes && primary.isCongested())) {
      return false;
    } else if (writes && client.lacksReplicas(primary)) {
      return client.reject(request, ClusterErrors.NO_REPLICAS);
    } else if (isWatch) {
      client.runLocal(request);
    } else {
      runHere(primary, slot, spec, request, writes);
    }
    if (writes) {
      client.wroteTo(shard);
    }
    if (isExec) {
      client.endTransaction();
    } else if (isWatch) {
      transaction.watched(slot, epoch(slot));
    }
    return true;
  }

  private void runHere(
      Primary primary, int slot, CommandSpec spec, Arguments request, boolean writes) {
    List<Arguments> queued = client.isInTransaction() ? wholeTransaction(request) : null;
    byte[] context = forwarding.context();
    PendingRequest pending = client.runAt(primary, spec, request, writes, client.startedMs());
    if (pending != null && (!writes || pending.waitsForKey())) {
      client.keep(
          pending,
          new Replay(
              queued == null ? List.of(request.detached()) : queued,
              context,
              queued == null ? 0 : transaction.watches(),
              client.redirects ? slot : RequestSlots.NONE,
              Replay.SAME_DATABASE));
    }
  }

  private void forward(int shard, CommandSpec spec, Arguments request, boolean writes) {
    Replay replay;
    if (client.isInTransaction()) {
      List<Arguments> all = wholeTransaction(request);
      replay =
          new Replay(
              all, forwarding.context(), transaction.watches(), RequestSlots.NONE, selected(all));
    } else {
      replay = Replay.of(request.detached(), forwarding.context());
    }
    boolean silent = router.routed.dropsReply(client.client);
    if (!client.admit(request)) {
      return;
    }
    PendingRequest pending = forwarding.add(shard, replay, writes, client.startedMs());
    if (silent) {
      pending.markSilent();
    }
    if (spec.is(Flag.BLOCKING)) {
      pending.markBlocking();
    }
    if (spec.is(Flag.BLOCKING) || replay.selects() != Replay.SAME_DATABASE) {
      pending.markExclusive();
    }
    if (StreamPositions.isRelative(spec, request)) {
      pending.markRelative();
    }
    forwarding.send(pending);
  }

  private List<Arguments> wholeTransaction(Arguments exec) {
    List<Arguments> all = new ArrayList<>(List.of(MULTI));
    all.addAll(router.routed.queued(client.client));
    all.add(exec.detached());
    return all;
  }

  /** Returns the database that the last valid {@code SELECT} of a transaction selects. */
  private int selected(List<Arguments> requests) {
    int database = Replay.SAME_DATABASE;
    View number = new View();
    for (Arguments request : requests) {
      if (request.is(0, SELECT)
          && number.of(request, 1).isInteger()
          && number.integer() >= 0
          && number.integer() < router.engine.databases().count()) {
        database = (int) number.integer();
      }
    }
    return database;
  }

  /** Returns the error for a slot that this connection cannot use, or null. */
  private @Nullable CommandException misdirection(int slot, boolean writes) {
    if (slot == RequestSlots.SEVERAL) {
      return client.crossSlotError();
    }
    Peer owner =
        slot >= 0 && client.isLimitedToOwnSlots(writes)
            ? router.owner(router.slots().shard(slot))
            : null;
    return owner == null || owner.isSelf() ? null : ClusterErrors.moved(slot, owner.facts());
  }

  /** In an unsharded cluster all slots have one primary, so only {@code MOVED} needs the slot. */
  private int slot(CommandSpec spec, Arguments request) {
    if (router.slots().isSharded()) {
      return RequestSlots.of(spec, request);
    }
    int first = client.redirects ? KeyPositions.first(spec, request) : 0;
    return first == 0 ? 0 : RequestSlots.of(request, first);
  }

  private int withTransaction(int slot) {
    boolean keepsSlot = !router.slots().isSharded() && transaction.slot() != RequestSlots.NONE;
    return keepsSlot ? transaction.slot() : RequestSlots.join(transaction.slot(), slot);
  }

  private int epoch(int slot) {
    return router.peers.table().row(router.slots().shard(slot)).epoch();
  }
}
