package dev.trimaran.events.node.write;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import java.util.List;

/**
 * Rejects metadata and default ACLs that would not have the effect that their author intended.
 * KurrentDB stores malformed metadata and then ignores all of it. The state machine applies the
 * well-formed fields, and its rules for logged commands cannot change, so such metadata must not
 * reach the log.
 */
final class MetadataRules {
  private static final String SETTINGS_ARE_PERMANENT =
      "$settings cannot be deleted or have a $maxAge, because it contains the default ACLs;"
          + " to restore the built-in defaults, append an event with the data {}";

  private MetadataRules() {}

  /**
   * Checks a new command.
   *
   * @throws IllegalArgumentException if the command must not be written
   */
  static void check(EventCommand command) {
    switch (command) {
      case EventCommand.Append append -> append.writes().forEach(MetadataRules::check);
      case EventCommand.Tombstone tombstone ->
          Checks.argument(!tombstone.stream().equals(StreamNames.SETTINGS), SETTINGS_ARE_PERMANENT);
      case EventCommand.Import _ -> {
        // An import copies history, including documents that were replaced long ago.
      }
    }
  }

  private static void check(StreamAppend write) {
    String stream = write.stream();
    if (!StreamNames.isSystem(stream) || write.events().isEmpty()) {
      return;
    }
    ProposedEvent last = write.events().getLast();
    if (stream.equals(StreamNames.SETTINGS)) {
      requireNone(stream, MetadataDocument.ofSettings(last.data()).problems());
    } else if (StreamNames.isMetadata(stream)) {
      MetadataDocument document = MetadataDocument.ofStream(last.data());
      boolean isBinary = last.contentType() != ContentType.JSON && last.data().length > 0;
      requireNone(
          stream,
          isBinary ? List.of("the content type must be application/json") : document.problems());
      if (StreamNames.describedStream(stream).equals(StreamNames.SETTINGS)) {
        StreamMetadata limits = document.limits();
        Checks.argument(
            limits.maxAgeSeconds() == 0 && limits.truncateBefore() != StreamMetadata.DELETED,
            SETTINGS_ARE_PERMANENT);
      }
    }
  }

  private static void requireNone(String stream, List<String> problems) {
    Checks.argument(
        problems.isEmpty(), "cannot append to " + stream + ": " + String.join("; ", problems));
  }
}
