package dev.trimaran.events.node.api.read;

import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.events.client.shared.AllStreamPosition;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.api.call.ApiConfig;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.PackedMessages;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.ReadMeter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Handles one {@code Streams.Read} call. */
public final class ReadCall implements ReadThreads.ReadTask {

  /**
   * The maximum number of events in a read that is served inline. An inline read runs on the thread
   * that delivered the call and never waits for the client.
   */
  private static final int MAX_INLINE_EVENTS = 128;

  private static final int MAX_INLINE_BYTES = 64 << 10;

  /** The heap that an inline read may use. Only one runs at a time, so it is not counted. */
  private static final int MAX_INLINE_HEAP_BYTES = 512 << 10;

  private final EventServices services;
  private final ReadOptions options;
  private final MeteredSender<PackedMessages> out;
  private final ReadableStreams streams;
  private final boolean linearizable;
  private final Claim own;

  /**
   * Creates the handler. Must be called in the gRPC context of the call.
   *
   * @param linearizable whether the read must see all committed events
   * @param own the memory of the thread and the options, which is released when the read ends
   */
  public ReadCall(
      EventServices services,
      ReadOptions options,
      MeteredSender<PackedMessages> out,
      boolean linearizable,
      Claim own) {
    this.own = own;
    this.services = services;
    this.options = options;
    this.out = out;
    this.streams = new ReadableStreams(services);
    this.linearizable = linearizable;
  }

  /** A step in serving a call. */
  private interface Step {

    /** Runs the step and returns whether the call is finished. */
    boolean serve() throws IOException, InterruptedException, ExecutionException, TimeoutException;
  }

  @Override
  public void run() {
    serve(() -> {
      if (linearizable && !services.barrier().isReached()) {
        services
            .barrier()
            .reached()
            .get(services.config().writeTimeout().toMillis(), TimeUnit.MILLISECONDS);
      }
      try (var replies = new ReadReplies(services, options, out)) {
        return serveAll(replies);
      }
    });
  }

  /**
   * Serves a small stream read on the calling thread, if it is in memory and can be sent at once.
   * Link streams such as {@code $ce-<category>} are excluded, because computing their revisions
   * requires a pass over the whole index.
   */
  @Override
  public boolean tryInline() {
    boolean small =
        (!linearizable || services.barrier().isReached())
            && !options.readsAll()
            && !options.resolveLinks()
            && !services.links().isLinkStream(options.stream())
            && services.reader().isReady()
            && options.count() <= MAX_INLINE_EVENTS
            && services.config().packMark().isEnabled()
            && out.isReady();
    return small && serve(this::serveInline);
  }

  private boolean serveInline() throws IOException, InterruptedException {
    var replies = new ReadReplies(services, options, out, Integer.MAX_VALUE);
    var stream = new StreamRead(streams, options, replies);
    StreamPage page;
    var meter = ReadMeter.scope(MAX_INLINE_HEAP_BYTES, _ -> false);
    try {
      page =
          MemoryOnly.attempt(
              () -> meter.call(() -> stream.read(MAX_INLINE_EVENTS, MAX_INLINE_BYTES).content()));
    } catch (ReadMeter.Exhausted e) {
      return false;
    }
    if (page == null || !stream.isLast(page)) {
      return false;
    }
    for (RecordedEvent event : page.events()) {
      if (EventEncoder.insertedBytes(event) > 0) {
        return false;
      }
    }
    stream.send(page);
    if (!replies.trySend()) {
      return false;
    }
    out.complete();
    return true;
  }

  /** Runs a step and returns whether the call is finished. A failure closes the call. */
  private boolean serve(Step step) {
    try {
      if (!step.serve()) {
        return false;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      out.fail(Status.UNAVAILABLE.withDescription("the node is stopping").asRuntimeException());
    } catch (TimeoutException e) {
      out.fail(Failures.notLeader(null));
    } catch (ExecutionException e) {
      out.fail(Failures.of(e.getCause() == null ? e : e.getCause()));
    } catch (IOException | UncheckedIOException e) {
      // This node may be rebuilding part of its index, so let the client try another node.
      out.fail(
          Status.UNAVAILABLE
              .withDescription("a read failed on this node: " + e.getMessage())
              .asRuntimeException());
    } catch (RuntimeException e) {
      out.fail(Failures.of(e));
    }
    own.close();
    return true;
  }

  private boolean serveAll(ReadReplies replies) throws IOException, InterruptedException {
    if (options.subscription()) {
      new SubscriptionCall(services, options, out, replies).run();
      return true;
    }
    if (options.readsAll()) {
      readAll(replies);
    } else {
      readStream(new StreamRead(streams, options, replies), replies);
    }
    replies.send();
    out.complete();
    return true;
  }

  private void readStream(StreamRead stream, ReadReplies replies)
      throws IOException, InterruptedException {
    ApiConfig config = services.config();
    boolean last;
    do {
      StreamPage page = replies.nextStreamPage(bytes -> stream.read(config.pageEvents(), bytes));
      last = stream.isLast(page);
      stream.send(page);
      replies.endPage();
    } while (!last);
  }

  private void readAll(ReadReplies replies) throws IOException, InterruptedException {
    boolean forwards = options.direction() == Direction.FORWARDS;
    if (forwards) {
      streams.checkPosition(options.from(), 1); // a reader may resume one past the last position
    }
    long from = forwards ? Math.max(0, options.from()) : backwardStart(options.from());
    long remaining = options.count();
    EventFilter filter = streams.residualFilter(options.filter());
    boolean end = forwards ? from == Long.MAX_VALUE : from < 0;
    long scanned = 0;
    while (!end && remaining > 0) {
      // Pages grow while a filter drops events, or a read of one match would scan one event per
      // page.
      long dropped = scanned - (options.count() - remaining);
      int max = (int) Math.min(Math.max(remaining, dropped), services.config().pageEvents());
      long start = from;
      EventReader.AllPage page =
          replies.nextAllPage(bytes -> streams.all(options, filter.selector(), start, max, bytes));
      if (filter.equals(EventFilter.ALL)) {
        replies.reserveFor(page.events());
      }
      scanned += max;
      EventFilter pageFilter = filter.forOnePage();
      for (RecordedEvent event : page.events()) {
        if (remaining > 0 && pageFilter.matches(event) && replies.event(event)) {
          remaining--;
        }
      }
      replies.endPage();
      from = page.next();
      end = page.end();
    }
    if (options.compatibility() > 0) {
      long last = Positions.toClient(services.reader().nextPosition() - 1);
      replies.message(
          ReadResp.newBuilder()
              .setLastAllStreamPosition(
                  AllStreamPosition.newBuilder().setCommitPosition(last).setPreparePosition(last))
              .build());
    }
  }

  /**
   * Returns the first position that a backward read returns. As in KurrentDB, the read excludes the
   * position that the client gave.
   */
  private static long backwardStart(long position) {
    return position == Long.MAX_VALUE ? position : position - 1;
  }

  /**
   * Returns the error for a subscription that must run on the leader but is on another node. The
   * error omits the usual trailers with the leader's address. If KurrentDB's Java client receives
   * those trailers, it fails internally and never notifies the application that the subscription
   * has ended.
   */
  public static StatusRuntimeException leaderChanged() {
    return Status.UNAVAILABLE
        .withDescription("this node is not the leader; subscribe again on the leader")
        .asRuntimeException();
  }
}
