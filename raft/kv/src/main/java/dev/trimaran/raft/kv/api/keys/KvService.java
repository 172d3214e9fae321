package dev.trimaran.raft.kv.api.keys;

import com.google.protobuf.MessageLite;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.CompactionResponse;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.PutResponse;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RangeStreamResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.quota.PhysicalCompaction;
import dev.trimaran.raft.kv.api.quota.Quota;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.Replies;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvResult;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.Responses;
import dev.trimaran.raft.kv.txn.ResultBudget;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@code KV} service: range reads, puts, deletes, transactions and compaction. */
public final class KvService extends KVGrpc.KVImplBase {

  /** The heap that every member needs to parse, apply and answer an operation of a transaction. */
  private static final int OPERATION_BYTES = 384;

  /** A transaction with at most this many operations and comparisons needs no reservation. */
  private static final int FREE_OPERATIONS = 16;

  private final ServiceContext services;
  private final ReadThreads readThreads;
  private final Quota quota;
  private final CallMemory memory;
  private final PhysicalCompaction physicalCompaction;

  public KvService(ServiceContext services, Quota quota, PhysicalCompaction physicalCompaction) {
    this.services = services;
    this.memory = services.memory();
    this.readThreads = new ReadThreads(services.reader());
    this.quota = quota;
    this.physicalCompaction = physicalCompaction;
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
    range(request, memory.buffers().maxMessageBytes(), observer);
  }

  @Override
  public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
    range(request, Long.MAX_VALUE, new RangeStream(observer, memory));
  }

  private void range(RangeRequest request, long maxBytes, StreamObserver<?> observer) {
    if (rejectIfInvalid(RequestChecks.range(request), 0, observer)) {
      return;
    }
    Caller caller = Authorizer.caller();
    Runnable read =
        () -> reply(observer, maxBytes, budget -> services.reader().range(caller, request, budget));
    read(request.getSerializable(), readThreads.executor(request), read, observer);
  }

  /**
   * Runs a read once this node has applied every entry that was committed when the request arrived.
   * A serializable read runs without waiting.
   */
  private <R> void read(
      boolean serializable, Executor executor, Runnable read, StreamObserver<R> observer) {
    Runnable run = () -> executor.execute(read);
    if (serializable || services.node().isCurrent()) {
      run.run();
      return;
    }
    services
        .node()
        .readIndex()
        .whenComplete((result, failure) -> {
          if (failure == null) {
            run.run();
          } else {
            observer.onError(Statuses.of(failure));
          }
        });
  }

  private void reply(
      StreamObserver<?> observer, long maxBytes, Function<ResultBudget, KvResult> read) {
    // A client that times out and retries must not build up a backlog of scans.
    if (observer instanceof ServerCallStreamObserver<?> call && call.isCancelled()) {
      observer.onError(Status.CANCELLED.asRuntimeException());
      return;
    }
    KvResult result;
    try {
      result = readWithin(maxBytes, read);
    } catch (RuntimeException e) {
      observer.onError(Statuses.of(e));
      return;
    }
    reply(observer, result);
  }

  /** Reserves heap while it reads. The observer reserves it again if it keeps the response. */
  private KvResult readWithin(long maxBytes, Function<ResultBudget, KvResult> read) {
    try (Reservation heap = memory.pool().newReservation()) {
      var budget = new ResultBudget(heap::tryReserve, maxBytes);
      KvResult result = read.apply(budget);
      if (result.error() == null && budget.isExceeded()) {
        throw budget.isTooLarge() ? memory.tooLarge() : memory.rejection(memory.pool());
      }
      return result;
    }
  }

  private void reply(StreamObserver<?> observer, KvResult result) {
    KvError error = result.error();
    MessageLite response = result.response();
    result.discardIfLarge();
    if (error != null) {
      observer.onError(Statuses.of(error));
    } else if (response == null) {
      observer.onError(Statuses.RESPONSE_DISCARDED);
    } else {
      Replies.complete(
          observer, Responses.withHeader(response, services.headers().at(result.revision())));
    }
  }

  /** Proposes a write, and runs {@code release} before the client can send its next request. */
  private void write(Caller caller, byte[] command, StreamObserver<?> observer, Runnable release) {
    var _ =
        services
            .proposals()
            .propose(caller, command)
            .whenComplete((result, failure) -> {
              release.run();
              if (failure == null) {
                reply(observer, (KvResult) result);
              } else {
                observer.onError(Statuses.of(failure));
              }
            });
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> observer) {
    long growth = quota.bytes(request);
    KvError error =
        quota.admits(growth, access -> access.checkPut(request))
            ? RequestChecks.put(request)
            : KvError.NO_SPACE;
    if (rejectIfInvalid(error, request.getSerializedSize(), observer)) {
      return;
    }
    if (quota.tryReserve(growth)) {
      write(Authorizer.caller(), KvCommand.put(request), observer, () -> quota.release(growth));
    } else {
      observer.onError(Statuses.of(KvError.TOO_MANY_REQUESTS));
    }
  }

  @Override
  public void deleteRange(
      DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
    if (rejectIfInvalid(
        RequestChecks.deleteRange(request), request.getSerializedSize(), observer)) {
      return;
    }
    write(Authorizer.caller(), KvCommand.deleteRange(request), observer, () -> {});
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
    KvError error = RequestChecks.txn(request, services.limits().maxTxnOps());
    boolean readsOnly = error == null && RequestChecks.isReadOnly(request);
    long growth = readsOnly ? 0 : quota.bytes(request);
    // A transaction without any puts is always admitted, so that it can delete from a full store.
    if (growth > 0 && !quota.admits(growth, access -> access.checkTxn(request))) {
      error = KvError.NO_SPACE;
    }
    if (rejectIfInvalid(error, readsOnly ? 0 : request.getSerializedSize(), observer)) {
      return;
    }
    Caller caller = Authorizer.caller();
    long maxBytes = memory.buffers().maxMessageBytes();
    if (readsOnly) {
      Runnable read =
          () ->
              reply(
                  observer, maxBytes, budget -> services.reader().readTxn(caller, request, budget));
      read(RequestChecks.isSerializable(request), readThreads.executor(request), read, observer);
    } else if (maxReadBytes(request) > maxBytes) {
      Thread.startVirtualThread(() -> writeAfterTrial(caller, request, growth, observer));
    } else {
      writeTxn(caller, request, growth, observer);
    }
  }

  /** Executes the reads first, because a transaction cannot be rejected once it is in the log. */
  private void writeAfterTrial(
      Caller caller, TxnRequest request, long growth, StreamObserver<?> observer) {
    try {
      readWithin(
          memory.buffers().maxMessageBytes(),
          budget -> services.reader().readTxn(caller, request, budget));
    } catch (RuntimeException e) {
      observer.onError(Statuses.of(e));
      return;
    }
    writeTxn(caller, request, growth, observer);
  }

  private void writeTxn(
      Caller caller, TxnRequest request, long growth, StreamObserver<?> observer) {
    Reservation heap = memory.pool().newReservation();
    long bytes = OPERATION_BYTES * (operations(request) - FREE_OPERATIONS);
    if (bytes > 0 && !(growth == 0 ? heap.tryReserveEssential(bytes) : heap.tryReserve(bytes))) {
      observer.onError(memory.rejection(memory.pool()));
    } else if (!quota.tryReserve(growth)) {
      heap.close();
      observer.onError(Statuses.of(KvError.TOO_MANY_REQUESTS));
    } else {
      write(
          caller,
          KvCommand.txn(request),
          observer,
          () -> {
            heap.close();
            quota.release(growth);
          });
    }
  }

  private static long operations(TxnRequest request) {
    long count = request.getCompareCount();
    for (List<RequestOp> branch : List.of(request.getSuccessList(), request.getFailureList())) {
      for (RequestOp op : branch) {
        count += 1 + (op.hasRequestTxn() ? operations(op.getRequestTxn()) : 0);
      }
    }
    return count;
  }

  /** Returns an upper bound for the size of the ranges that a transaction reads. */
  private long maxReadBytes(TxnRequest request) {
    return Math.max(maxReadBytes(request.getSuccessList()), maxReadBytes(request.getFailureList()));
  }

  private long maxReadBytes(List<RequestOp> branch) {
    long bytes = 0;
    for (RequestOp op : branch) {
      RangeRequest range = op.getRequestRange();
      if (op.hasRequestTxn()) {
        bytes += maxReadBytes(op.getRequestTxn());
      } else if (op.hasRequestRange() && !range.getCountOnly()) {
        long keys = range.getRangeEnd().isEmpty() ? 1 : range.getLimit();
        long storeBytes = services.reader().sizeBytes();
        bytes +=
            ReadThreads.mayReturnManyKeys(range)
                ? storeBytes
                : Math.min(storeBytes, keys * services.limits().maxRequestBytes());
      }
    }
    return bytes;
  }

  @Override
  public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
    if (rejectIfInvalid(null, 0, observer)) {
      return;
    }
    services
        .proposals()
        .propose(
            KvCommand.compact(request),
            request.getPhysical() ? physicalCompaction.delayUntilFreed(observer) : observer,
            CompactionResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  private <R> boolean rejectIfInvalid(
      @Nullable KvError error, int bytes, StreamObserver<R> observer) {
    KvError reason = error;
    if (reason == null) {
      reason =
          services.proposals().isTooLarge(bytes)
              ? KvError.REQUEST_TOO_LARGE
              : services.alarmError();
    }
    if (reason == null) {
      return false;
    }
    observer.onError(Statuses.of(reason));
    return true;
  }
}
