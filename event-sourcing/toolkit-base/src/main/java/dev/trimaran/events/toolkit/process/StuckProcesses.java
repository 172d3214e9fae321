package dev.trimaran.events.toolkit.process;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The stuck processes, each with the position of its first waiting event. */
final class StuckProcesses {

  /**
   * The most stuck processes. With more of them the cause is probably common to all, and the worker
   * stops.
   */
  static final int MAX_STUCK = 1_000;

  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  private final String definition;
  private final Map<String, Stuck> stuck = new LinkedHashMap<>();

  /** The first stuck process, for threads other than the worker's. */
  private volatile @Nullable Stuck first;

  private volatile Consumer<? super Stuck> listener = _ -> {};
  private volatile Consumer<? super RuntimeException> reasons = _ -> {};

  StuckProcesses(String definition) {
    this.definition = definition;
  }

  /** Sets the listener that receives each process that gets stuck. */
  void listener(Consumer<? super Stuck> to) {
    listener = to;
  }

  /** Sends the reason of each process that gets stuck to a consumer. */
  void reasons(Consumer<? super RuntimeException> to) {
    reasons = to;
  }

  /** One of the stuck processes; null when there is none. */
  @Nullable Stuck first() {
    return first;
  }

  private void changed() {
    first = stuck.isEmpty() ? null : stuck.values().iterator().next();
  }

  void replace(Collection<Stuck> all) {
    stuck.clear();
    all.forEach(one -> stuck.put(one.key(), one));
    changed();
  }

  void add(String key, long position, RuntimeException reason) {
    if (stuck.size() >= MAX_STUCK) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "%d processes are already stuck: fix the cause and retry them",
              stuck.size()),
          reason);
    }
    var one = new Stuck(key, position, String.valueOf(reason));
    stuck.put(key, one);
    changed();
    LOG.log(
        System.Logger.Level.ERROR,
        "process %s of %s is stuck: fix the cause and retry the process".formatted(key, definition),
        reason);
    reasons.accept(reason);
    try {
      listener.accept(one);
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "the onStuck listener threw an exception for " + one, e);
    }
  }

  /** Whether a process is stuck, and has to wait for the event at this position too. */
  boolean holds(String key, long position) {
    return stuck.computeIfPresent(
            key, (_, one) -> new Stuck(key, Math.min(position, one.position()), one.reason()))
        != null;
  }

  boolean contains(String key) {
    return stuck.containsKey(key);
  }

  /** Adds a process back that is still stuck after a retry. */
  void restore(Stuck one) {
    stuck.put(one.key(), one);
    changed();
  }

  @Nullable Stuck remove(String key) {
    Stuck removed = stuck.remove(key);
    changed();
    return removed;
  }

  List<Stuck> all() {
    return List.copyOf(stuck.values());
  }
}
