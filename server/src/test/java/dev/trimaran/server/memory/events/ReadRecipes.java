package dev.trimaran.server.memory.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Soak;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads, catch-up subscriptions and backups, with clients that read and clients that do not. */
final class ReadRecipes {

  private static final MethodDescriptor<ReadReq, ReadResp> READ = StreamsGrpc.getReadMethod();
  private static final String LARGEST = "stream: 'large' from: " + (EventsBook.LARGE_EVENTS - 1);

  private final Wire wire;

  ReadRecipes(Wire wire) {
    this.wire = wire;
  }

  List<Recipe> recipes() {
    var page = EventLogGrpc.getReadEventsMethod();
    var backup = BackupGrpc.getReadMethod();
    return List.of(
        Recipe.of(
                "read of large events",
                client -> readAll(client % 2 == 0 ? "large" : "links"),
                Wire.name(READ))
            .withClients(8),
        Recipe.of("one large event for many subscribers", client -> fanOut(), Wire.name(READ))
            .withClients(0),
        stalled("subscribers to links", READ, read("links", "subscription {}")),
        stalled("pages", page, LARGEST),
        stalled("backups", backup, ""),
        Recipe.of(
                "largest page",
                client ->
                    assertThat(wire.call(page, LARGEST).getEvents(0).getEvent().getData().size())
                        .isEqualTo(EventsBook.LARGEST_BYTES),
                Wire.name(page))
            .withClients(48),
        Recipe.of(
                "backup",
                client ->
                    assertThat(wire.start(backup, "").sum(Message::getSerializedSize))
                        .isGreaterThan(EventsBook.LARGE_BYTES),
                Wire.name(backup))
            .withClients(0),
        filters("regular expressions", "regex: '" + "\\\\w-".repeat(300) + "'"),
        filters("prefixes", "prefix: 'p' ".repeat(50_000)));
  }

  static String read(String stream, String count) {
    return ("options { stream { %s start {} } %s resolve_links: true no_filter {}"
            + " uuid_option { structured {} } }")
        .formatted(Wire.stream(stream), count);
  }

  private static long size(ReadResp response) {
    return response.getEvent().getEvent().getData().size();
  }

  void readAll(String stream) throws Exception {
    assertThat(wire.start(READ, read(stream, "count: 1000")).sum(ReadRecipes::size))
        .isEqualTo(EventsBook.LARGE_BYTES);
  }

  private void fanOut() throws Exception {
    int bytes = Soak.size(120_000, 1_000_000);
    List<Exchange<ReadReq, ReadResp>> calls = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      calls.add(wire.start(READ, read("announced", "subscription {}")));
    }
    for (var call : calls) {
      assertThat(call.next().hasConfirmation()).isTrue();
      assertThat(call.next().hasCaughtUp()).isTrue();
    }
    AppendRecipes.append(wire, "announced", "t", List.of(AppendRecipes.bytes(bytes)));
    Concurrently.forEach(
        calls,
        call -> {
          try (call) {
            assertThat(size(call.next())).isEqualTo(bytes);
          }
        });
  }

  private Recipe stalled(
      String name, MethodDescriptor<? extends Message, ?> method, String request) {
    return Recipe.of(
            "stalled " + name,
            client -> {
              try (Wire stalled = wire.another()) {
                for (int i = 0; i < 300; i++) {
                  stalled.start(method, request);
                }
                Await.pause(
                    Duration.ofSeconds(1)); // A node without a limit needs time to fill its heap.
                EventsBook.readLink(wire);
              }
            },
            Wire.name(method))
        .withClients(0);
  }

  private Recipe filters(String name, String expression) {
    String text =
        "options { all { end {} } subscription {} uuid_option { structured {} }"
            + " filter { event_type { "
            + expression
            + " } max: 32 checkpointIntervalMultiplier: 1 } }";
    return Recipe.of(
            "subscriptions with large " + name,
            client -> {
              ReadReq request = Wire.request(READ, text);
              try (Wire own = wire.another()) {
                int open = 0;
                while (open < 100 && Wire.unlessLimited(() -> own.call(READ, request))) {
                  open++;
                }
                assertThat(open).isPositive();
              }
            },
            Wire.name(READ))
        .withClients(0);
  }
}
