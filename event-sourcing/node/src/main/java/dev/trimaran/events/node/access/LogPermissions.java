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
   * Returns the permissions for an append. A guard reveals a stream's state, so it requires read
   * permission.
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
   * Returns the permission for a projection report. Reports are not written to a stream, but using
   * a stream name lets administrators grant the permission with an ordinary ACL.
   */
  static RequiredPermission of(ReportProjectionRequest report) {
    return new RequiredPermission.Write("projection-" + report.getName());
  }

  /**
   * Returns the permission for a read. A query requires only authentication, because its result
   * omits events that the caller may not read.
   */
  static RequiredPermission of(ReadEventsRequest read) {
    return read.hasStream()
        ? new RequiredPermission.Read(read.getStream())
        : new RequiredPermission.Login();
  }
}
