package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.testsupport.Await;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server applies backpressure to a slow reader. */
final class SlowReaderTest {

  private static final int EVENTS = 200;
  private static final int BYTES = 100_000;

  /** Exceeds the buffers of HTTP/2 and gRPC, but is only a quarter of the total data. */
  private static final int MAX_UNDER_WAY = 5_000_000;

  @TempDir private Path directory;

  private static final class SlowClient implements ClientResponseObserver<ReadReq, ReadResp> {

    private final CompletableFuture<ClientCallStreamObserver<ReadReq>> call =
        new CompletableFuture<>();
    private final BlockingQueue<ReadResp> messages = new LinkedBlockingQueue<>();

    @Override
    public void beforeStart(ClientCallStreamObserver<ReadReq> stream) {
      stream.disableAutoRequestWithInitial(0);
      call.complete(stream);
    }

    @Override
    public void onNext(ReadResp message) {
      messages.add(message);
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}

    private ReadResp next() {
      call.join().request(1);
      return Await.value(
          "a message arrives", () -> Optional.ofNullable(messages.poll(1, TimeUnit.SECONDS)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void aStalledReaderDoesNotBlockAppends(boolean subscription) throws Exception {
    try (ApiFixture fixture = new ApiFixture(directory)) {
      append(fixture, EVENTS);
      SlowClient slow = new SlowClient();
      StreamsGrpc.newStub(fixture.channel).read(request(subscription), slow);
      int sent = awaitStandstill(fixture);
      assertThat((long) sent * BYTES).isLessThan(MAX_UNDER_WAY);
      append(fixture, 10); // appends still succeed
      for (long position = 1; position <= EVENTS; position++) {
        ReadResp message = slow.next();
        while (!message.hasEvent()) {
          message = slow.next();
        }
        assertThat(message.getEvent().getCommitPosition()).isEqualTo(position);
      }
      slow.call.join().cancel("it has seen enough", null);
    }
  }

  private static ReadReq request(boolean subscription) {
    Empty empty = Empty.getDefaultInstance();
    var options =
        ReadReq.Options.newBuilder()
            .setAll(ReadReq.Options.AllOptions.newBuilder().setStart(empty))
            .setNoFilter(empty)
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setStructured(empty));
    return ReadReq.newBuilder()
        .setOptions(
            subscription
                ? options.setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance())
                : options.setCount(Long.MAX_VALUE))
        .build();
  }

  /** Waits until sending stalls, and returns the number of messages sent. */
  private static int awaitStandstill(ApiFixture fixture) {
    var previous = new AtomicInteger();
    return Await.that("the node stops sending")
        .during(Duration.ofMillis(200))
        .until(fixture.sent::get, sent -> previous.getAndSet(sent) == sent && sent > 1);
  }

  private static void append(ApiFixture fixture, int events) throws IOException {
    CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    long first = fixture.node().reader().nextPosition();
    for (int i = 0; i < events; i++) {
      var event =
          new ProposedEvent(
              new EventId(5, first + i),
              "large",
              ContentType.BINARY,
              new byte[BYTES],
              new byte[0],
              List.of());
      last =
          fixture
              .node()
              .writer()
              .write(
                  new EventCommand.Append(
                      1,
                      List.of(new StreamAppend("s", ExpectedRevision.ANY, List.of(event))),
                      null));
      if (i % 20 == 0) {
        last.join();
      }
    }
    last.join();
  }
}
