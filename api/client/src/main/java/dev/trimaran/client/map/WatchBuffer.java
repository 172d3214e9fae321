package dev.trimaran.client.map;

import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Passes a watch's responses from the network thread to a reader. If the reader falls behind, the
 * watch ends, and the store's history serves as the queue.
 */
final class WatchBuffer implements WatchListener, AutoCloseable {
  private static final long MAX_BUFFERED_BYTES = 4 << 20;

  /** An empty element marks the end. */
  private final BlockingQueue<Optional<WatchResponse>> responses = new LinkedBlockingQueue<>();

  private final AtomicLong bytes = new AtomicLong();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
  private volatile @Nullable KvException failure;

  private volatile boolean hasOverflowed;
  private final long revision;

  private WatchBuffer(long revision) {
    this.revision = revision;
  }

  /**
   * Watches the changes after the request's start revision. That revision itself is requested and
   * dropped, because a compaction at the first requested revision can hide a deletion.
   */
  static WatchBuffer open(KvClient client, WatchCreateRequest request, CompletableFuture<?> stop) {
    var buffer = new WatchBuffer(request.getStartRevision());
    var _ = buffer.closed.thenRun(client.watch(request, buffer)::close);
    var _ = CompletableFuture.anyOf(stop, buffer.closed).thenRun(buffer::close);
    return buffer;
  }

  @Override
  public void response(WatchResponse received) {
    long complete =
        received.getEventsCount() > 0
            ? received.getEventsList().getLast().getKv().getModRevision()
            : received.getCreated() ? revision : received.getHeader().getRevision();
    WatchResponse response =
        WatchResponse.newBuilder()
            .setHeader(received.getHeader().toBuilder().setRevision(complete))
            .addAllEvents(
                received.getEventsList().stream()
                    .filter(event -> event.getKv().getModRevision() > revision)
                    .toList())
            .build();
    // The response that exceeds the limit is kept, so that a revision of any size gets through.
    responses.add(Optional.of(response));
    if (bytes.addAndGet(response.getSerializedSize()) > MAX_BUFFERED_BYTES && !closed.isDone()) {
      hasOverflowed = true;
      close();
    }
  }

  /** The reader must first check that this is still the same store. */
  @Override
  public void resumed() {
    close();
  }

  boolean hasOverflowed() {
    return hasOverflowed;
  }

  @Override
  public void ended(KvException reason) {
    failure = reason;
    close();
  }

  /**
   * Waits for the next response, and returns empty at the end. Its header has the revision up to
   * which no change is missing.
   */
  Optional<WatchResponse> take() throws InterruptedException {
    Optional<WatchResponse> next = responses.take();
    next.ifPresent(response -> bytes.addAndGet(-response.getSerializedSize()));
    return next;
  }

  Optional<KvException> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public void close() {
    responses.add(Optional.empty());
    closed.complete(true);
  }
}
