package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RangeStreamResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends the result of a range read in chunks, at the pace of the client, for {@code RangeStream}.
 *
 * <p>The range is read once, like any other, so a compaction cannot interrupt the stream. The
 * result shares its keys and values with the store, and keeps them in memory until it has been
 * sent. Results of more than one chunk therefore count against the limit for pending replies.
 */
final class RangeStreams {

  /** A chunk ends with the first key-value pair that reaches this size. */
  static final int CHUNK_BYTES = 256 << 10;

  private final ReplyMemory memory;

  RangeStreams(ReplyMemory memory) {
    this.memory = memory;
  }

  /** Returns the observer for the whole result. Must be called on the gRPC handler's thread. */
  StreamObserver<RangeResponse> open(StreamObserver<RangeStreamResponse> observer) {
    var client = (ServerCallStreamObserver<RangeStreamResponse>) observer;
    var stream = new Stream(client);
    client.setOnReadyHandler(stream::send);
    client.setOnCancelHandler(stream::end);
    return stream;
  }

  private final class Stream implements StreamObserver<RangeResponse> {

    private final ServerCallStreamObserver<RangeStreamResponse> client;

    /** Null before the range has been read and after the stream has ended. */
    private @Nullable RangeResponse result;

    private int next;
    private long reservedBytes;
    private boolean hasEnded;

    Stream(ServerCallStreamObserver<RangeStreamResponse> client) {
      this.client = client;
    }

    @Override
    public synchronized void onNext(RangeResponse response) {
      if (hasEnded) {
        return;
      }
      long bytes = response.getKvsList().stream().mapToLong(KeyValue::getSerializedSize).sum();
      if (bytes > CHUNK_BYTES) {
        if (!memory.tryReserve(bytes)) {
          onError(Statuses.of(KvError.TOO_MANY_REQUESTS));
          return;
        }
        reservedBytes = bytes;
      }
      result = response;
    }

    @Override
    public void onCompleted() {
      send();
    }

    @Override
    public synchronized void onError(Throwable failure) {
      end();
      client.onError(failure);
    }

    synchronized void send() {
      while (result != null && client.isReady()) {
        RangeResponse whole = result;
        List<KeyValue> kvs = whole.getKvsList();
        var chunk = RangeResponse.newBuilder();
        for (long bytes = 0; next < kvs.size() && bytes < CHUNK_BYTES; next++) {
          chunk.addKvs(kvs.get(next));
          bytes += kvs.get(next).getSerializedSize();
        }
        boolean isLast = next == kvs.size();
        if (isLast) {
          chunk.setHeader(whole.getHeader()).setMore(whole.getMore()).setCount(whole.getCount());
          end();
        }
        client.onNext(RangeStreamResponse.newBuilder().setRangeResponse(chunk).build());
        if (isLast) {
          client.onCompleted();
        }
      }
    }

    synchronized void end() {
      hasEnded = true;
      result = null;
      memory.release(reservedBytes);
      reservedBytes = 0;
    }
  }
}
