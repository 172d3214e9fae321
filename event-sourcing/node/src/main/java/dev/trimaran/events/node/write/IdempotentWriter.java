package dev.trimaran.events.node.write;

import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Detects a retried append, no matter how long ago the original was written. This works only for
 * appends that expect an exact revision or a new stream.
 *
 * <p>The state machine remembers only recent event ids, so it rejects a retry of an older append as
 * a revision mismatch. After such a rejection, this writer compares the append's event ids with the
 * ids of the events stored after the expected revision, as KurrentDB does. If they match, the
 * writer returns the original result.
 */
public final class IdempotentWriter implements EventWriter {

  private static final int PAGE_BYTES = 128 << 10;
  private static final int MAX_SEARCHES = 4;
  private static final long ANY_REVISION = Long.MIN_VALUE;

  private final EventWriter writer;
  private final EventReader reader;

  /** A search waits instead of reserving memory, because a retry must get its original result. */
  private final Semaphore searches = new Semaphore(MAX_SEARCHES);

  public IdempotentWriter(EventWriter writer, EventReader reader) {
    this.writer = writer;
    this.reader = reader.withoutPayloads();
  }

  @Override
  public CompletableFuture<CommandResult> write(EventCommand command) {
    return writer
        .write(command)
        .thenCompose(result ->
            command instanceof EventCommand.Append append
                    && result instanceof CommandResult.Refused rejected
                    && mayBeRetry(append.writes(), rejected.violations())
                ? search(append.writes(), rejected)
                : CompletableFuture.completedFuture(result));
  }

  /**
   * Returns whether a rejected append could be a retry. It can be a retry only if each of its
   * streams already contains enough events after the expected revision to account for the append.
   */
  private static boolean mayBeRetry(
      List<StreamAppend> writes, List<CommandResult.Violation> violations) {
    if (violations.size() != writes.size()) {
      return false;
    }
    for (CommandResult.Violation violation : violations) {
      StreamAppend write = writes.get(violation.index());
      long precedingRevision = precedingRevision(write.expected());
      if (precedingRevision == ANY_REVISION
          || write.events().isEmpty()
          || violation.actual().revision() < precedingRevision + write.events().size()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the revision after which a write expects its events to be stored. Returns -1 for the
   * start of the stream, or {@link #ANY_REVISION} if the write expects no particular revision.
   */
  private static long precedingRevision(ExpectedRevision expected) {
    return switch (expected) {
      case ExpectedRevision.Exactly(long revision) -> revision;
      case ExpectedRevision.NoStream _ -> -1;
      default -> ANY_REVISION;
    };
  }

  /** Looks for the original append on a separate thread, because reading may block on the disk. */
  private CompletableFuture<CommandResult> search(
      List<StreamAppend> writes, CommandResult.Refused rejected) {
    var found = new CompletableFuture<CommandResult>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            found.complete(searchInTurn(writes, rejected));
          } catch (IOException e) {
            found.completeExceptionally(new UncheckedIOException(e));
          } catch (RuntimeException e) {
            found.completeExceptionally(e);
          }
        });
    return found;
  }

  private CommandResult searchInTurn(List<StreamAppend> writes, CommandResult.Refused rejected)
      throws IOException {
    searches.acquireUninterruptibly();
    try {
      return originalResult(writes, rejected);
    } finally {
      searches.release();
    }
  }

  /**
   * Returns the original result if all events were already written, and otherwise the rejection.
   */
  private CommandResult originalResult(List<StreamAppend> writes, CommandResult.Refused rejected)
      throws IOException {
    List<StreamRevisions> written = new ArrayList<>();
    long position = -1;
    for (StreamAppend write : writes) {
      long first = precedingRevision(write.expected()) + 1;
      long last = first + write.events().size() - 1;
      for (long next = first; next <= last; ) {
        List<RecordedEvent> events = read(write.stream(), next, (int) (last - next + 1));
        if (events.isEmpty()) {
          return rejected; // The events have since been truncated or deleted.
        }
        for (RecordedEvent event : events) {
          ProposedEvent proposed = write.events().get((int) (next - first));
          if (event.revision() != next || !event.event().id().equals(proposed.id())) {
            return rejected;
          }
          position = Math.max(position, event.position());
          next++;
        }
      }
      written.add(new StreamRevisions(write.stream(), first, last));
    }
    return new CommandResult.Written(written, position, true);
  }

  private List<RecordedEvent> read(String stream, long from, int max) throws IOException {
    return reader.readStream(stream, from, Direction.FORWARDS, max, PAGE_BYTES).events();
  }
}
