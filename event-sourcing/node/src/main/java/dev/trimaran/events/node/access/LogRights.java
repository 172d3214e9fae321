package dev.trimaran.events.node.access;

import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.client.log.StreamAppend;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The rights that messages of Trimaran's own service need. */
final class LogRights {

  private LogRights() {}

  /** A guard reveals the state of a stream, so it needs the right to read it. */
  static List<RequiredRight> of(AppendEventsRequest append) {
    Set<RequiredRight> rights = new LinkedHashSet<>(List.of(new RequiredRight.Login()));
    for (StreamAppend write : append.getWritesList()) {
      rights.add(
          write.getEventsCount() == 0
              ? new RequiredRight.Read(write.getStream())
              : new RequiredRight.Write(write.getStream()));
    }
    return List.copyOf(rights);
  }

  /** A report is written to no stream, but the name of one lets rights be given as for writes. */
  static RequiredRight of(ReportProjectionRequest report) {
    return new RequiredRight.Write("projection-" + report.getName());
  }

  /** A query needs no right, because its result leaves out events that the caller may not read. */
  static RequiredRight of(ReadEventsRequest read) {
    return read.hasStream() ? new RequiredRight.Read(read.getStream()) : new RequiredRight.Login();
  }
}
