package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Selection;

/** A log with injectable append and query failures. */
final class FailingLog extends ForwardingEventLog {

  /** Appends fail if the name of their first stream has this prefix. */
  String failing = "none";

  /** The kind of error that a failed append throws. */
  EventLogException.Kind kind = EventLogException.Kind.UNAVAILABLE;

  /** Whether queries fail. Reads of a single stream still succeed. */
  boolean answersNoQuery;

  /** The number of process steps that single-stream reads have returned. */
  int stepsRead;

  FailingLog(EventLog log) {
    super(log);
  }

  @Override
  public AppendResult append(Append append) {
    if (append.writes().getFirst().stream().startsWith(failing)) {
      throw new EventLogException(kind, "no leader");
    }
    return super.append(append);
  }

  @Override
  public Page read(Read read) {
    if (answersNoQuery && read.selection() instanceof Selection.Matching) {
      throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "no leader");
    }
    Page page = super.read(read);
    if (read.selection() instanceof Selection.Stream) {
      stepsRead +=
          (int) page.events().stream().filter(event -> event.type().equals("ProcessStep")).count();
    }
    return page;
  }
}
