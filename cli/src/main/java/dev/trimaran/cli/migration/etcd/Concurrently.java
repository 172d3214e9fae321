package dev.trimaran.cli.migration.etcd;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** Runs blocking requests on virtual threads, so that the target can commit them in groups. */
final class Concurrently {

  private static final int MAX_REQUESTS = 32;

  private Concurrently() {}

  /** Runs the action for each item, waits for all of them, and throws the first failure. */
  static <T> void forEach(Collection<T> items, Consumer<T> action) {
    items.stream()
        .gather(
            Gatherers.mapConcurrent(
                MAX_REQUESTS,
                item -> {
                  action.accept(item);
                  return item;
                }))
        .forEach(_ -> {});
  }
}
