package dev.trimaran.events.node.log;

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
import dev.trimaran.events.client.log.TruncateStreamRequest;
import dev.trimaran.events.client.log.TruncateStreamResponse;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.node.api.Replies;
import dev.trimaran.events.node.model.EventReader;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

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

  private final EventLogContext context;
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
    this.pages = new PageReads(context);
    this.truncations = new Truncations(context);
  }

  @Override
  public void appendEvents(
      AppendEventsRequest request, StreamObserver<AppendEventsResponse> observer) {
    try {
      EventCommand command = AppendMessages.command(request, context.clock().currentTimeMillis());
      context
          .writer()
          .write(command)
          .whenComplete((result, failure) -> {
            if (failure == null) {
              observer.onNext(AppendMessages.response(result));
              observer.onCompleted();
            } else {
              observer.onError(EventLogFailures.forAppend(failure));
            }
          });
    } catch (RuntimeException e) {
      observer.onError(EventLogFailures.forAppend(e));
    }
  }

  @Override
  public void importEvents(
      ImportEventsRequest request, StreamObserver<AppendEventsResponse> observer) {
    respondAsync(
        observer,
        EventLogFailures::forAppend,
        () -> {
          EventCommand command =
              AppendMessages.command(request, context.clock().currentTimeMillis());
          return AppendMessages.response(context.writer().write(command).get());
        });
  }

  @Override
  public void readEvents(ReadEventsRequest request, StreamObserver<ReadEventsResponse> observer) {
    respondAsync(
        observer,
        EventLogFailures::forRead,
        () -> {
          if (request.getLatest()) {
            awaitLatest();
          }
          awaitApplied(request.getApplied());
          return pages.read(request);
        });
  }

  @Override
  public void awaitEvents(
      AwaitEventsRequest request, StreamObserver<AwaitEventsResponse> observer) {
    Duration requested = Duration.ofMillis(Math.max(0, request.getTimeoutMs()));
    Duration max = requested.compareTo(MAX_WAIT) < 0 ? requested : MAX_WAIT;
    respondAsync(
        observer,
        EventLogFailures::forRead,
        () -> {
          if (context.reader().nextPosition() < request.getApplied()) {
            context.reader().awaitBeyond(request.getApplied() - 1, max);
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
        () -> {
          awaitLatest();
          return AppendMessages.response(
              truncations.delete(AppendMessages.guard(request.getGuard())));
        });
  }

  @Override
  public void truncateStream(
      TruncateStreamRequest request, StreamObserver<TruncateStreamResponse> observer) {
    respondAsync(
        observer,
        EventLogFailures::forAppend,
        () -> {
          awaitLatest();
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
      StreamObserver<R> observer, Function<Throwable, Throwable> failure, Callable<R> task) {
    Replies.inBackground(
        Context.current()
            .wrap(() -> {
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
            }));
  }
}
