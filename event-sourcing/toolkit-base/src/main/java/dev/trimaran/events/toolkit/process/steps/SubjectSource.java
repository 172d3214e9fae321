package dev.trimaran.events.toolkit.process.steps;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.Subject;
import org.jspecify.annotations.Nullable;

/**
 * The origin of the personal data in a step. The log rejects the step if that origin has been
 * erased, so a step that is written during an erasure does not survive it.
 *
 * @param position the position of an event or an earlier step of the subject, or -1 if none is
 *     known
 */
public record SubjectSource(String subject, long position) {

  public static @Nullable SubjectSource of(RecordedEvent event) {
    String subject = Subject.of(event);
    return subject == null ? null : new SubjectSource(subject, event.position());
  }

  /** Returns whether the origin has been erased or scavenged. */
  public boolean isGone(EventLog log) {
    return position >= 0
        && log
            .read(Read.matching(EventQuery.ALL).upToDate().from(position).atMost(1))
            .events()
            .stream()
            .noneMatch(event -> equals(of(event)));
  }
}
