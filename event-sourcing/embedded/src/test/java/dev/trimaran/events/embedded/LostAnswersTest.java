package dev.trimaran.events.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection fails after the store has executed a request, but before it responds. */
class LostAnswersTest {

  private static final NodeId SELF = new NodeId(1);

  @TempDir Path directory;

  @SuppressWarnings("NullAway.Init")
  private EmbeddedNode node;

  @BeforeEach
  void start() throws Exception {
    var network = new LocalNetwork().forNode(SELF);
    node =
        EmbeddedNode.start(
            new EmbeddedNode.EmbeddedNodeContext(
                SELF, Set.of(SELF), directory, network, "lost-answers", null));
    node.ready().join();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static RemoteEventLog connect(Duration timeout, BooleanSupplier losing) {
    var channel =
        InProcessChannelBuilder.forName("lost-answers")
            .directExecutor()
            .intercept(new LossyInterceptor(losing))
            .build();
    return RemoteEventLog.over(List.of(channel), timeout);
  }

  private static ProposedEvent event() {
    return new ProposedEvent(
        UUID.randomUUID(),
        "Happened",
        ContentType.JSON,
        "{}".getBytes(UTF_8),
        new byte[0],
        List.of());
  }

  static LongStream seeds() {
    return Seeds.range(3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void eachAppendIsWrittenOnceDespiteLostResponses(long seed) {
    var random = new SeededRandomness(seed);
    List<UUID> sent = new ArrayList<>();
    try (var log = connect(Await.TIMEOUT, () -> random.nextInt(2) == 0)) {
      for (int i = 0; i < 50; i++) {
        ProposedEvent event = event();
        sent.add(event.id());
        assertThat(log.append(Append.to("s-1", ExpectedRevision.ANY, List.of(event))))
            .as("seed %d", seed)
            .isInstanceOf(AppendResult.Written.class);
      }
      assertThat(log.read(Read.stream("s-1")).events().stream().map(RecordedEvent::id).toList())
          .as("seed %d", seed)
          .isEqualTo(sent);
    }
  }

  @Test
  @Tag("slow")
  void anAppendWithAnUnknownOutcomeCanBeRetried() {
    Append append = Append.to("s-1", ExpectedRevision.NO_STREAM, List.of(event()));
    try (var log = connect(Duration.ofSeconds(3), () -> true)) {
      EventLogException failure =
          catchThrowableOfType(EventLogException.class, () -> log.append(append));
      assertThat(failure.kind()).isEqualTo(EventLogException.Kind.INDEFINITE);
      assertThat(failure).hasMessageContaining("retry the append with the same ids");
    }
    try (var log = connect(Await.TIMEOUT, () -> false)) {
      assertThat(log.append(append))
          .isInstanceOfSatisfying(
              AppendResult.Written.class, written -> assertThat(written.repeated()).isTrue());
    }
  }

  @Test
  void aProjectionReportIsNotRetried() {
    var calls = new AtomicInteger();
    var report = new ProjectionReport("balances", ProjectionReport.State.RUNNING, 0, 0);
    try (var log = connect(Await.TIMEOUT, () -> calls.incrementAndGet() == 1)) {
      assertThatThrownBy(() -> log.report(report)).isInstanceOf(EventLogException.class);
    }
    assertThat(calls).hasValue(1);
  }

  // ---- deletion and truncation

  private static Append append(ExpectedRevision expected, ProposedEvent... events) {
    return Append.to("s-1", expected, List.of(events));
  }

  private static List<UUID> left(RemoteEventLog log) {
    return log.read(Read.stream("s-1").upToDate()).events().stream()
        .map(RecordedEvent::id)
        .toList();
  }

  /** Drops the response to one call, and runs another client's action before the next call. */
  private static BooleanSupplier losing(int lost, Runnable others) {
    var calls = new AtomicInteger();
    return () -> {
      int call = calls.incrementAndGet();
      if (call == lost + 1) {
        others.run();
      }
      return call == lost;
    };
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRetriedDeletionDoesNotDeleteARecreatedStream(int lost) {
    ProposedEvent since = event();
    List<AppendResult> begun = new ArrayList<>();
    try (var other = connect(Await.TIMEOUT, () -> false)) {
      other.append(append(ExpectedRevision.ANY, event()));
      Runnable beginAnew = () -> begun.add(other.append(append(ExpectedRevision.NO_STREAM, since)));
      try (var log = connect(Await.TIMEOUT, losing(lost, beginAnew))) {
        log.delete("s-1", ExpectedRevision.ANY);
      } catch (EventLogException e) {
        assertThat(e.kind()).isEqualTo(EventLogException.Kind.INDEFINITE);
        assertThat(e).hasMessageContaining("read it before you retry the deletion");
      }
      boolean acknowledged = begun.getFirst() instanceof AppendResult.Written;
      assertThat(left(other)).isEqualTo(acknowledged ? List.of(since.id()) : List.of());
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void aDeletionReportsSuccessDespiteLostResponses(long seed) {
    var random = new SeededRandomness(seed);
    try (var log = connect(Await.TIMEOUT, () -> random.nextInt(2) == 0)) {
      for (long revision = 0; revision < 9; revision++) {
        log.append(append(ExpectedRevision.NO_STREAM, event()));
        ExpectedRevision expected =
            switch ((int) revision % 3) {
              case 0 -> ExpectedRevision.ANY;
              case 1 -> ExpectedRevision.STREAM_EXISTS;
              default -> ExpectedRevision.exactly(revision);
            };
        AppendResult done = log.delete("s-1", expected);
        assertThat(done).as("seed %d", seed).isInstanceOf(AppendResult.Written.class);
        assertThat(((AppendResult.Written) done).revisions()).containsExactly(revision);
        assertThat(left(log)).as("seed %d", seed).isEmpty();
      }
    }
  }

  @Test
  void aDeletionIncludesEventsAppendedBeforeItTakesEffect() {
    try (var other = connect(Await.TIMEOUT, () -> false)) {
      other.append(append(ExpectedRevision.ANY, event()));
      Runnable faster = () -> other.append(append(ExpectedRevision.ANY, event()));
      try (var log = connect(Await.TIMEOUT, losing(1, faster))) {
        assertThat(log.delete("s-1", ExpectedRevision.STREAM_EXISTS))
            .isInstanceOf(AppendResult.Written.class);
      }
      assertThat(left(other)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRetriedTruncationKeepsNewerEvents(int lost) {
    ProposedEvent since = event();
    try (var other = connect(Await.TIMEOUT, () -> false)) {
      other.append(append(ExpectedRevision.ANY, event(), event()));
      var attempts = new ArrayList<Integer>();
      Runnable more =
          () -> {
            attempts.add(left(other).size());
            other.append(append(ExpectedRevision.ANY, since));
          };
      try (var log = connect(Await.TIMEOUT, losing(lost, more))) {
        log.truncate("s-1", 100);
      }
      boolean done = attempts.getFirst() == 0;
      assertThat(left(other)).isEqualTo(done ? List.of(since.id()) : List.of());
    }
  }

  /** Drops the responses to selected calls. */
  private record LossyInterceptor(BooleanSupplier next) implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel channel) {
      boolean lost = next.getAsBoolean();
      return new ForwardingClientCall.SimpleForwardingClientCall<>(
          channel.newCall(method, options)) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          super.start(lost ? new LostResponseListener<>(listener) : listener, headers);
        }
      };
    }
  }

  private static final class LostResponseListener<R>
      extends ForwardingClientCallListener.SimpleForwardingClientCallListener<R> {

    LostResponseListener(ClientCall.Listener<R> listener) {
      super(listener);
    }

    @Override
    public void onMessage(R message) {}

    @Override
    public void onClose(Status status, Metadata trailers) {
      super.onClose(Status.UNAVAILABLE.withDescription("connection reset"), new Metadata());
    }
  }
}
