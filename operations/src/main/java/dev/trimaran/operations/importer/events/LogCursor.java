package dev.trimaran.operations.importer.events;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads {@code $all} one event at a time, and fetches the next page in the background. */
final class LogCursor {

  private final StoreClient store;
  private final Consumer<List<LogEvent>> onPage;
  private LogPosition position;
  private List<LogEvent> page = List.of();
  private int index;
  private @Nullable CompletableFuture<List<LogEvent>> nextPage;

  /** Creates a cursor whose first event is the first one after {@code position}. */
  LogCursor(StoreClient store, LogPosition position) {
    this(store, position, _ -> {});
  }

  /**
   * Creates a cursor that passes each page, even an empty one, to a check before it uses the page.
   */
  LogCursor(StoreClient store, LogPosition position, Consumer<List<LogEvent>> onPage) {
    this.onPage = onPage;
    this.store = store;
    this.position = position;
  }

  /** Returns the current event, or null at the end of the log. A later call may find new events. */
  @Nullable LogEvent peek() {
    if (index == page.size()) {
      page = prefetched();
      index = 0;
      if (page.isEmpty()) {
        // The background read may have reached the end before the latest events were written.
        page = store.readAllAfter(position);
      }
      onPage.accept(page);
      if (page.isEmpty()) {
        return null;
      }
      LogPosition end = page.getLast().position();
      nextPage =
          CompletableFuture.supplyAsync(() -> store.readAllAfter(end), Thread::startVirtualThread);
    }
    return page.get(index);
  }

  /** Returns the position of the last event that the cursor has moved past. */
  LogPosition position() {
    return position;
  }

  /** Moves past the event that {@link #peek} returned. */
  void advance() {
    position = page.get(index++).position();
  }

  private List<LogEvent> prefetched() {
    CompletableFuture<List<LogEvent>> pending = nextPage;
    nextPage = null;
    try {
      return pending == null ? List.of() : pending.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
