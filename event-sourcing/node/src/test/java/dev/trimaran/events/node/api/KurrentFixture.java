package dev.trimaran.events.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import io.kurrent.dbclient.AppendToStreamOptions;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ResolvedEvent;
import io.kurrent.dbclient.StreamState;
import io.kurrent.dbclient.WriteResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One node with a connected KurrentDB Java client. */
final class KurrentFixture implements AutoCloseable {

  final ApiFixture node;
  final KurrentDBClient client;

  KurrentFixture(Path directory) throws IOException {
    this(new ApiFixture(directory));
  }

  KurrentFixture(ApiFixture node) {
    this.node = node;
    client = connect("");
  }

  private KurrentDBClient connect(String settings) {
    return KurrentDBClient.create(
        KurrentDBConnectionString.parseOrThrow(
            "kurrentdb://127.0.0.1:" + node.port() + "?tls=false" + settings));
  }

  /** Another client. */
  record SecondClient(KurrentDBClient client) implements AutoCloseable {
    @Override
    public void close() {
      get(client.shutdown());
    }
  }

  /** Opens another connection, with settings in connection string syntax. */
  SecondClient second(String settings) {
    return new SecondClient(connect(settings));
  }

  /** Waits for a call's result. */
  static <T> T get(CompletableFuture<T> future) {
    try {
      return future.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new CompletionException(e);
    }
  }

  /** Returns the exception with which a call fails. */
  static <E extends Throwable> E failure(CompletableFuture<?> future, Class<E> type) {
    try {
      Object given = future.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      throw new AssertionError("it gave " + given);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      assertThat(cause).isInstanceOf(type);
      return type.cast(cause);
    } catch (InterruptedException | TimeoutException e) {
      throw new CompletionException(e);
    }
  }

  /** Returns an event whose ID, type and data contain its number. */
  static EventData event(int number) {
    return EventData.builderAsJson(
            new UUID(7, number), "type-" + number % 3, ("{\"n\":" + number + "}").getBytes(UTF_8))
        .build();
  }

  static List<EventData> events(int from, int until) {
    return java.util.stream.IntStream.range(from, until).mapToObj(KurrentFixture::event).toList();
  }

  CompletableFuture<WriteResult> append(String stream, StreamState expected, int from, int until) {
    return client.appendToStream(
        stream, AppendToStreamOptions.get().streamState(expected), events(from, until).iterator());
  }

  /** Returns the number that each event was created with. */
  static List<Integer> numbers(List<ResolvedEvent> events) {
    return events.stream().map(KurrentFixture::number).toList();
  }

  static int number(ResolvedEvent event) {
    return (int) event.getOriginalEvent().getEventId().getLeastSignificantBits();
  }

  @Override
  public void close() {
    // The client's shutdown waits five seconds for open subscriptions, unless the node closes them.
    CompletableFuture<Void> closed = client.shutdown();
    node.close();
    get(closed);
  }
}
