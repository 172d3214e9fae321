package dev.trimaran.events.node.log;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import java.io.IOException;
import java.util.List;

/**
 * Deletes and truncates streams. A truncation never makes previously truncated events visible
 * again. The methods of this class block until the change is written.
 */
final class Truncations {

  private final EventLogContext context;

  Truncations(EventLogContext context) {
    this.context = context;
  }

  /**
   * Soft-deletes a stream. If the stream does not exist and the request does not require it to
   * exist, this method succeeds without writing anything.
   */
  CommandResult delete(StreamAppend guard) throws IOException {
    check(guard.stream());
    StreamState state = context.reader().state(guard.stream());
    boolean absent =
        state.kind() == StreamState.Kind.ABSENT || state.kind() == StreamState.Kind.SOFT_DELETED;
    boolean allowsAbsent =
        guard.expected().equals(ExpectedRevision.NO_STREAM)
            || guard.expected().equals(ExpectedRevision.ANY);
    if (absent && allowsAbsent) {
      var last = new CommandResult.StreamRevisions(guard.stream(), -1, state.revision());
      return new CommandResult.Written(List.of(last), context.reader().nextPosition() - 1, false);
    }
    CommandResult result =
        context.truncation().write(context.writer(), guard, StreamMetadata.DELETED, now());
    return result instanceof CommandResult.Written written
        ? new CommandResult.Written(
            written.written().subList(0, 1), written.position(), written.repeated())
        : result;
  }

  /** Truncates the events before a revision. Events that are written later are not affected. */
  void truncate(String stream, long before) throws IOException {
    check(stream);
    context.truncation().truncateForward(context.writer(), stream, before, now());
  }

  private static void check(String stream) {
    String rejection = StreamNames.rejectionReason(stream);
    Checks.argument(rejection.isEmpty(), rejection);
  }

  private long now() {
    return context.clock().currentTimeMillis();
  }
}
