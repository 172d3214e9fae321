package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.machine.KvCommand;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Enforces the storage quota. A write that would grow the store beyond the quota is rejected and
 * raises the NOSPACE alarm. The alarm is replicated, so it makes every member reject such writes.
 */
final class Quota {

  /** The number of bytes that etcd charges against the quota for one lease. */
  private static final int LEASE_BYTES = 64;

  /** The number of bytes that etcd charges for one put, in addition to the key and the value. */
  private static final int PUT_BYTES = 256;

  private final ServiceContext services;
  private final AtomicBoolean alarmPending = new AtomicBoolean();

  /** Whether this node has raised the alarm, or has seen it while the store was nearly full. */
  private volatile boolean wasFull;

  private boolean hadAlarm;

  Quota(ServiceContext services) {
    this.services = services;
  }

  boolean admits(PutRequest request) {
    return admits(bytes(request), access -> access.checkPut(request));
  }

  /**
   * Returns whether a transaction fits within the quota. A transaction without any puts is always
   * admitted, so that clients can delete keys from a full store.
   */
  boolean admits(TxnRequest request) {
    long bytes = bytes(request);
    return bytes == 0 || admits(bytes, access -> access.checkTxn(request));
  }

  private static long bytes(PutRequest request) {
    return PUT_BYTES + request.getKey().size() + request.getValue().size();
  }

  private static long bytes(TxnRequest request) {
    return Math.max(bytes(request.getSuccessList()), bytes(request.getFailureList()));
  }

  private static long bytes(List<RequestOp> operations) {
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

  boolean admitsLease() {
    return admits(LEASE_BYTES, Access::checkUser);
  }

  /** Only a permitted write raises the alarm, because the alarm stops the writes of all users. */
  private boolean admits(long bytes, Authorizer.Check permission) {
    if (services.reader().wouldExceedQuota(bytes)) {
      if (services.authorizer().check(Authorizer.caller(), permission) == null) {
        raiseAlarm();
      }
      return false;
    }
    return !services.reader().hasNoSpaceAlarm();
  }

  /**
   * Raises the alarm if this node's store exceeds this node's quota. The periodic check is needed
   * because writes that were accepted by other nodes are replicated here without a quota check.
   */
  void tick() {
    if (services.reader().wouldExceedQuota(0)) {
      raiseAlarm();
    }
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
    wasFull = true;
    propose(AlarmRequest.AlarmAction.ACTIVATE, services.headers().self().value());
  }

  /**
   * Returns whether a lack of space has caused the active alarm, as far as this node knows. A
   * client can also raise the alarm, in order to stop writes. Called periodically, on one thread.
   */
  boolean hasAlarmForLackOfSpace() {
    boolean hasAlarm = services.reader().hasNoSpaceAlarm();
    if (hasAlarm && isNearlyFull()) {
      wasFull = true;
    } else if (hadAlarm && !hasAlarm && !alarmPending.get()) {
      wasFull = false;
    }
    hadAlarm = hasAlarm;
    return hasAlarm && wasFull;
  }

  private boolean isNearlyFull() {
    return services.reader().wouldExceedQuota(services.limits().quotaBytes() / 10);
  }

  /** Disarms a NOSPACE alarm once a tenth of the quota is free. */
  void disarmIfFreed() {
    if (isNearlyFull()) {
      return;
    }
    for (AlarmMember alarm : services.reader().alarms()) {
      if (alarm.getAlarm() == AlarmType.NOSPACE && alarmPending.compareAndSet(false, true)) {
        propose(AlarmRequest.AlarmAction.DEACTIVATE, alarm.getMemberID());
      }
    }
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
        .propose(KvCommand.asSystem(services.reader().auth(), KvCommand.alarm(request)))
        .whenComplete((result, failure) -> alarmPending.set(false));
  }
}
