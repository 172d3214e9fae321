package dev.trimaran.raft.kv.api.lock;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.LeaderGuard;
import dev.trimaran.raft.kv.api.call.LeaderMonitor;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.SendWindow;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.kv.watch.WatchSink;
import dev.trimaran.raft.kv.watch.WatchSpec;
import dev.trimaran.raft.kv.watch.Watcher;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A call to the Lock or Election service. The call runs as blocking code on a virtual thread,
 * because it sends several requests to the store and may wait between them.
 *
 * <p>A call is <em>aborted</em> when its client cancels it or when it fails, and when its caller
 * loses a permission that was passed to {@link #require}. If the client set etcd's require-leader
 * option, the call is also aborted when this node loses contact with the Raft leader. Any method of
 * this class that is waiting then throws an exception. A write in progress is allowed to finish,
 * because it may create a key that the aborted call must delete.
 */
public final class BlockingCall<R extends Message> {

  /** The heap of a waiting call: its thread's stack, its transactions and its watches. */
  private static final int WAITER_BYTES = 6 << 10;

  /** The number of copies of the lock's or election's name that a waiting call has. */
  private static final int NAME_COPIES = 8;

  private final ServerCallStreamObserver<R> observer;
  private final WatchHub hub;
  private final Authorizer authorizer;
  private final Caller caller = Authorizer.caller();
  private final CompletableFuture<Status> aborted = new CompletableFuture<>();

  /** Signals {@link #await} to check its condition again. */
  private final Semaphore wakeUps = new Semaphore(0);

  /** The permission that the call needs for as long as it runs. */
  private volatile Authorizer.Check required = access -> null;

  /** Whether the call has decided to send its response. Guarded by this object's lock. */
  private boolean hasReplied;

  private final CallMemory memory;
  private final CallMemory.Hold hold;
  private final SendWindow window;

  private BlockingCall(ServerCallStreamObserver<R> observer, Starter starter) {
    this.authorizer = starter.authorizer();
    this.observer = observer;
    this.hub = starter.hub();
    this.memory = starter.memory();
    this.hold = memory.hold(this::abortUnlessReplied);
    this.window = new SendWindow(observer, memory, hold, this::wakeUp);
  }

  /** Starts blocking calls on one node. */
  public record Starter(
      WatchHub hub, LeaderMonitor leader, Authorizer authorizer, CallMemory memory) {

    /**
     * Starts a call that completes when {@code body} returns. Must be called on the gRPC handler's
     * thread.
     */
    <R extends Message> void start(StreamObserver<R> observer, Consumer<BlockingCall<R>> body) {
      var call = new BlockingCall<>((ServerCallStreamObserver<R>) observer, this);
      call.observer.setOnCancelHandler(() -> {
        call.abort(Status.CANCELLED);
        call.window.close();
      });
      call.observer.setOnCloseHandler(call.window::close);
      Runnable leaderLost = () -> call.abortUnlessReplied(Statuses.asStatus(KvError.NO_LEADER));
      if (LeaderGuard.isLeaderRequired()) {
        leader.watch(leaderLost);
      }
      Runnable authChanged = call::recheck;
      authorizer.watch(authChanged);
      Thread.startVirtualThread(() -> {
        try {
          Authorizer.as(call.caller).run(() -> call.run(body));
        } finally {
          call.hold.close();
          authorizer.unwatch(authChanged);
          leader.unwatch(leaderLost);
        }
      });
    }
  }

  private void run(Consumer<BlockingCall<R>> body) {
    try {
      body.accept(this);
      observer.onCompleted();
    } catch (RuntimeException e) {
      Status status = Statuses.of(e).getStatus();
      abort(status);
      observer.onError(toClientStatus(status).asRuntimeException());
    }
  }

  /**
   * Converts a store error into the status that the client receives. etcd's Lock and Election
   * services report store errors as UNKNOWN with the original text. UNAVAILABLE is preserved so
   * that clients try another node, UNAUTHENTICATED so that they log in again, and PERMISSION_DENIED
   * so that a denial looks the same as in the other services.
   */
  private static Status toClientStatus(Status status) {
    return switch (status.getCode()) {
      case UNAVAILABLE, UNAUTHENTICATED, PERMISSION_DENIED -> status;
      default -> Status.UNKNOWN.withDescription(status.getDescription());
    };
  }

  /** Reserves the memory for waiting on a lock or election, or throws "too many requests". */
  void reserveForWaiting(ByteString name) {
    reserve(WAITER_BYTES + (long) NAME_COPIES * name.size());
  }

  private void reserve(long bytes) {
    if (!hold.tryReserve(bytes)) {
      throw memory.rejection(memory.pool());
    }
  }

  /** Aborts the call as soon as its caller lacks this permission, even while the call waits. */
  void require(Authorizer.Check check) {
    required = check;
    recheck();
  }

  private void recheck() {
    KvError denied = authorizer.check(caller, required);
    if (denied != null) {
      abortUnlessReplied(Statuses.asStatus(denied));
    }
  }

  /** An abort after the response would delete the key of a client that believes it has the lock. */
  private synchronized void abortUnlessReplied(Status reason) {
    if (!hasReplied) {
      abort(reason);
    }
  }

  private void abort(Status reason) {
    aborted.complete(reason);
    wakeUp();
  }

  private void wakeUp() {
    if (wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  /**
   * Runs {@code cleanUp} on a new thread when the call is aborted, or now if it is already aborted.
   * The cleanup runs as {@code root}, because the caller may have lost its permissions.
   */
  void onAbort(Runnable cleanUp) {
    var _ =
        aborted.thenRun(
            () -> Thread.startVirtualThread(Authorizer.as(Authorizer.ROOT).wrap(cleanUp)));
  }

  /** Throws if the call was aborted. */
  void checkActive() {
    if (aborted.isDone()) {
      throw aborted.join().asRuntimeException();
    }
  }

  private void await(BooleanSupplier condition) {
    checkActive();
    while (!condition.getAsBoolean()) {
      wakeUps.acquireUninterruptibly();
      checkActive();
    }
  }

  /** Sends the response of a unary call. Throws if the call was aborted and is deleting its key. */
  void reply(R response) {
    synchronized (this) {
      checkActive();
      hasReplied = true;
    }
    observer.onNext(response);
  }

  /** Sends a stream message, waiting until flow control allows it. */
  void send(R message) {
    hold.retain(message.getSerializedSize());
    await(() -> window.trySend(List.of(message)));
    hold.retain(0);
  }

  /**
   * Waits for the first event on any of the given watches.
   *
   * @return the revision of the event, or the current revision if a compaction may have removed the
   *     event
   */
  long awaitEvent(List<WatchSpec> watches) {
    // The watches have copies of other clients' keys, which can be much longer than the name.
    long keyBytes = 2 * watches.stream().mapToLong(spec -> spec.span().key().length).sum();
    long extraBytes = keyBytes > WAITER_BYTES ? keyBytes : 0;
    if (extraBytes > 0) {
      reserve(extraBytes);
    }
    var first = new CompletableFuture<Long>();
    var _ = first.thenRun(this::wakeUp);
    var sink = new FirstEvent(first);
    List<Watcher> registered = watches.stream().map(spec -> hub.register(spec, sink)).toList();
    try {
      await(first::isDone);
      return first.join();
    } finally {
      registered.forEach(hub::cancel);
      hold.release(extraBytes);
    }
  }

  private record FirstEvent(CompletableFuture<Long> first) implements WatchSink {

    @Override
    public boolean hasRoom(long bytes) {
      return !first.isDone();
    }

    @Override
    public boolean events(Watcher watch, List<Event> events, long revision) {
      first.complete(events.getFirst().getKv().getModRevision());
      return true;
    }

    @Override
    public void compacted(Watcher watch, long compactRevision, long revision) {
      first.complete(revision);
    }
  }
}
