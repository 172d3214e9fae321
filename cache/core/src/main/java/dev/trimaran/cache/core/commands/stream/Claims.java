package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code XCLAIM} and {@code XAUTOCLAIM}, which transfer pending (delivered but
 * unacknowledged) entries to another consumer.
 */
final class Claims {

  private static final Word COUNT = Word.of("COUNT");

  private static final CommandException BAD_IDLE_TIME =
      new CommandException("ERR Invalid min-idle-time argument for XCLAIM");
  private static final CommandException BAD_AUTO_IDLE_TIME =
      new CommandException("ERR Invalid min-idle-time argument for XAUTOCLAIM");
  private static final CommandException BAD_COUNT = new CommandException("ERR COUNT must be > 0");

  private static final long DEFAULT_COUNT = 100;
  private static final long MAX_COUNT = Long.MAX_VALUE / 16;

  /**
   * Limits the work of {@code XAUTOCLAIM}: the command examines at most {@code COUNT} times this
   * many pending entries.
   */
  private static final long ATTEMPTS_PER_CLAIM = 10;

  private final StreamJournal journal;

  Claims(StreamJournal journal) {
    this.journal = journal;
  }

  void claim(Call call) {
    GroupAtKey found = GroupAtKey.require(call);
    long idleMs = call.integer(4, BAD_IDLE_TIME);
    List<StreamId> ids = leadingIds(call, 5);
    ClaimOptions options = ClaimOptions.read(call, 5 + ids.size());
    ConsumerGroup group = found.group();
    if (call.memory().isLimited()) {
      checkClaims(call, found, ids, options.idsOnly());
    }
    GroupUpdate update = new GroupUpdate(call, journal, found, Name.of(call.arguments(), 3));
    // A resync or a snapshot restores a consumer at time 0, and passes the real time this way.
    long seenMs = Math.max(call.now(), options.deliveredMs());
    update.consumer().markSeen(seenMs);
    if (ClaimOptions.startWithExactTime(call, 6) && ids.equals(List.of(StreamId.MIN))) {
      update.consumer().restoreSeen(options.deliveredMs()); // Written by StreamSlices.
    }
    if (options.lastId().isAfter(group.lastId())) {
      group.moveTo(options.lastId(), group.entriesRead());
    }
    List<StreamId> claimed = new ArrayList<>();
    for (StreamId id : ids) {
      PendingEntry pending = group.pending(id);
      if (found.stream().entries().find(id) == null) {
        update.removeDeleted(id);
      } else if (pending == null ? options.force() : pending.isIdleFor(idleMs, call.now())) {
        long deliveries =
            options.deliveries() < 0
                ? deliveries(pending, options.idsOnly())
                : options.deliveries();
        update.deliver(id, options.deliveredMs(), deliveries);
        update.consumer().markActive(seenMs);
        claimed.add(id);
      }
    }
    update.finish();
    reply(call.reply(), found.stream(), claimed, options.idsOnly());
    update.publishEvents();
  }

  private static void checkClaims(
      Call call, GroupAtKey found, List<StreamId> ids, boolean idsOnly) {
    DeliveryCost cost = new DeliveryCost(call);
    cost.beginStream(1, 2);
    StreamId highest = StreamId.MIN;
    long distinctCount = -1;
    for (StreamId id : ids) {
      // An ID that is out of order may be a repetition, which has a new delivery count.
      long deliveries =
          id.isAfter(highest) ? deliveries(found.group().pending(id), idsOnly) : distinctCount;
      cost.addClaim(found.stream().entries().find(id), deliveries, idsOnly);
      highest = id.isAfter(highest) ? id : highest;
      distinctCount--;
    }
    cost.checkReply();
  }

  private static List<StreamId> leadingIds(Call call, int first) {
    List<StreamId> ids = new ArrayList<>();
    for (int i = first; i < call.count(); i++) {
      StreamId id = IdArguments.idOrNull(call, i);
      if (id == null) {
        break;
      }
      ids.add(id);
    }
    return ids;
  }

  /**
   * Returns an entry's delivery count after a claim. If the entry was not pending, its count before
   * the claim is taken to be 1.
   */
  private static long deliveries(@Nullable PendingEntry pending, boolean idsOnly) {
    if (pending == null) {
      return idsOnly ? 1 : 2;
    }
    return idsOnly ? pending.deliveries() : pending.oneMoreDelivery();
  }

  void claimIdle(Call call) {
    long idleMs = call.integer(4, BAD_AUTO_IDLE_TIME);
    StreamId start = IdArguments.start(call, 5);
    long max = DEFAULT_COUNT;
    boolean idsOnly = false;
    for (int i = 6; i < call.count(); i++) {
      if (i + 1 < call.count() && call.arguments().is(i, COUNT)) {
        max = call.integer(++i, BAD_COUNT);
        if (max < 1 || max > MAX_COUNT) {
          throw BAD_COUNT;
        }
      } else if (call.arguments().is(i, ClaimOptions.JUSTID)) {
        idsOnly = true;
      } else {
        throw CommandErrors.SYNTAX;
      }
    }
    GroupAtKey found = GroupAtKey.require(call);
    checkIdleClaims(call, found, start, new IdleClaim(idleMs, max, idsOnly));
    GroupUpdate update = new GroupUpdate(call, journal, found, Name.of(call.arguments(), 3));
    List<StreamId> claimed = new ArrayList<>();
    List<StreamId> deleted = new ArrayList<>();
    PendingEntry next = found.group().pendingFrom(start);
    for (long attempts = max * ATTEMPTS_PER_CLAIM;
        next != null && attempts > 0 && claimed.size() + deleted.size() < max;
        attempts--) {
      StreamId id = next.id();
      if (found.stream().entries().find(id) == null) {
        update.removeDeleted(id);
        deleted.add(id);
      } else if (next.isIdleFor(idleMs, call.now())) {
        update.deliver(id, call.now(), deliveries(next, idsOnly));
        update.consumer().markActive(call.now());
        claimed.add(id);
      }
      next = id.equals(StreamId.MAX) ? null : found.group().pendingFrom(id.next());
    }
    update.finish();
    call.reply().array(3);
    Streams.reply(call.reply(), next == null ? StreamId.MIN : next.id());
    reply(call.reply(), found.stream(), claimed, idsOnly);
    reply(call.reply(), found.stream(), deleted, true);
    update.publishEvents();
  }

  private record IdleClaim(long idleMs, long max, boolean idsOnly) {}

  private static void checkIdleClaims(
      Call call, GroupAtKey found, StreamId start, IdleClaim claim) {
    DeliveryCost cost = new DeliveryCost(call);
    cost.beginStream(1, 2);
    long[] attempts = {0};
    long[] claims = {0};
    found
        .group()
        .walk(
            null,
            start,
            pending -> {
              ChunkReader entry = found.stream().entries().find(pending.id());
              if (entry == null || pending.isIdleFor(claim.idleMs, call.now())) {
                cost.addClaim(entry, pending.deliveries(), claim.idsOnly);
                claims[0]++;
              }
              attempts[0]++;
              return claims[0] < claim.max && attempts[0] < claim.max * ATTEMPTS_PER_CLAIM;
            });
    cost.checkReply();
  }

  private static void reply(Reply reply, StreamValue stream, List<StreamId> ids, boolean idsOnly) {
    reply.array(ids.size());
    for (StreamId id : ids) {
      if (idsOnly) {
        Streams.reply(reply, id);
      } else {
        Streams.reply(
            reply, Objects.requireNonNull(stream.entries().find(id), "a claimed entry is missing"));
      }
    }
  }
}
