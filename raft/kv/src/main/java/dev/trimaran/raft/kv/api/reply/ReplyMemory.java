package dev.trimaran.raft.kv.api.reply;

import com.google.protobuf.Message;
import dev.trimaran.base.memory.MemoryQueue;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.client.election.CampaignRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.MemberAddRequest;
import dev.trimaran.raft.client.etcd.MemberPromoteRequest;
import dev.trimaran.raft.client.etcd.MemberRemoveRequest;
import dev.trimaran.raft.client.etcd.MemberUpdateRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.kv.api.errors.Statuses;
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
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Reserves {@link SendBuffers} for the large replies of unary calls. A reply that does not fit
 * waits for memory. If the line stands still, a read fails with {@code UNAVAILABLE}, after which
 * etcd's clients try another member. A write has had its effect, so it waits longer and gets an
 * error that no client retries.
 */
public final class ReplyMemory implements ServerInterceptor {

  /** A reply of at most this size has too few objects to count them. */
  private static final int TINY_BYTES = 256;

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

  public ReplyMemory(CallMemory memory) {
    this.memory = memory;
    this.buffers = memory.buffers();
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

    private volatile MemoryQueue.@Nullable Waiter waiter;
    private volatile CallMemory.@Nullable Hold kept;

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
      boolean needsBuffers = bytes > SendBuffers.FREE_BYTES;
      // An attempt in the queue must not release anything, or it would wake the queue again.
      if (needsBuffers && !buffers.hasRoom(bytes)) {
        return false;
      }
      Held current = held();
      Reservation heap = current.heap();
      if (heapBytes > ResultBudget.FREE_BYTES
          && !(isWrite ? heap.tryReserveEssential(heapBytes) : heap.tryReserve(heapBytes))) {
        return false;
      }
      if (needsBuffers && !buffers.tryReserve(current.buffers(), bytes)) {
        heap.set(0);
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
      CallMemory.Hold hold = memory.hold(reason -> giveUp());
      kept = hold;
      if (isAbandoned) {
        super.close(Status.CANCELLED, trailers);
      } else if (hold.tryKeep((Message) reply)) {
        waiter =
            memory.await(
                ((Message) reply).getSerializedSize(),
                isWrite ? Policy.RESPONSE_WAIT : Policy.REQUEST_WAIT,
                new Delayed(reply, hold));
      } else {
        fail();
      }
    }

    private final class Delayed implements MemoryQueue.Request {
      private final R reply;
      private final CallMemory.Hold hold;

      Delayed(R reply, CallMemory.Hold hold) {
        this.reply = reply;
        this.hold = hold;
      }

      @Override
      public boolean tryGrant(boolean isLastAttempt) {
        return isAbandoned || tryReserve(reply);
      }

      /** Encoding a large reply takes too long for the guard's thread. */
      @Override
      public void decided(boolean isGranted) {
        hold.close();
        Thread.startVirtualThread(
            isGranted && !isAbandoned ? () -> finish(reply) : CountedCall.this::fail);
      }
    }

    private void finish(R reply) {
      super.sendMessage(reply);
      super.close(Status.OK, new Metadata());
    }

    /** Discards a delayed reply. */
    private void giveUp() {
      isAbandoned = true;
      MemoryQueue.Waiter waiting = waiter;
      CallMemory.Hold hold = kept;
      if (waiting != null && hold != null && waiting.cancel()) {
        hold.close();
        fail();
      }
    }

    private void fail() {
      Status busy = Statuses.nodeUnavailable(buffers.pool().describeLimit());
      super.close(isWrite ? Statuses.RESPONSE_DISCARDED.getStatus() : busy, new Metadata());
    }

    void release() {
      giveUp();
      Held current = held;
      if (current != null) {
        current.buffers().close();
        current.heap().close();
        current.isReleased().set(true);
      }
    }
  }
}
