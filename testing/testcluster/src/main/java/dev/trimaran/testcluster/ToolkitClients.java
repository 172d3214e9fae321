package dev.trimaran.testcluster;

import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.ClusterPlan;
import dev.trimaran.testcluster.spi.Engine;
import java.util.ArrayList;
import java.util.List;

/** Resets the CQRS toolkit's clients in this JVM together with their event store. */
final class ToolkitClients {

  private static final boolean HAS_TOOLKIT =
      ToolkitClients.class
              .getClassLoader()
              .getResource("dev/trimaran/events/toolkit/reset/EventStoreResets.class")
          != null;

  private ToolkitClients() {}

  /** Runs an action that replaces the data of an engine, which must have started at least once. */
  static void resetWith(ClusterPlan plan, Engine engine, Runnable replaceData) {
    if (!mayExist(plan)) {
      replaceData.run();
      return;
    }
    EventStoreResets.run(
        endpoints(plan, engine),
        () -> {
          replaceData.run();
          return engine.eventCount();
        });
  }

  static void notifyStopped(ClusterPlan plan, Engine engine) {
    if (mayExist(plan)) {
      EventStoreResets.markDeleted(endpoints(plan, engine));
    }
  }

  private static boolean mayExist(ClusterPlan plan) {
    return HAS_TOOLKIT && plan.services().containsKey(Service.EVENT_STORE);
  }

  private static List<String> endpoints(ClusterPlan plan, Engine engine) {
    List<String> endpoints = new ArrayList<>();
    for (int node = 0; node < plan.nodes(); node++) {
      int port = engine.port(node, Service.EVENT_STORE);
      endpoints.addAll(List.of("127.0.0.1:" + port, "localhost:" + port));
    }
    return endpoints;
  }
}
