package dev.trimaran.events.node.access;

import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.client.log.StreamAppend;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The permissions required by requests to Trimaran's own event log service. */
final class LogRights {

  private LogRights() {}

  /**
   * Returns the permissions for an append. A guard reveals a stream's state, so it requires read
   * permission.
   */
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

  /**
   * Returns the permission for a projection report. Reports are not written to a stream, but using
   * a stream name lets administrators grant the permission with an ordinary ACL.
   */
  static RequiredRight of(ReportProjectionRequest report) {
    return new RequiredRight.Write("projection-" + report.getName());
  }

  /**
   * Returns the permission for a read. A query requires only authentication, because its result
   * omits events that the caller may not read.
   */
  static RequiredRight of(ReadEventsRequest read) {
    return read.hasStream() ? new RequiredRight.Read(read.getStream()) : new RequiredRight.Login();
  }
}
