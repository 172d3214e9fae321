package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An event store without memory for another encryption key is unavailable until it has room. */
@Tag("slow")
class FullStoreOutageTest {

  record Ordered(String customer) {}

  record Greeted(String customer) {}

  private static final JsonEvents EVENTS =
      JsonEvents.of(Ordered.class, Greeted.class)
          .subject(Greeted.class, event -> subject(event.customer()));
  private static final Decider<Greeted, Integer, Greeted> LETTERS =
      Decider.of(0, (letter, state) -> List.of(letter), (state, event) -> state);
  private static final Decider<Input<Ordered>, Integer, Action> GREETING =
      Decider.of(
          0,
          (input, state) ->
              input instanceof Input.Happened<Ordered>(Ordered order)
                  ? List.of(new Action.Send("letters", new Greeted(order.customer())))
                  : List.of(),
          (state, action) -> state);

  private final EmbeddedMember member;
  private final EventStore store;

  FullStoreOutageTest(@TempDir Path directory) throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "0f".repeat(32));
    member =
        EmbeddedMember.builder()
            .memoryBudget(32 << 20)
            .setting("events.master-key-file", key.toString())
            .client(client -> client.timeout(Await.TIMEOUT))
            .start();
    store = EventStore.over(member.client().events(), EVENTS);
  }

  @AfterEach
  void stop() {
    try (member) {
      store.close();
    }
  }

  @Test
  void workersContinueWhenErasuresHaveMadeRoom() {
    var definition =
        ProcessDefinition.of("greeting", GREETING)
            .follows(Ordered.class, order -> "all")
            .commands(Greeted.class, LETTERS);
    var process = store.worker(definition).start();
    var handler =
        store
            .handler("mail")
            .on(Ordered.class, (order, call) -> append("mails", new Greeted(order.customer())))
            .start();
    // The first order creates all streams, so that the second needs only a key.
    append("orders", new Ordered("ada"));
    awaitGreetings(new Greeted("ada"));

    EventLogException full = repeatUntilRejected(name -> append("others", new Greeted(name)));
    append("orders", new Ordered("bob"));
    Await.until(
        "both workers have failed",
        () -> process.failure().isPresent() && handler.failure().isPresent());
    assertThat(process.stuck()).isEmpty();
    assertExhausted(full, Kind.UNAVAILABLE);

    for (int i = 0; i < 100; i++) {
      assertThat(store.forget(subject(Integer.toString(i)))).isTrue();
    }
    awaitGreetings(new Greeted("ada"), new Greeted("bob"));
  }

  @Test
  void anErasureThatDoesNotFitCanBeRetriedLater() {
    assertExhausted(repeatUntilRejected(name -> store.forget(subject(name))), Kind.UNAVAILABLE);
  }

  @Test
  void anOversizedMessageIsInvalidDespiteTheSameStatusCode() {
    var order = new Ordered("x".repeat(1 << 20));
    assertExhausted(
        assertThrows(
            EventLogException.class,
            () -> store.append("orders", ExpectedRevision.ANY, Collections.nCopies(40, order))),
        Kind.INVALID);
  }

  /** Long names fill the store with few keys. */
  private static String subject(String customer) {
    return customer + "-".repeat(1024 - customer.length());
  }

  private void append(String stream, Object event) {
    store.append(stream, ExpectedRevision.ANY, List.of(event));
  }

  private void awaitGreetings(Greeted... expected) {
    Await.asserted(() -> {
      assertThat(store.read("letters")).isEqualTo(List.of(expected));
      assertThat(store.read("mails")).isEqualTo(List.of(expected));
    });
  }

  private static EventLogException repeatUntilRejected(Consumer<String> request) {
    return assertThrows(
        EventLogException.class,
        () -> IntStream.range(0, 20_000).mapToObj(Integer::toString).forEach(request));
  }

  private static void assertExhausted(EventLogException failure, Kind kind) {
    assertThat(Status.fromThrowable(failure).getCode())
        .as("%s", failure)
        .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(failure.kind()).isEqualTo(kind);
  }
}
