package dev.trimaran.raft.kv.api.quota;

import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.machine.Alarm;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the storage quota. A write that would grow the store beyond the quota is rejected and
 * raises the NOSPACE alarm. The alarm is replicated, so it makes every member reject such writes.
 *
 * <p>The quota counts keys and values. Leases, users and roles may use the rest of the store's
 * share of the heap and an eighth more. Beyond that, they count against the quota too.
 */
public final class Quota {

  /** The number of bytes that etcd charges against the quota for one lease. */
  private static final int LEASE_BYTES = 64;

  /** The number of bytes that etcd charges for one put, in addition to the key and the value. */
  private static final int PUT_BYTES = 256;

  /** Smaller writes are not counted while they are in flight, because Raft limits their number. */
  private static final int MIN_PENDING_BYTES = 1 << 10;

  private static final String NO_SPACE_ADVICE =
      "puts are rejected. Delete keys and compact the history, or raise --quota-bytes and the heap"
          + " size. If the alarm then stays, run 'etcdctl alarm disarm'";

  private static final String CORRUPT_ADVICE =
      "reads and writes are rejected. Find the node that differs with 'etcdctl endpoint hashkv"
          + " --cluster', let it rejoin with an empty directory, and run 'etcdctl alarm disarm'";

  private static final Logger LOG = LoggerFactory.getLogger(Quota.class);

  private final ServiceContext services;
  private final KvReader reader;
  private final long quotaBytes;
  private final long shareBytes;
  private final AtomicBoolean alarmPending = new AtomicBoolean();

  /** The size of the writes that this node has admitted but not yet applied. */
  private final AtomicLong pendingBytes = new AtomicLong();

  /** Whether this node has seen the active alarm while the store was nearly full. */
  private volatile boolean wasFull;

  private boolean loggedNoSpace;
  private boolean loggedCorrupt;

  public Quota(ServiceContext services) {
    this.services = services;
    this.reader = services.reader();
    this.quotaBytes = services.limits().quotaBytes();
    this.shareBytes = Math.max(quotaBytes, services.memory().plan().kvBytes());
  }

  /** Returns the size that counts against the quota. */
  public long usedBytes() {
    long freeOverhead = shareBytes - quotaBytes + shareBytes / 8;
    return reader.sizeBytes() + Math.max(0, reader.overheadBytes() - freeOverhead);
  }

  public long bytes(PutRequest request) {
    long value =
        request.getIgnoreValue() ? reader.valueBytes(request.getKey()) : request.getValue().size();
    return PUT_BYTES + request.getKey().size() + value;
  }

  public long bytes(TxnRequest request) {
    return Math.max(bytes(request.getSuccessList()), bytes(request.getFailureList()));
  }

  private long bytes(List<RequestOp> operations) {
    long bytes = 0;
    for (RequestOp operation : operations) {
      if (operation.hasRequestPut()) {
        bytes += bytes(operation.getRequestPut());
      } else if (operation.hasRequestTxn()) {
        bytes += bytes(operation.getRequestTxn());
      }
    }
    return bytes;
  }

  public boolean admitsLease() {
    return admits(LEASE_BYTES, Access::checkUser);
  }

  /** Only a permitted write raises the alarm, because the alarm stops the writes of all users. */
  public boolean admits(long bytes, Authorizer.Check permission) {
    if (usedBytes() + bytes > quotaBytes) {
      if (services.authorizer().check(Authorizer.caller(), permission) == null) {
        raiseAlarm();
      }
      return false;
    }
    return !services.reader().hasNoSpaceAlarm();
  }

  /** Returns whether users and roles may grow. A full store still has room for a few. */
  public boolean admitsAuth(long bytes) {
    return reader.authBytes() + bytes <= shareBytes / 16
        || reader.sizeBytes() + reader.overheadBytes() + bytes <= shareBytes;
  }

  /**
   * Counts an admitted write until {@link #release}. Returns false if the writes in flight could
   * exceed the store's share of the heap by more than a sixteenth.
   */
  public boolean tryReserve(long bytes) {
    if (bytes < MIN_PENDING_BYTES) {
      return true;
    }
    long pending = pendingBytes.addAndGet(bytes);
    if (pending <= Math.max(0, shareBytes - usedBytes()) + shareBytes / 16) {
      return true;
    }
    release(bytes);
    return false;
  }

  public void release(long bytes) {
    if (bytes >= MIN_PENDING_BYTES) {
      pendingBytes.addAndGet(-bytes);
    }
  }

  /**
   * Raises the alarm if this node's store exceeds this node's quota. The periodic check is needed
   * because writes that were accepted by other nodes are replicated here without a quota check.
   * Also logs each change of an alarm, whichever node has caused it.
   */
  public void tick() {
    if (usedBytes() > quotaBytes) {
      raiseAlarm();
    }
    loggedNoSpace = log(loggedNoSpace, reader.hasNoSpaceAlarm(), "NOSPACE", NO_SPACE_ADVICE);
    loggedCorrupt = log(loggedCorrupt, reader.hasCorruptAlarm(), "CORRUPT", CORRUPT_ADVICE);
  }

  private boolean log(boolean wasActive, boolean isActive, String alarm, String advice) {
    if (isActive && !wasActive) {
      LOG.warn(
          "the key-value store has the {} alarm, with {} of {} bytes used on this node: {}",
          alarm,
          usedBytes(),
          quotaBytes,
          advice);
    } else if (wasActive && !isActive) {
      LOG.info("the {} alarm of the key-value store has been cleared", alarm);
    }
    return isActive;
  }

  /**
   * Raises the NOSPACE alarm, unless a compaction is still freeing memory. An alarm raised during a
   * compaction would stay active even after the compaction had freed enough space.
   */
  private void raiseAlarm() {
    boolean shouldRaise = services.reader().isCompacted() && !services.reader().hasNoSpaceAlarm();
    if (!shouldRaise || !alarmPending.compareAndSet(false, true)) {
      return;
    }
    propose(AlarmRequest.AlarmAction.ACTIVATE, services.headers().self().value());
  }

  /** When a node clears a NOSPACE alarm. An alarm that a client has raised always stays. */
  public enum Recovery {
    /** Only after its own quota has been raised. Otherwise an operator clears it, as in etcd. */
    RAISED_QUOTA,
    /** Whenever there is room. An alarm without a cause must have been seen with a full store. */
    FREE_SPACE,
    /** Whenever there is room, even if the alarm has no cause. */
    FREE_SPACE_OR_UNKNOWN_CAUSE
  }

  /**
   * Clears an alarm whose cause is gone. Called periodically, on one thread.
   *
   * @return whether the history should be discarded to make room
   */
  public boolean recover(Recovery recovery) {
    if (!reader.hasNoSpaceAlarm()) {
      wasFull = false;
      return false;
    }
    if (!hasRoom(usedBytes(), quotaBytes)) {
      wasFull = true;
    }
    boolean needsRoom =
        recovery != Recovery.RAISED_QUOTA && forLackOfSpace(recovery).findAny().isPresent();
    if (clearable(recovery).isPresent() && alarmPending.compareAndSet(false, true)) {
      // A node that lags could otherwise clear a later alarm of the same member.
      var _ =
          services
              .node()
              .readIndex()
              .whenComplete((index, failure) ->
                  clearable(recovery)
                      .filter(alarm -> failure == null)
                      .ifPresentOrElse(
                          alarm ->
                              propose(
                                  AlarmRequest.AlarmAction.DEACTIVATE,
                                  alarm.member().getMemberID()),
                          () -> alarmPending.set(false)));
    }
    return needsRoom;
  }

  private Stream<Alarm> forLackOfSpace(Recovery recovery) {
    boolean includesUnknown =
        recovery == Recovery.FREE_SPACE_OR_UNKNOWN_CAUSE
            || (recovery == Recovery.FREE_SPACE && wasFull);
    return reader.activeAlarms().stream()
        .filter(alarm -> alarm.member().getAlarm() == AlarmType.NOSPACE)
        .filter(alarm -> alarm.isForQuota() || (includesUnknown && alarm.cause() == Alarm.UNKNOWN));
  }

  private Optional<Alarm> clearable(Recovery recovery) {
    return forLackOfSpace(recovery)
        .filter(alarm -> hasRoom(usedBytes(), quotaBytes) && mayClear(alarm, recovery))
        .findFirst();
  }

  /** Only the alarm's member knows its current quota. The leader acts for a member that is down. */
  private boolean mayClear(Alarm alarm, Recovery recovery) {
    long member = alarm.member().getMemberID();
    if (alarm.isForQuota() && member == services.headers().self().value()) {
      return recovery != Recovery.RAISED_QUOTA || quotaBytes > alarm.cause();
    }
    return recovery != Recovery.RAISED_QUOTA
        && services.node().view().role() == Role.LEADER
        && (!alarm.isForQuota()
            || hasRoom(reader.sizeBytes() + reader.overheadBytes(), alarm.cause())
            || services.members().current().stream().noneMatch(each -> each.getID() == member));
  }

  /** Returns whether a tenth of a quota is free. */
  private static boolean hasRoom(long usedBytes, long quotaBytes) {
    return usedBytes + quotaBytes / 10 <= quotaBytes;
  }

  private void propose(AlarmRequest.AlarmAction action, long member) {
    AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(action)
            .setMemberID(member)
            .setAlarm(AlarmType.NOSPACE)
            .build();
    services
        .node()
        .propose(KvCommand.asSystem(KvCommand.alarm(Alarm.withCause(request, quotaBytes))))
        .whenComplete((result, failure) -> alarmPending.set(false));
  }
}
