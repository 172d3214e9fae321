package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.limits.RequestLimits;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.List;

/**
 * Deletes and truncates a stream by appending to its metadata stream, as a cluster does. The
 * event's ID makes a retry safe, and an import copies the change like any other event.
 */
final class Truncations {

  private static final int MAX_ATTEMPTS = 100;

  private Truncations() {}

  static AppendResult delete(EventLog log, String stream, ExpectedRevision expected) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Page metadata = metadata(log, stream);
      boolean absent = log.read(Read.stream(stream).from(Long.MAX_VALUE)).last() == Page.NONE;
      var guard = new StreamAppend(stream, expected, List.of());
      var change =
          absent
              ? new StreamAppend(stream, ExpectedRevision.NO_STREAM, List.of())
              : truncation(stream, metadata, StreamMetadata.DELETED);
      AppendResult result = log.append(new Append(List.of(guard, change), null));
      if (result instanceof AppendResult.Written written) {
        return new AppendResult.Written(
            written.revisions().subList(0, 1), written.position(), written.repeated());
      }
      if (result instanceof AppendResult.Refused(var violations)
          && violations.getFirst().write() == 0) {
        return new AppendResult.Refused(violations.subList(0, 1));
      }
    }
    throw contended(stream);
  }

  static void truncate(EventLog log, String stream, long before) {
    Checks.argument(before >= 0, "the revision to truncate before must not be negative");
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      // If the metadata changes after this read, the append is rejected.
      Page metadata = metadata(log, stream);
      Page first = log.read(Read.stream(stream).atMost(1));
      if (first.events().isEmpty() || first.events().getFirst().revision() >= before) {
        return;
      }
      StreamAppend change = truncation(stream, metadata, Math.min(before, first.last() + 1));
      if (log.append(new Append(List.of(change), null)) instanceof AppendResult.Written) {
        return;
      }
    }
    throw contended(stream);
  }

  private static Page metadata(EventLog log, String stream) {
    RequestLimits.checkStreamName(stream);
    return log.read(Read.stream(StreamMetadata.PREFIX + stream));
  }

  private static StreamAppend truncation(String stream, Page metadata, long before) {
    boolean first = metadata.events().isEmpty();
    ProposedEvent previous = first ? null : metadata.events().getLast().event();
    ProposedEvent event =
        previous == null
            ? StreamMetadata.truncation(new byte[0], before, 0)
            : StreamMetadata.truncation(
                previous.data(), before, StreamMetadata.truncatedFrom(previous));
    return new StreamAppend(
        StreamMetadata.PREFIX + stream,
        first ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(metadata.last()),
        List.of(event));
  }

  private static EventLogException contended(String stream) {
    return new EventLogException(
        Kind.UNAVAILABLE, "the metadata of " + stream + " keeps changing concurrently; try again");
  }
}
