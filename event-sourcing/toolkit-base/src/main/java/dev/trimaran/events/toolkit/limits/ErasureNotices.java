package dev.trimaran.events.toolkit.limits;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/**
 * The events that announce erasures to projections; see the module's {@code FORMATS.md}.
 *
 * <p>A notice follows its erasure, so that it also follows every event that was erased. A crash can
 * separate the two, and the repeated erasure then finds no data. Each call is therefore announced,
 * even if it has erased nothing.
 */
public final class ErasureNotices {

  public static final String TYPE = "TrimaranSubjectForgotten";

  /** Readers of all releases skip the records in the streams of handlers. */
  public static final String STREAM = "handler::erasures";

  /** The subject is not in the metadata, where its next erasure would empty the notice. */
  private static final String FIELD = "subject";

  private ErasureNotices() {}

  /** Announces an erasure that has just succeeded. */
  public static void append(EventLog log, String subject) {
    byte[] data = JsonMapper.shared().writeValueAsBytes(Map.of(FIELD, subject));
    var notice =
        new ProposedEvent(UUID.randomUUID(), TYPE, ContentType.JSON, data, new byte[0], List.of());
    String problem = "the subject's events are erased, but read models were not notified";
    try {
      if (!(log.append(Append.to(STREAM, ExpectedRevision.ANY, List.of(notice)))
          instanceof AppendResult.Written)) {
        throw new EventLogException(
            EventLogException.Kind.INVALID, "the stream " + STREAM + " was permanently deleted");
      }
    } catch (EventLogException e) {
      throw new EventLogException(
          EventLogException.Kind.INDEFINITE,
          problem + "; repeat the erasure: " + e.getMessage(),
          e);
    }
  }

  public static String subjectOf(RecordedEvent notice) {
    return StreamMetadata.parse(notice.event().data()).path(FIELD).asString();
  }
}
