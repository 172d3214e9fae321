package dev.trimaran.events.node.access;

import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.client.log.StreamAppend;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The permissions required by requests to Trimaran's own event log service. */
final class LogPermissions {

  private LogPermissions() {}

  /**
   * Returns the permissions that an append requires. An append can check a stream's revision
   * without adding events to that stream. Such a check reveals the stream's state, so it requires
   * read permission.
   */
  static List<RequiredPermission> of(AppendEventsRequest append) {
    Set<RequiredPermission> permissions =
        new LinkedHashSet<>(List.of(new RequiredPermission.Login()));
    for (StreamAppend write : append.getWritesList()) {
      permissions.add(
          write.getEventsCount() == 0
              ? new RequiredPermission.Read(write.getStream())
              : new RequiredPermission.Write(write.getStream()));
    }
    return List.copyOf(permissions);
  }

  /**
   * Returns the permission required to report a projection's progress: write permission on the
   * stream {@code projection-<name>}. The report is not written to that stream. The stream name
   * only lets administrators grant the permission with an ordinary ACL.
   */
  static RequiredPermission of(ReportProjectionRequest report) {
    return new RequiredPermission.Write("projection-" + report.getName());
  }

  /**
   * Returns the permission that a read requires. A read by query requires only authentication,
   * because the result omits events that the caller may not read.
   */
  static RequiredPermission of(ReadEventsRequest read) {
    return read.hasStream()
        ? new RequiredPermission.Read(read.getStream())
        : new RequiredPermission.Login();
  }
}
