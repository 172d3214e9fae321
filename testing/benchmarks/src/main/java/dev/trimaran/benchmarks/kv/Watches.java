package dev.trimaran.benchmarks.kv;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/** A set of watches that counts its events without decoding them. */
final class Watches implements AutoCloseable {

  private static final int TIMEOUT_SECONDS = 60;
  private static final MethodDescriptor<WatchRequest, Integer> METHOD =
      WatchGrpc.getWatchMethod().toBuilder(
              WatchGrpc.getWatchMethod().getRequestMarshaller(), new EventCounter())
          .build();

  private final List<ClientCall<WatchRequest, Integer>> calls = new ArrayList<>();
  private final Semaphore created = new Semaphore(0);
  private final Semaphore delivered = new Semaphore(0);

  /** The awaited minus the received events. Only the last event wakes the waiting thread. */
  private final AtomicLong missingEvents = new AtomicLong();

  Watches(Channel channel, int streams) {
    for (int i = 0; i < streams; i++) {
      var call = channel.newCall(METHOD, CallOptions.DEFAULT);
      call.start(new Listener(), new Metadata());
      call.request(Integer.MAX_VALUE);
      calls.add(call);
    }
  }

  /** Distributes new watches over the streams, and waits for their confirmations. */
  void create(int count, IntFunction<WatchCreateRequest.Builder> watch)
      throws IOException, InterruptedException {
    for (int i = 0; i < count; i++) {
      calls
          .get(i % calls.size())
          .sendMessage(WatchRequest.newBuilder().setCreateRequest(watch.apply(i)).build());
    }
    if (!created.tryAcquire(count, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("the server did not confirm all " + count + " watches");
    }
  }

  /** Waits until the watches together have received exactly {@code count} further events. */
  void awaitEvents(long count) throws IOException, InterruptedException {
    long missing = missingEvents.addAndGet(count);
    boolean isInTime = missing <= 0 || delivered.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (!isInTime || missingEvents.get() != 0) {
      throw new IOException(
          "expected " + count + " events, but received " + (count - missingEvents.get()));
    }
  }

  @Override
  public void close() {
    calls.forEach(call -> call.cancel("the measurement has ended", null));
  }

  private final class Listener extends ClientCall.Listener<Integer> {
    @Override
    public void onMessage(Integer events) {
      long missing = missingEvents.addAndGet(-events);
      if (events == 0) {
        created.release();
      } else if (missing == 0) {
        delivered.release();
      }
    }
  }

  private static final class EventCounter implements MethodDescriptor.Marshaller<Integer> {
    @Override
    public Integer parse(InputStream response) {
      try {
        var fields = CodedInputStream.newInstance(response.readNBytes(response.available()));
        int events = 0;
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
          switch (WireFormat.getTagFieldNumber(tag)) {
            case WatchResponse.EVENTS_FIELD_NUMBER -> events++;
            case WatchResponse.CANCELED_FIELD_NUMBER ->
                throw new IOException("the server canceled a watch");
            default -> {}
          }
          fields.skipField(tag);
        }
        return events;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public InputStream stream(Integer events) {
      throw new UnsupportedOperationException("a client sends no responses");
    }
  }
}
