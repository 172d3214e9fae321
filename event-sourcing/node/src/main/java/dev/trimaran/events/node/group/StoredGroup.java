package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupCheckpoint;
import dev.trimaran.events.core.group.GroupStart;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.model.EventReader;
import java.io.IOException;
import java.util.Optional;

/** Reads the durable state of a consumer group from the log. */
final class StoredGroup {

  private static final int PAGE_BYTES = 1 << 20;

  private StoredGroup() {}

  static GroupStart start(GroupDefinition definition, EventReader reader) throws IOException {
    GroupCheckpoint checkpoint =
        last(definition.key().checkpointStream(), reader)
            .flatMap(GroupDocuments::checkpoint)
            .orElse(GroupCheckpoint.before(definition.settings().start()));
    String parked = definition.key().parkedStream();
    StreamState state = reader.state(parked);
    long end = state.revision() == Long.MAX_VALUE ? 0 : state.revision() + 1;
    long first = end;
    if (state.kind() == StreamState.Kind.LIVE) {
      EventReader.StreamPage page = reader.readStream(parked, 0, Direction.FORWARDS, 1, PAGE_BYTES);
      first = page.events().isEmpty() ? end : page.events().getFirst().revision();
    }
    return new GroupStart(checkpoint, first, end);
  }

  /**
   * Returns whether a group has a checkpoint, ignoring checkpoints of a deleted group with the same
   * name.
   */
  static boolean hasCheckpoint(GroupKey key, EventReader reader) throws IOException {
    return reader.state(key.checkpointStream()).revision()
        >= reader.metadata(key.checkpointStream()).truncateBefore();
  }

  static Optional<RecordedEvent> last(String stream, EventReader reader) throws IOException {
    return reader
        .readStream(stream, Long.MAX_VALUE, Direction.BACKWARDS, 1, PAGE_BYTES)
        .events()
        .stream()
        .findFirst();
  }
}
