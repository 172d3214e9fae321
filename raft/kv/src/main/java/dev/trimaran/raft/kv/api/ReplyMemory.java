package dev.trimaran.raft.kv.api;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.client.election.CampaignRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.MemberAddRequest;
import dev.trimaran.raft.client.etcd.MemberPromoteRequest;
import dev.trimaran.raft.client.etcd.MemberRemoveRequest;
import dev.trimaran.raft.client.etcd.MemberUpdateRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.kv.txn.LazyMessage;
import dev.trimaran.raft.kv.txn.ResultBudget;
import dev.trimaran.raft.kv.txn.Writes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reserves {@link SendBuffers} for the large replies of unary calls. A reply that does not fit
 * waits for memory. After the timeout, a read fails with "too many requests". That error promises
 * that the request had no effect, so a write waits longer and gets a different error.
 */
final class ReplyMemory implements ServerInterceptor {

  /** A reply of at most this size has too few objects to count them. */
  private static final int TINY_BYTES = 256;

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  /** The requests, apart from transactions, that have an effect and can have a large reply. */
  private static final Set<Class<?>> WRITES =
      Set.of(
          PutRequest.class,
          DeleteRangeRequest.class,
          LockRequest.class,
          CampaignRequest.class,
          MemberAddRequest.class,
          MemberRemoveRequest.class,
          MemberUpdateRequest.class,
          MemberPromoteRequest.class);

  private final CallMemory memory;
  private final SendBuffers buffers;
  private final Clock clock;

  ReplyMemory(CallMemory memory, Clock clock) {
    this.memory = memory;
    this.buffers = memory.buffers();
    this.clock = clock;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!call.getMethodDescriptor().getType().serverSendsOneMessage()) {
      return next.startCall(call, headers); // A stream has a SendWindow.
    }
    var counted = new CountedCall<>(call);
    return new SimpleForwardingServerCallListener<>(next.startCall(counted, headers)) {
      @Override
      public void onMessage(Q request) {
        counted.isWrite = isWrite(request);
        super.onMessage(request);
      }

      @Override
      public void onComplete() {
        counted.release();
        super.onComplete();
      }

      @Override
      public void onCancel() {
        counted.release();
        super.onCancel();
      }
    };
  }

  private static boolean isWrite(Object request) {
    return request instanceof TxnRequest txn
        ? !Writes.isReadOnly(txn)
        : WRITES.contains(request.getClass());
  }

  /** A separate object, so that {@link QueuedResponses} does not keep the call alive. */
  private record Held(Reservation buffers, Reservation heap, AtomicBoolean isReleased) {}

  private final class CountedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private volatile boolean isWrite;
    private volatile boolean isAbandoned;

    /** Null until a reply needs a reservation, which most replies do not. */
    private volatile @Nullable Held held;

    /** The reply that did not fit, until the service closes the call. */
    private @Nullable R delayed;

    CountedCall(ServerCall<Q, R> call) {
      super(call);
    }

    @Override
    public void sendMessage(R reply) {
      if (tryReserve(reply)) {
        super.sendMessage(reply);
      } else {
        delayed = reply;
      }
    }

    private boolean tryReserve(R reply) {
      var message = (Message) reply;
      int bytes = message.getSerializedSize();
      if (bytes <= TINY_BYTES) {
        return true;
      }
      long heapBytes = LazyMessage.heapBytes(message);
      if (heapBytes <= ResultBudget.FREE_BYTES
          && bytes <= SendBuffers.FREE_BYTES
          && !(message instanceof LazyMessage)) {
        return true;
      }
      Held current = held();
      Reservation heap = current.heap();
      if (heapBytes > ResultBudget.FREE_BYTES
          && !(isWrite ? heap.tryReserveEssential(heapBytes) : heap.tryReserve(heapBytes))) {
        return false;
      }
      if (bytes > SendBuffers.FREE_BYTES && !buffers.tryReserve(current.buffers(), bytes)) {
        heap.release(heapBytes);
        return false;
      }
      // A lazy response refers to whole versions, even if it contains only their keys.
      long referencedBytes = message instanceof LazyMessage ? Long.MAX_VALUE : bytes;
      if (referencedBytes > SendBuffers.FREE_BYTES) {
        memory.queued().add(message, referencedBytes, current.isReleased()::get);
      }
      return true;
    }

    private Held held() {
      Held current = held;
      if (current == null) {
        current =
            new Held(
                buffers.pool().newReservation(),
                memory.pool().newReservation(),
                new AtomicBoolean());
        held = current;
        if (isAbandoned) {
          release(); // The cancellation may have missed these reservations.
        }
      }
      return current;
    }

    @Override
    public void close(Status status, Metadata trailers) {
      R reply = delayed;
      delayed = null;
      if (reply == null || !status.isOk()) {
        super.close(status, trailers);
        return;
      }
      CallMemory.Hold hold = memory.hold(reason -> isAbandoned = true);
      if (isAbandoned) {
        super.close(Status.CANCELLED, trailers);
      } else if (hold.tryKeep((Message) reply)) {
        retry(reply, hold, clock.nanoTime() + (isWrite ? WRITE_TIMEOUT : READ_TIMEOUT).toNanos());
      } else {
        fail();
      }
    }

    private void retry(R reply, CallMemory.Hold hold, long deadline) {
      if (!isAbandoned && tryReserve(reply)) {
        hold.close();
        super.sendMessage(reply);
        super.close(Status.OK, new Metadata());
      } else if (isAbandoned || clock.nanoTime() - deadline >= 0) {
        hold.close();
        fail();
      } else {
        buffers.await(() -> retry(reply, hold, deadline));
      }
    }

    private void fail() {
      super.close(
          (isWrite ? Statuses.RESPONSE_DISCARDED : memory.rejection(buffers.pool())).getStatus(),
          new Metadata());
    }

    void release() {
      isAbandoned = true;
      Held current = held;
      if (current == null) {
        return;
      }
      boolean hadMemory = current.buffers().bytes() > 0;
      current.buffers().close();
      current.heap().close();
      current.isReleased().set(true);
      if (hadMemory) {
        buffers.wake();
      }
    }
  }
}
