package dev.trimaran.operations.importer.events;

import static dev.trimaran.operations.connection.events.EventClient.identifier;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.failover.CallOutcome;
import dev.trimaran.events.client.failover.FailoverClient;
import dev.trimaran.events.client.failover.RetryPolicy;
import dev.trimaran.events.client.persistent.ListReq;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.operations.connection.events.EventConnection;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.Source;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The connection to the leader of the source or the target, which retries transient failures. */
final class StoreClient implements AutoCloseable {

  static final Empty EMPTY = Empty.getDefaultInstance();

  /** The revision that stands for the end of a stream in {@link #readBackwards}. */
  static final long END = -1;

  /** The maximum number of events in a page. */
  static final int PAGE_EVENTS = 2048;

  private final FailoverClient client;
  private final Duration timeout;
  private final ImportJob job;
  private final Function<CallFailure, TrimaranException> errors;

  /** Whether a request has succeeded. Until then, a failure is reported without retries. */
  private volatile boolean hasConnected;

  /**
   * Creates a client, which connects on the first request.
   *
   * @param errors describes a failure after the last attempt
   */
  private StoreClient(
      EventConnection connection, ImportJob job, Function<CallFailure, TrimaranException> errors) {
    // A follower could return less than what has been written, so only the leader may respond.
    this.client = connection.openLeader();
    this.timeout = connection.config().timeout();
    this.job = job;
    this.errors = errors;
  }

  static StoreClient target(ImportJob job) {
    var target = new EventConnection(job.target().config().get());
    return new StoreClient(target, job, e -> target.error(e, target.config().addresses()));
  }

  static StoreClient source(ImportJob job) {
    var connection = new EventConnection(job.source().config());
    return new StoreClient(connection, job, e -> sourceError(job.source(), connection, e));
  }

  private static TrimaranException sourceError(
      Source source, EventConnection connection, CallFailure failure) {
    if (failure.isResponse() && !failure.isPermanent()) {
      String text = failure.cause().getStatus().getDescription();
      return TrimaranException.unavailable(
          "the source at " + source + " cannot serve reads at present: " + text,
          "check that the source has a leader, and list all of its nodes in the URL");
    }
    TrimaranException error = connection.error(failure, source.config().addresses());
    return source.explain(
        failure.isPermanent() || error.isTransient() ? error : error.asTransient(),
        failure.cause());
  }

  /** Runs a request, which must be safe to repeat. */
  <T> T call(Function<Channel, T> request) {
    return hasConnected ? job.retrying(() -> attempt(request)) : attempt(request);
  }

  /** Tries each node once. */
  private <T> T attempt(Function<Channel, T> request) {
    RetryPolicy policy = RetryPolicy.oneRound(failure -> !failure.isPermanent()).followingLeader();
    CallOutcome<T> outcome = client.call(policy, request);
    if (outcome instanceof CallOutcome.Failed<T> failed) {
      if (failed.reason() == CallOutcome.Reason.CLOSED) {
        throw new CancellationException("the import ended during a background read");
      }
      if (hasConnected && !failed.last().isPermanent()) {
        throw errors.apply(failed.mostInformative()).asTransient();
      }
      throw errors.apply(failed.last().isPermanent() ? failed.last() : failed.mostInformative());
    }
    hasConnected = true;
    return ((CallOutcome.Succeeded<T>) outcome).value();
  }

  <S extends AbstractStub<S>> S withTimeout(S stub) {
    return stub.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Reads a page of the events after a position. The page is empty only at the end of the log. */
  List<LogEvent> readAllAfter(LogPosition after) {
    var all = ReadReq.Options.AllOptions.newBuilder().setStart(EMPTY);
    if (after.isAfter(LogPosition.START)) {
      // KurrentDB accepts only the position of a record, so the read includes the previous event.
      all.setPosition(at(after));
    }
    return events(options(false, PAGE_EVENTS).setAll(all)).stream()
        .filter(event -> event.position().isAfter(after))
        .toList();
  }

  /** Reads the first event at or after a position. */
  Optional<LogEvent> eventAt(LogPosition position) {
    var all = ReadReq.Options.AllOptions.newBuilder().setPosition(at(position));
    return events(options(false, 1).setAll(all)).stream().findFirst();
  }

  private static ReadReq.Options.Position.Builder at(LogPosition position) {
    return ReadReq.Options.Position.newBuilder()
        .setCommitPosition(position.commit())
        .setPreparePosition(position.prepare());
  }

  /** Reads up to {@code count} events from the end of the log, newest first. */
  List<LogEvent> newest(int count) {
    return events(
        options(true, count).setAll(ReadReq.Options.AllOptions.newBuilder().setEnd(EMPTY)));
  }

  /** Reads up to {@code count} events of a stream, without resolving links. */
  List<LogEvent> readForwards(String stream, long from, int count) {
    return events(options(false, count).setStream(stream(stream, from)));
  }

  /** Reads the last event of a stream. */
  Optional<LogEvent> last(String stream) {
    return events(options(true, 1).setStream(stream(stream, END))).stream().findFirst();
  }

  /** Reads up to {@code count} events of a stream backwards, and resolves links. */
  List<ReadResp.ReadEvent> readBackwards(String stream, long from, int count) {
    return read(options(true, count).setResolveLinks(true).setStream(stream(stream, from)));
  }

  /** Lists all persistent subscriptions, unless the server does not have that call. */
  Optional<List<SubscriptionInfo>> groups() {
    var request =
        ListReq.newBuilder()
            .setOptions(ListReq.Options.newBuilder().setListAllSubscriptions(EMPTY))
            .build();
    return call(channel -> {
      try {
        return Optional.of(
            withTimeout(PersistentSubscriptionsGrpc.newBlockingStub(channel))
                .list(request)
                .getSubscriptionsList());
      } catch (StatusRuntimeException e) {
        if (CallFailure.kind(e).equals("persistent-subscription-does-not-exist")) {
          return Optional.of(List.of());
        }
        if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
          return Optional.empty();
        }
        throw e;
      }
    });
  }

  private static ReadReq.Options.StreamOptions.Builder stream(String name, long from) {
    var stream = ReadReq.Options.StreamOptions.newBuilder().setStreamIdentifier(identifier(name));
    return from == END ? stream.setEnd(EMPTY) : stream.setRevision(from);
  }

  private static ReadReq.Options.Builder options(boolean backwards, int count) {
    return ReadReq.Options.newBuilder()
        .setReadDirection(
            backwards
                ? ReadReq.Options.ReadDirection.Backwards
                : ReadReq.Options.ReadDirection.Forwards)
        .setCount(count)
        .setNoFilter(EMPTY)
        .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setStructured(EMPTY));
  }

  private List<LogEvent> events(ReadReq.Options.Builder options) {
    return read(options).stream()
        .map(read -> LogEvent.of(read.hasEvent() ? read.getEvent() : read.getLink()))
        .toList();
  }

  private List<ReadResp.ReadEvent> read(ReadReq.Options.Builder options) {
    ReadReq request = ReadReq.newBuilder().setOptions(options).build();
    return call(channel -> PageRead.run(withTimeout(StreamsGrpc.newStub(channel)), request));
  }

  @Override
  public void close() {

    client.close();
  }
}
