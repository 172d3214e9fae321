package dev.trimaran.operations.importer.events;

import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One read request. The protocol limits only the number of events, so this class limits bytes. */
final class PageRead extends ClientCall.Listener<ReadResp> {

  /** The size at which a page ends. */
  static final int PAGE_BYTES = 2 << 20;

  /** A page may start with an event that was already read, so it needs two to make progress. */
  private static final int MIN_EVENTS = 2;

  private final ClientCall<ReadReq, ReadResp> call;
  private final List<ReadResp.ReadEvent> events = new ArrayList<>();
  private final CompletableFuture<Status> closed = new CompletableFuture<>();
  private Metadata trailers = new Metadata();
  private long bytes;

  private PageRead(ClientCall<ReadReq, ReadResp> call) {
    this.call = call;
  }

  /** Returns the events of a page. A stream that is missing or deleted has no events. */
  static List<ReadResp.ReadEvent> run(StreamsGrpc.StreamsStub stub, ReadReq request) {
    var read =
        new PageRead(stub.getChannel().newCall(StreamsGrpc.getReadMethod(), stub.getCallOptions()));
    read.call.start(read, new Metadata());
    read.call.sendMessage(request);
    read.call.halfClose();
    read.call.request(Integer.MAX_VALUE);
    Status status = read.closed.join();
    if (!status.isOk() && !read.isFull()) {
      StatusRuntimeException failure = status.asRuntimeException(read.trailers);
      if (!CallFailure.kind(failure).equals("stream-deleted")) {
        throw failure;
      }
    }
    return read.events;
  }

  private boolean isFull() {
    return bytes >= PAGE_BYTES && events.size() >= MIN_EVENTS;
  }

  @Override
  public void onMessage(ReadResp response) {
    if (response.hasEvent() && !isFull()) {
      events.add(response.getEvent());
      bytes += response.getSerializedSize();
      if (isFull()) {
        call.cancel("the page is full", null);
      }
    }
  }

  @Override
  public void onClose(Status status, Metadata received) {
    trailers = received;
    closed.complete(status);
  }
}
