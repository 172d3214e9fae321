package dev.trimaran.raft.node.requests;

import dev.trimaran.base.port.Loops;
import java.util.ArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * An ordered queue of events and tasks for an event loop. Any thread may add items. The loop drains
 * the queue by swapping two lists, so it takes the lock only once, regardless of the number of
 * items.
 *
 * <p>{@link #offer} rejects an event when the queue is full, and is used for events from peers. The
 * other methods ignore the capacity, because their callers already limit the number of items that
 * they add.
 *
 * @param <E> the event type
 */
public final class Inbox<E> implements Executor {

  /** Receives the drained events, in order. */
  public interface Handler<E> {
    void event(E event);
  }

  private final int capacity;
  private final Object lock = new Object();
  private ArrayList<Object> incoming = new ArrayList<>();
  private @Nullable ArrayList<Object> spare;
  private volatile Loops.@Nullable Loop loop;

  public Inbox(int capacity) {
    this.capacity = capacity;
  }

  /** Sets the loop to wake for new events. */
  public void setLoop(Loops.Loop newLoop) {
    loop = newLoop;
    newLoop.wake();
  }

  /**
   * Adds an event.
   *
   * @return false when the inbox is full
   */
  public boolean offer(E event) {
    return add(event, capacity);
  }

  /** Adds an event regardless of the capacity. */
  public void add(E event) {
    add(event, Integer.MAX_VALUE);
  }

  /** Runs {@code task} on the loop. */
  @Override
  public void execute(Runnable task) {
    add(task, Integer.MAX_VALUE);
  }

  /** Wakes the loop without adding anything. */
  public void wake() {
    Loops.Loop target = loop;
    if (target != null) {
      target.wake();
    }
  }

  /** Handles all queued events and tasks, and returns their number. Called by the loop. */
  @SuppressWarnings("unchecked") // an item that is not a task is an event
  public int drain(Handler<E> handler) {
    ArrayList<Object> batch;
    synchronized (lock) {
      if (incoming.isEmpty()) {
        return 0;
      }
      batch = incoming;
      incoming = spare == null ? new ArrayList<>() : spare;
      spare = null;
    }
    int count = batch.size();
    for (int i = 0; i < count; i++) {
      Object item = batch.set(i, lock); // a handled item can be large, and must not stay reachable
      if (item instanceof Runnable task) {
        task.run();
      } else {
        handler.event((E) item);
      }
    }
    batch.clear();
    spare = batch;
    return count;
  }

  private boolean add(Object item, int limit) {
    boolean first;
    synchronized (lock) {
      if (incoming.size() >= limit) {
        return false;
      }
      first = incoming.isEmpty();
      incoming.add(item);
    }
    Loops.Loop target = loop;
    if (first && target != null) {
      target.wake();
    }
    return true;
  }
}
