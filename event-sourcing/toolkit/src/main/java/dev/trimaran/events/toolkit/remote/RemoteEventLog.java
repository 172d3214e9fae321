package dev.trimaran.events.toolkit.remote;

import dev.trimaran.base.Checks;
import dev.trimaran.base.reflect.ProtobufVersion;
import dev.trimaran.base.reflect.TypeCaches;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.AwaitEventsRequest;
import dev.trimaran.events.client.log.AwaitEventsResponse;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReadEventsResponse;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.client.log.TruncateStreamRequest;
import dev.trimaran.events.client.log.TruncateStreamResponse;
import dev.trimaran.events.client.subjects.ForgetReq;
import dev.trimaran.events.client.subjects.ForgetResp;
import dev.trimaran.events.client.subjects.SubjectsGrpc;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.limits.SubjectMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.remote.RetryingCalls.Method;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/**
 * A client for the event log of a cluster. Calls go to the node that last responded. If that node
 * fails, they go to the next node.
 *
 * <p>Retries after a lost response are safe. An append is resent with the same event ids, so the
 * store detects the duplicate. A deletion is resent with the same expected revision, so it cannot
 * remove newer events.
 *
 * <p>A read never returns older data than a previous read, even after a failover. The node that
 * serves the read first waits until it has every event that this client has already seen.
 *
 * <p>If a restore or a forced recovery loses an event that this client has read or written, all
 * further calls except {@link #report} fail as {@link EventLogException.Kind#INVALID}. The
 * application must then be restarted.
 *
 * <pre>{@code
 * try (var log = RemoteEventLog.connect("10.0.0.1:2113,10.0.0.2:2113,10.0.0.3:2113")) { ... }
 * }</pre>
 */
public final class RemoteEventLog implements EventLog {

  /**
   * The maximum duration of one long-poll request. A longer wait is split into several requests, so
   * that a failed node is detected.
   */
  private static final Duration MAX_POLL_DURATION = Duration.ofSeconds(5);

  /** The timeout for sending a projection report. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

  static {
    ProtobufVersion.check();
  }

  private static final Method<AppendEventsRequest, AppendEventsResponse> APPEND =
      new Method<>(
          EventLogGrpc.getAppendEventsMethod(),
          "the events may have been written: retry the append with the same ids",
          Duration.ZERO);
  private static final Method<TruncateStreamRequest, TruncateStreamResponse> TRUNCATE =
      new Method<>(
          EventLogGrpc.getTruncateStreamMethod(),
          "the stream may have been truncated: read it before you retry the truncation",
          Duration.ZERO);
  private static final Method<ForgetReq, ForgetResp> FORGET =
      new Method<>(
          SubjectsGrpc.getForgetMethod(),
          "the subject may have been erased: repeat the call",
          Duration.ZERO);
  private static final Method<ReadEventsRequest, ReadEventsResponse> READ =
      new Method<>(EventLogGrpc.getReadEventsMethod(), "", Duration.ZERO);
  private static final Method<AwaitEventsRequest, AwaitEventsResponse> AWAIT =
      new Method<>(EventLogGrpc.getAwaitEventsMethod(), "", MAX_POLL_DURATION);

  private final NodeChannels nodes;
  private final RetryingCalls calls;
  private final Duration timeout;
  private final String user;

  /**
   * The latest events that this client has seen. Only a reset by a test cluster starts a new
   * history.
   *
   * @param applied the length of the longest log that any node has reported, in events. A node must
   *     have applied at least this many events before it serves a read
   */
  private record History(long resetNumber, AtomicLong applied, HighWaterMark mark) {
    History(long resetNumber, long applied) {
      this(resetNumber, new AtomicLong(applied), new HighWaterMark());
    }

    void noteApplied(long events) {
      applied.accumulateAndGet(events, Math::max);
    }

    AppendResult noteApplied(AppendResult result) {
      if (result instanceof AppendResult.Written written) {
        noteApplied(written.position() + 1);
      }
      return result;
    }
  }

  private final AtomicReference<History> history = new AtomicReference<>(new History(0, 0));

  private RemoteEventLog(
      NodeChannels nodes, Duration timeout, Duration attemptTimeout, String user) {
    this.user = user;
    this.nodes = nodes;
    this.calls = new RetryingCalls(nodes, Timeouts.clamp(attemptTimeout));
    this.timeout = Timeouts.clamp(timeout);
  }

  /**
   * Creates a client without TLS or authentication. The connection is established on the first
   * call.
   *
   * @param nodes a comma-separated list of {@code host:port} addresses, which need not include
   *     every node
   */
  public static RemoteEventLog connect(String nodes) {
    return connect(RemoteConfig.of(nodes));
  }

  /**
   * Creates a client with the given configuration. The connection is established on the first call.
   */
  public static RemoteEventLog connect(RemoteConfig config) {
    return new RemoteEventLog(
        NodeChannels.of(config),
        config.timeout(),
        config.attemptTimeout(),
        config.login().map(RemoteConfig.Login::user).orElse(""));
  }

  /**
   * Creates a client that uses existing channels, such as in-process channels. Closing the log
   * closes the channels.
   *
   * @param channels one channel per node
   * @param timeout the total timeout of a call, including all retries
   */
  public static RemoteEventLog over(List<ManagedChannel> channels, Duration timeout) {
    Checks.argument(!channels.isEmpty(), "at least one channel is required");
    Checks.argument(timeout.isPositive(), "the timeout must be positive");
    return new RemoteEventLog(
        NodeChannels.over(channels), timeout, timeout.dividedBy(channels.size()), "");
  }

  /** A call obtains the history first, so that a late response cannot affect a newer history. */
  private History history() {
    var reset = EventStoreResets.latest(nodes::endpoints);
    long kept = reset.awaitEvents();
    return history.updateAndGet(
        known -> known.resetNumber() >= reset.number() ? known : new History(reset.number(), kept));
  }

  private boolean wasReset(History known) {
    return nodes.resetNumber() != known.resetNumber();
  }

  /** Makes a write, and repeats it if it was rejected only because a test has reset the store. */
  private <R> R write(BiFunction<History, List<SeenEvent>, R> call) {
    while (true) {
      History known = history();
      try {
        return known.mark().guard(seen -> call.apply(known, seen));
      } catch (EventLogException e) {
        if (!known.mark().hasLostEvents() || !e.isDefinite() || !wasReset(known)) {
          throw e;
        }
      }
    }
  }

  @Override
  public AppendResult append(Append append) {
    return write((known, seen) -> {
      AppendEventsRequest request = LogMessages.request(append, seen);
      AppendEventsResponse response = calls.call(APPEND, request, timeout);
      known.mark().observe(seen, response.getIncarnation(), LogMessages.latest(request, response));
      return known.noteApplied(LogMessages.result(append, response));
    });
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return write((known, seen) ->
        known.noteApplied(new Deletions(calls, seen).delete(stream, expected, timeout)));
  }

  /**
   * {@inheritDoc}
   *
   * <p>This implementation first reads the stream's last revision and never truncates past it.
   * Events that are written concurrently are therefore kept, even if the request has to be retried.
   */
  @Override
  public void truncate(String stream, long before) {
    Checks.argument(before >= 0, "the revision to truncate before must not be negative");
    long start = System.nanoTime();
    long last = read(Read.stream(stream).backwards().atMost(1).upToDate()).last();
    Duration remaining = timeout.minusNanos(System.nanoTime() - start);
    write((known, seen) -> {
      var request =
          TruncateStreamRequest.newBuilder()
              .setStream(stream)
              .setBefore(last < before ? last + 1 : before)
              .addAllSeen(seen);
      TruncateStreamResponse response = calls.call(TRUNCATE, request.build(), remaining);
      known.noteApplied(response.getApplied());
      return response;
    });
  }

  @Override
  public boolean forget(String subject) {
    SubjectMetadata.checkName(subject);
    // An erasure does not depend on the events that the client has seen, so it carries no mark.
    var request = ForgetReq.newBuilder().setSubject(subject).build();
    boolean hadData = write((known, seen) -> calls.call(FORGET, request, timeout)).getForgotten();
    ErasureNotices.append(this, subject);
    return hadData;
  }

  @Override
  public Page read(Read read) {
    var request =
        ReadEventsRequest.newBuilder()
            .setFrom(read.from())
            .setBackwards(read.direction() == Direction.BACKWARDS)
            .setMaxEvents(read.maxEvents())
            .setLatest(read.latest());
    switch (read.selection()) {
      case Selection.Stream(String name) -> request.setStream(name);
      case Selection.Matching(var query) -> request.setMatching(LogMessages.query(query));
    }
    while (true) {
      History known = history();
      HighWaterMark mark = known.mark();
      request.setApplied(known.applied().get()).clearSeen();
      try {
        ReadEventsResponse page =
            mark.guard(seen -> calls.call(READ, request.addAllSeen(seen).build(), timeout));
        mark.observe(request.getSeenList(), page.getIncarnation(), LogMessages.latest(page));
        known.noteApplied(page.getApplied());
        return new Page(
            LogMessages.events(page.getEventsList()),
            page.getNext(),
            page.getEnd(),
            page.getLast());
      } catch (EventLogException e) {
        if (!wasReset(known)) {
          throw e;
        }
      }
    }
  }

  @Override
  public boolean awaitBeyond(long position, Duration maxWait) throws InterruptedException {
    Checks.argument(!maxWait.isNegative(), "the timeout must not be negative");
    long start = System.nanoTime();
    History known = history();
    while (true) {
      Duration remaining = maxWait.minusNanos(System.nanoTime() - start);
      Duration poll = remaining.compareTo(MAX_POLL_DURATION) < 0 ? remaining : MAX_POLL_DURATION;
      if (awaitOnce(known, position, poll.isNegative() ? Duration.ZERO : poll)) {
        return true;
      }
      if (remaining.compareTo(MAX_POLL_DURATION) <= 0 || wasReset(known)) {
        return false;
      }
    }
  }

  private boolean awaitOnce(History known, long position, Duration poll)
      throws InterruptedException {
    var request =
        AwaitEventsRequest.newBuilder()
            .setApplied(Math.min(position, Long.MAX_VALUE - 2) + 2)
            .setTimeoutMs((int) poll.toMillis());
    HighWaterMark mark = known.mark();
    try {
      AwaitEventsResponse response =
          mark.guard(
              seen -> calls.call(AWAIT, request.addAllSeen(seen).build(), poll.plus(timeout)));
      known.noteApplied(response.getApplied());
      return response.getApplied() - 1 > position;
    } catch (EventLogException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for events");
      }
      if (wasReset(known)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Sends the report to the current node, without retries. A failure does not trigger a failover.
   */
  @Override
  public void report(ProjectionReport report) {
    var request =
        ReportProjectionRequest.newBuilder()
            .setName(report.name())
            .setState(ReportProjectionRequest.State.valueOf(report.state().name()))
            .setPosition(report.position())
            .setQuarantined(report.quarantined());
    calls.callOnce(EventLogGrpc.getReportProjectionMethod(), request.build(), REPORT_TIMEOUT);
  }

  @Override
  public List<String> endpoints() {
    return nodes.endpoints();
  }

  @Override
  public String user() {
    return user;
  }

  @Override
  public void close() {
    nodes.close();
    TypeCaches.clear();
  }
}
