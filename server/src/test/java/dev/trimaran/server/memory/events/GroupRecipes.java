package dev.trimaran.server.memory.events;

import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getCreateMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getDeleteMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getGetInfoMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getListMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getReadMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getReplayParkedMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getRestartSubsystemMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getTruncateParkedMethod;
import static dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc.getUpdateMethod;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.persistent.ReadReq;
import dev.trimaran.events.client.persistent.ReadResp;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.testsupport.Await;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Persistent subscriptions with a backlog of large events. */
final class GroupRecipes {

  private static final int GROUPS = 40;
  private static final String SETTINGS =
      "settings { resolve_links: true live_buffer_size: 500 read_batch_size: 20"
          + " history_buffer_size: 500 max_retry_count: 10 max_checkpoint_count: 10 }";

  private final Wire wire;

  GroupRecipes(Wire wire) {
    this.wire = wire;
  }

  List<Recipe> recipes() {
    var restart = OperationsGrpc.getRestartPersistentSubscriptionsMethod();
    return List.of(
        recipe(
            "idle groups",
            client ->
                assertThat(
                        wire.call(getListMethod(), "options { list_all_subscriptions {} }")
                            .getSubscriptionsCount())
                    .isGreaterThanOrEqualTo(GROUPS),
            getCreateMethod(),
            getListMethod(),
            getDeleteMethod()),
        recipe(
                "restarted groups",
                client -> {
                  wire.call(getUpdateMethod(), definition(client));
                  wire.call(getRestartSubsystemMethod(), "");
                  wire.call(restart, "");
                  consume(client);
                },
                getUpdateMethod(),
                getRestartSubsystemMethod(),
                restart)
            .withClients(0),
        recipe("consumers that never acknowledge", this::consume, getReadMethod()).withClients(12),
        recipe("stalled consumers", client -> stall(), getReadMethod(), getGetInfoMethod())
            .withClients(0),
        recipe(
                "replay of parked messages",
                this::parkAndReplay,
                getReplayParkedMethod(),
                getTruncateParkedMethod())
            .withClients(6));
  }

  private Recipe recipe(String name, Recipe.Request request, MethodDescriptor<?, ?>... methods) {
    return Recipe.of(name, request, Stream.of(methods).map(Wire::name).toArray(String[]::new))
        .before(() -> {
          for (int i = 0; i < GROUPS; i++) {
            wire.call(getCreateMethod(), definition(i));
          }
        })
        .after(() -> {
          for (int i = 0; i < GROUPS; i++) {
            wire.call(getDeleteMethod(), options(i, ""));
          }
        });
  }

  private static String source(int group) {
    return Wire.stream(group % 2 == 0 ? "large" : "links");
  }

  static String definition(int group) {
    return options(group, "stream { " + source(group) + " start {} } " + SETTINGS);
  }

  private static String options(int group, String more) {
    return "options { %s group_name: 'g%s' %s }".formatted(source(group), group, more);
  }

  static Exchange<ReadReq, ReadResp> connect(Wire wire, int group) throws Exception {
    String options = options(group, "buffer_size: 1000 uuid_option { structured {} }");
    return wire.open(getReadMethod()).send(Wire.request(getReadMethod(), options));
  }

  private void consume(int group) throws Exception {
    try (var call = connect(wire, group)) {
      assertThat(call.next().hasSubscriptionConfirmation()).isTrue();
      receiveAll(call);
    }
  }

  private static List<UUID> receiveAll(Exchange<ReadReq, ReadResp> call)
      throws InterruptedException {
    List<UUID> ids = new ArrayList<>();
    long bytes = 0;
    while (ids.size() < EventsBook.LARGE_EVENTS) {
      ReadResp.ReadEvent event = call.next().getEvent();
      ids.add((event.hasLink() ? event.getLink() : event.getEvent()).getId());
      bytes += event.getEvent().getData().size();
    }
    assertThat(bytes).isEqualTo(EventsBook.LARGE_BYTES);
    return ids;
  }

  private void stall() throws Exception {
    try (Wire stalled = wire.another()) {
      for (int i = 0; i < GROUPS; i++) {
        connect(stalled, i);
      }
      Await.until(
          "a stalled consumer has all messages",
          () -> {
            int most = 0;
            for (int i = 0; i < GROUPS; i++) {
              most = Math.max(most, info(i).getTotalInFlightMessages());
            }
            return most == EventsBook.LARGE_EVENTS;
          });
      EventsBook.readLink(wire);
    }
  }

  private void parkAndReplay(int group) throws Exception {
    try (var call = connect(wire, group)) {
      assertThat(call.next().hasSubscriptionConfirmation()).isTrue();
      var park = ReadReq.Nack.newBuilder().setAction(ReadReq.Nack.Action.Park);
      call.send(ReadReq.newBuilder().setNack(park.addAllIds(receiveAll(call))).build());
      Await.until(
          "all messages are parked",
          () -> info(group).getParkedMessageCount() == EventsBook.LARGE_EVENTS);
      wire.call(getReplayParkedMethod(), options(group, "no_limit {}"));
      receiveAll(call);
      wire.call(getTruncateParkedMethod(), options(group, "no_limit {}"));
    }
  }

  private SubscriptionInfo info(int group) throws Exception {
    return wire.call(getGetInfoMethod(), options(group, "")).getSubscriptionInfo();
  }
}
