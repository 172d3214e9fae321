package dev.trimaran.events.node.log;

import com.google.protobuf.Message;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.AwaitEventsRequest;
import dev.trimaran.events.client.log.AwaitEventsResponse;
import dev.trimaran.events.client.log.DeleteStreamRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReadEventsResponse;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.client.log.ReportProjectionResponse;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.client.log.TruncateStreamRequest;
import dev.trimaran.events.client.log.TruncateStreamResponse;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.budget.PendingAppend;
import dev.trimaran.events.node.model.EventReader;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Implements Trimaran's own event log service: append, import, read, wait, delete and truncate.
 * Each call that may block runs on its own virtual thread.
 */
public final class EventLogService extends EventLogGrpc.EventLogImplBase {

  /** The maximum time that a call may wait for events. */
  public static final Duration MAX_WAIT = Duration.ofSeconds(30);

  /**
   * How long a read waits for this node to catch up. After that, the read fails and the client must
   * try another node.
   */
  private static final Duration CONSISTENCY_WAIT = Duration.ofSeconds(10);

  /** How long a read waits for missing events before it asks the leader whether they exist. */
  private static final Duration REPLICATION_WAIT = Duration.ofSeconds(1);

  /** How often a call that waits for events checks whether it has been canceled. */
  private static final long CANCEL_CHECK_MS = 1_000;

  private static final long RESULT_BYTES_PER_WRITE = 20;

  private final EventLogContext context;
  private final SeenEvents seenEvents;
  private final PageReads pages;
  private final Truncations truncations;
  private final ProjectionReports reports;

  /**
   * Creates the service for a node that does not display the status reports of client projections.
   */
  public EventLogService(EventLogContext context) {
    this(context, new ProjectionReports(context.clock()));
  }

  public EventLogService(EventLogContext context, ProjectionReports reports) {
    this.reports = reports;
    this.context = context;
    this.seenEvents = new SeenEvents(context, this::awaitLatest);
    this.pages = new PageReads(context, seenEvents.incarnation());
    this.truncations = new Truncations(context);
  }

  @Override
  public void appendEvents(
      AppendEventsRequest request, StreamObserver<AppendEventsResponse> observer) {
    write(
        observer,
        AppendMessages.heapBytes(request),
        request,
        request.getSeenList(),
        now -> AppendMessages.command(request, now));
  }

  private void write(
      StreamObserver<AppendEventsResponse> observer,
      long heapBytes,
      Message request,
      List<SeenEvent> seen,
      LongFunction<EventCommand> convert) {
    PendingAppend memory = context.memory().newAppend();
    try {
      memory.reserve(heapBytes, request.getSerializedSize());
      EventCommand command = convert.apply(context.clock().currentTimeMillis());
      if (command instanceof EventCommand.Append append) {
        context.memory().reserveReply(RESULT_BYTES_PER_WRITE * append.writes().size());
      }
      CompletableFuture<?> checked = seenEvents.checkWithoutBlocking(seen);
      memory
          .writeAfter(
              checked,
              () -> {
                checked.join(); // Throws if the check has failed.
                return context.writer().write(command);
              })
          .whenComplete((result, failure) -> {
            if (failure == null) {
              observer.onNext(
                  AppendMessages.response(result).setIncarnation(seenEvents.incarnation()).build());
              observer.onCompleted();
            } else {
              observer.onError(EventLogFailures.forAppend(failure));
            }
          });
    } catch (RuntimeException e) {
      memory.abandon();
      observer.onError(EventLogFailures.forAppend(e));
    }
  }

  @Override
  public void importEvents(
      ImportEventsRequest request, StreamObserver<AppendEventsResponse> observer) {
    Replies.inBackground(
        () -> context.memory().task(0),
        busy -> observer.onError(EventLogFailures.forAppend(busy)),
        () ->
            write(
                observer,
                AppendMessages.heapBytes(request),
                request,
                List.of(),
                now -> AppendMessages.command(request, now)));
  }

  @Override
  public void readEvents(ReadEventsRequest request, StreamObserver<ReadEventsResponse> observer) {
    Claim page = context.memory().pages().newClaim();
    respondAsync(
        observer,
        EventLogFailures::forRead,
        () -> context.memory().task(2L * request.getSerializedSize()),
        page::close,
        () -> {
          seenEvents.check(request.getSeenList());
          if (request.getLatest()) {
            awaitLatest();
          }
          awaitApplied(request.getApplied());
          return pages.read(request, page);
        });
  }

  @Override
  public void awaitEvents(
      AwaitEventsRequest request, StreamObserver<AwaitEventsResponse> observer) {
    long timeoutMs = Math.min(request.getTimeoutMs(), MAX_WAIT.toMillis());
    long applied = request.getApplied();
    respondAsync(
        observer,
        EventLogFailures::forRead,
        () -> context.memory().subscriber(0),
        () -> {},
        () -> {
          seenEvents.check(request.getSeenList());
          for (long left = timeoutMs;
              left > 0
                  && context.reader().nextPosition() < applied
                  && !Context.current().isCancelled();
              left -= CANCEL_CHECK_MS) {
            context
                .reader()
                .awaitBeyond(applied - 1, Duration.ofMillis(Math.min(left, CANCEL_CHECK_MS)));
          }
          return AwaitEventsResponse.newBuilder()
              .setApplied(context.reader().nextPosition())
              .build();
        });
  }

  @Override
  public void deleteStream(
      DeleteStreamRequest request, StreamObserver<AppendEventsResponse> observer) {
    respondAsync(
        observer,
        EventLogFailures::forAppend,
        () -> context.memory().deletion(4L * request.getSerializedSize()),
        () -> {},
        () -> {
          awaitLatest();
          seenEvents.check(request.getSeenList());
          return AppendMessages.response(
                  truncations.delete(AppendMessages.guard(request.getGuard())))
              .build();
        });
  }

  @Override
  public void truncateStream(
      TruncateStreamRequest request, StreamObserver<TruncateStreamResponse> observer) {
    respondAsync(
        observer,
        EventLogFailures::forAppend,
        () -> context.memory().deletion(4L * request.getSerializedSize()),
        () -> {},
        () -> {
          awaitLatest();
          seenEvents.check(request.getSeenList());
          truncations.truncate(request.getStream(), request.getBefore());
          return TruncateStreamResponse.newBuilder()
              .setApplied(context.reader().nextPosition())
              .build();
        });
  }

  @Override
  public void reportProjection(
      ReportProjectionRequest request, StreamObserver<ReportProjectionResponse> observer) {
    try {
      reports.add(request);
    } catch (StatusRuntimeException e) {
      observer.onError(e);
      return;
    }
    observer.onNext(ReportProjectionResponse.getDefaultInstance());
    observer.onCompleted();
  }

  /** Waits until this node has applied every event that has been acknowledged to any client. */
  private void awaitLatest() throws InterruptedException, ExecutionException {
    try {
      context.barrier().reached().get(CONSISTENCY_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw EventLogFailures.unavailable("no leader confirmed the read in time; try again");
    }
  }

  /** Waits until this node has applied at least the given number of events. */
  private void awaitApplied(long events)
      throws IOException, InterruptedException, ExecutionException {
    EventReader reader = context.reader();
    if (reader.nextPosition() >= events || reader.awaitBeyond(events - 1, REPLICATION_WAIT)) {
      return;
    }
    awaitLatest();
    if (reader.nextPosition() < events) {
      // A permanent error would make process workers mark their processes as stuck.
      throw EventLogFailures.unavailable(
          "this client has seen "
              + events
              + " events, but the store has only "
              + reader.nextPosition()
              + ", so it was restored from a backup or replaced; restart the application");
    }
  }

  /**
   * Runs a task on a virtual thread and sends its result. The task sees the permissions that the
   * access interceptor stored in the gRPC context.
   */
  private static <R> void respondAsync(
      StreamObserver<R> observer,
      Function<Throwable, Throwable> failure,
      Supplier<Claim> memory,
      Runnable release,
      Callable<R> task) {
    Replies.inBackground(
        memory,
        busy -> observer.onError(failure.apply(busy)),
        () -> {
          try {
            respond(observer, failure, task);
          } finally {
            release.run();
          }
        });
  }

  private static <R> void respond(
      StreamObserver<R> observer, Function<Throwable, Throwable> failure, Callable<R> task) {
    R response;
    try {
      response = task.call();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      observer.onError(EventLogFailures.unavailable("this node is stopping"));
      return;
    } catch (Exception e) {
      observer.onError(failure.apply(e));
      return;
    }
    observer.onNext(response);
    observer.onCompleted();
  }
}
