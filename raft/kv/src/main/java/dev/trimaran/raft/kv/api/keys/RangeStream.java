package dev.trimaran.raft.kv.api.keys;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RangeStreamResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.SendWindow;
import dev.trimaran.raft.kv.txn.LazyMessage;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends the result of a range read in chunks, at the pace of the client.
 *
 * <p>The range is read once, like any other, and the result shares its keys and values with the
 * store. A compaction therefore interrupts the stream only if the node lacks the memory to keep the
 * compacted versions.
 */
final class RangeStream implements StreamObserver<Message> {

  /** A chunk ends with the first key-value pair that reaches this size. */
  static final int CHUNK_BYTES = 256 << 10;

  private final ServerCallStreamObserver<RangeStreamResponse> client;
  private final CallMemory memory;
  private final SendWindow window;
  private final CallMemory.Hold hold;

  /** Null before the range has been read and after the stream has ended. */
  private @Nullable Message result;

  /** The next chunk has the pairs from {@code next} to {@code end}. */
  private int next;

  private int end;
  private long chunkBytes;
  private boolean hasEnded;

  /** Creates the observer for the whole result. Must be called on the gRPC handler's thread. */
  RangeStream(StreamObserver<RangeStreamResponse> observer, CallMemory memory) {
    this.client = (ServerCallStreamObserver<RangeStreamResponse>) observer;
    this.memory = memory;
    this.hold = memory.hold(reason -> onError(reason.asRuntimeException()));
    this.window = new SendWindow(client, memory, hold, this::send);
    client.setOnCloseHandler(window::close);
    client.setOnCancelHandler(() -> {
      finish();
      window.close();
    });
  }

  @Override
  public synchronized void onNext(Message response) {
    if (hold.tryKeep(response)) {
      result = response;
    } else if (!hasEnded) {
      onError(memory.rejection(memory.pool()));
    }
  }

  @Override
  public void onCompleted() {
    send();
  }

  @Override
  public synchronized void onError(Throwable failure) {
    if (!hasEnded) {
      finish();
      client.onError(failure);
    }
  }

  private synchronized void send() {
    while (result != null) {
      List<KeyValue> kvs = LazyMessage.items(result, RangeResponse.KVS_FIELD_NUMBER);
      for (; end < kvs.size() && chunkBytes < CHUNK_BYTES; end++) {
        chunkBytes +=
            CodedOutputStream.computeMessageSize(RangeResponse.KVS_FIELD_NUMBER, kvs.get(end));
      }
      boolean isLast = end == kvs.size();
      if (!window.hasRoom(chunkBytes)
          || !window.trySend(
              List.of(
                  chunk(
                      isLast ? result : RangeResponse.getDefaultInstance(),
                      kvs.subList(next, end))))) {
        return;
      }
      next = end;
      chunkBytes = 0;
      if (isLast) {
        finish();
        client.onCompleted();
      }
    }
  }

  private static Message chunk(Message base, List<KeyValue> kvs) {
    return LazyMessage.with(
        RangeStreamResponse.getDefaultInstance(),
        RangeStreamResponse.RANGE_RESPONSE_FIELD_NUMBER,
        kvs.isEmpty() ? base : LazyMessage.with(base, RangeResponse.KVS_FIELD_NUMBER, kvs));
  }

  private synchronized void finish() {
    hasEnded = true;
    result = null;
    hold.close();
  }
}
