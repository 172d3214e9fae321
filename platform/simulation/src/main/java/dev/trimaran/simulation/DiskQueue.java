package dev.trimaran.simulation;

import dev.trimaran.base.port.Completion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** One I/O queue of a disk. It executes one operation at a time, in submission order. */
final class DiskQueue implements ScheduledEvent {

  /** A disk operation. It changes the disk when the queue runs it, not when it is submitted. */
  @FunctionalInterface
  interface Operation {

    /**
     * Applies the operation.
     *
     * @return a hash of the operation, which is recorded in the simulation's {@link Trace}
     * @throws IOException if the operation fails
     */
    long run() throws IOException;
  }

  private record Pending(Trace.Kind kind, Operation operation, Completion completion) {}

  private final Incarnation incarnation;
  private final SimulationContext context;
  private final Deque<Pending> pending = new ArrayDeque<>();

  /** Identifies the scheduled event. {@link #drain} changes it to cancel that event. */
  private long token;

  DiskQueue(Incarnation incarnation, SimulationContext context) {
    this.incarnation = incarnation;
    this.context = context;
  }

  void submit(Trace.Kind kind, Operation operation, Completion completion) {
    if (!incarnation.isAlive()) {
      return; // a crashed process receives no completions
    }
    incarnation.node.image.operations++;
    pending.add(new Pending(kind, operation, completion));
    if (pending.size() == 1) {
      schedule(kind);
    }
  }

  @Override
  public boolean run(long eventToken) {
    if (eventToken != token) {
      return false;
    }
    Pending done = pending.remove();
    long node = incarnation.node.id.value();
    IOException failure = null;
    try {
      context.trace().record(node, done.kind(), done.operation().run());
    } catch (IOException e) {
      context.trace().record(node, done.kind(), -1);
      failure = e;
    }
    if (!pending.isEmpty()) {
      schedule(pending.element().kind());
    }
    done.completion().done(failure);
    return true;
  }

  /** Runs all pending operations now. */
  void drain() {
    while (!pending.isEmpty()) {
      run(++token);
    }
  }

  /**
   * Simulates a power failure. A random number of the oldest pending writes are applied to their
   * files, and the remaining writes are lost.
   */
  void crash(DiskImage image) {
    while (!pending.isEmpty() && image.random().nextDouble() < image.settings.survival()) {
      Pending next = pending.remove();
      if (next.kind() == Trace.Kind.SYNC || next.kind() == Trace.Kind.SYNC_DIRECTORY) {
        break;
      }
      try {
        next.operation().run();
      } catch (IOException e) {
        break; // this write failed, so the later ones are not done either
      }
    }
    pending.clear();
  }

  private void schedule(Trace.Kind kind) {
    DiskSettings settings = incarnation.node.image.settings;
    boolean sync = kind == Trace.Kind.SYNC || kind == Trace.Kind.SYNC_DIRECTORY;
    long delay =
        sync
            ? context.draw(settings.minSyncNanos(), settings.maxSyncNanos())
            : context.draw(settings.minWriteNanos(), settings.maxWriteNanos());
    incarnation.schedule(delay, this, token);
  }
}
