package dev.trimaran.events.toolkit.process;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the stuck processes: process manager instances that have failed and are suspended until
 * they are retried. For each stuck process, this class stores the position of the first event that
 * the process has missed.
 */
final class StuckProcesses {

  /**
   * The maximum number of stuck processes. If more processes fail, they probably share a cause, so
   * the worker reports a failure of its own and stops advancing through the log.
   */
  static final int MAX_STUCK = 1_000;

  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  private final String definition;
  private final Map<String, Stuck> stuck = new LinkedHashMap<>();

  /**
   * The first stuck process. It is kept separately so that other threads can read it without
   * accessing the map.
   */
  private volatile @Nullable Stuck first;

  private volatile Consumer<? super Stuck> listener = unused -> {};
  private volatile Consumer<? super RuntimeException> failureListener = unused -> {};

  StuckProcesses(String definition) {
    this.definition = definition;
  }

  /** Sets the listener that is called when a process gets stuck. */
  void listener(Consumer<? super Stuck> consumer) {
    listener = consumer;
  }

  /** Sets the consumer that receives the exception when a process gets stuck. */
  void failureListener(Consumer<? super RuntimeException> consumer) {
    failureListener = consumer;
  }

  /** Returns the first stuck process, or null if there is none. */
  @Nullable Stuck first() {
    return first;
  }

  private void updateFirst() {
    first = stuck.isEmpty() ? null : stuck.values().iterator().next();
  }

  void replace(Collection<Stuck> all) {
    stuck.clear();
    all.forEach(entry -> stuck.put(entry.key(), entry));
    updateFirst();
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
    var entry = new Stuck(key, position, String.valueOf(reason));
    stuck.put(key, entry);
    updateFirst();
    LOG.log(
        System.Logger.Level.ERROR,
        "process %s of %s is stuck: fix the cause and retry the process".formatted(key, definition),
        reason);
    failureListener.accept(reason);
    try {
      listener.accept(entry);
    } catch (RuntimeException e) {
      LOG.log(
          System.Logger.Level.WARNING, "the onStuck listener threw an exception for " + entry, e);
    }
  }

  /**
   * Returns whether the process is stuck. If it is, also records that the process has missed the
   * event at the given position, so that a retry delivers that event.
   */
  boolean deferIfStuck(String key, long position) {
    return stuck.computeIfPresent(
            key,
            (unused, entry) -> new Stuck(key, Math.min(position, entry.position()), entry.reason()))
        != null;
  }

  boolean contains(String key) {
    return stuck.containsKey(key);
  }

  /** Puts back a process that is still stuck after a retry. */
  void restore(Stuck entry) {
    stuck.put(entry.key(), entry);
    updateFirst();
  }

  @Nullable Stuck remove(String key) {
    Stuck removed = stuck.remove(key);
    updateFirst();
    return removed;
  }

  List<Stuck> all() {
    return List.copyOf(stuck.values());
  }
}
