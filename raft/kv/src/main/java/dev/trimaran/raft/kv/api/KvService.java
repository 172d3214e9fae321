package dev.trimaran.raft.kv.api;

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
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvResult;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code KV} service: range reads, puts, deletes, transactions and compaction. */
final class KvService extends KVGrpc.KVImplBase {

  /**
   * The maximum number of keys in a range read that counts as short. Short reads run directly on
   * the calling thread or in the read-index callback. Longer reads run on a virtual thread.
   */
  private static final int MAX_SHORT_RANGE_KEYS = 64;

  private final ServiceContext services;
  private final Quota quota;
  private final RangeStreams streams;
  private final PhysicalCompaction physicalCompaction;

  KvService(
      ServiceContext services,
      Quota quota,
      PhysicalCompaction physicalCompaction,
      RangeStreams streams) {
    this.services = services;
    this.streams = streams;
    this.quota = quota;
    this.physicalCompaction = physicalCompaction;
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
    if (rejectIfInvalid(RequestChecks.range(request), 0, observer)) {
      return;
    }
    Caller caller = Authorizer.caller();
    Runnable read = () -> reply(observer, () -> readRange(caller, request));
    read(request.getSerializable(), isLong(request), read, observer);
  }

  @Override
  public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
    range(request, streams.open(observer));
  }

  private RangeResponse readRange(Caller caller, RangeRequest request) {
    KvResult result = throwIfError(services.reader().range(caller, request));
    return Proposer.response(result, RangeResponse.getDefaultInstance()).toBuilder()
        .setHeader(services.headers().at(result.revision()))
        .build();
  }

  private static KvResult throwIfError(KvResult result) {
    KvError error = result.error();
    if (error != null) {
      throw Statuses.of(error);
    }
    return result;
  }

  private static boolean isLong(RangeRequest request) {
    return !request.getRangeEnd().isEmpty()
        && !request.getCountOnly()
        && (request.getLimit() <= 0 || request.getLimit() > MAX_SHORT_RANGE_KEYS);
  }

  /**
   * Runs a read once this node has applied every entry that was committed when the request arrived.
   * A serializable read runs without waiting.
   */
  private <R> void read(
      boolean serializable, boolean isLong, Runnable read, StreamObserver<R> observer) {
    Runnable run = isLong ? () -> Thread.startVirtualThread(read) : read;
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

  private static <R> void reply(StreamObserver<R> observer, Supplier<R> read) {
    R response;
    try {
      response = read.get();
    } catch (RuntimeException e) {
      observer.onError(Statuses.of(e));
      return;
    }
    observer.onNext(response);
    observer.onCompleted();
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> observer) {
    int bytes = request.getSerializedSize();
    KvError error = quota.admits(request) ? RequestChecks.put(request) : KvError.NO_SPACE;
    if (rejectIfInvalid(error, bytes, observer)) {
      return;
    }
    services
        .proposals()
        .propose(
            KvCommand.put(request),
            observer,
            PutResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  @Override
  public void deleteRange(
      DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
    if (rejectIfInvalid(
        RequestChecks.deleteRange(request), request.getSerializedSize(), observer)) {
      return;
    }
    services
        .proposals()
        .propose(
            KvCommand.deleteRange(request),
            observer,
            DeleteRangeResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
    KvError error = RequestChecks.txn(request, services.limits().maxTxnOps());
    boolean readsOnly = error == null && RequestChecks.isReadOnly(request);
    int bytes = request.getSerializedSize();
    if (!readsOnly && !quota.admits(request)) {
      error = KvError.NO_SPACE;
    }
    if (rejectIfInvalid(error, readsOnly ? 0 : bytes, observer)) {
      return;
    }
    if (readsOnly) {
      boolean isLong =
          request.getSuccessList().stream().anyMatch(o -> isLong(o.getRequestRange()))
              || request.getFailureList().stream().anyMatch(o -> isLong(o.getRequestRange()));
      Caller caller = Authorizer.caller();
      Runnable read = () -> reply(observer, () -> readTxn(caller, request));
      read(RequestChecks.isSerializable(request), isLong, read, observer);
      return;
    }
    services
        .proposals()
        .propose(
            KvCommand.txn(request),
            observer,
            TxnResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  private TxnResponse readTxn(Caller caller, TxnRequest request) {
    KvResult result = throwIfError(services.reader().readTxn(caller, request));
    return Proposer.response(result, TxnResponse.getDefaultInstance()).toBuilder()
        .setHeader(services.headers().at(result.revision()))
        .build();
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
