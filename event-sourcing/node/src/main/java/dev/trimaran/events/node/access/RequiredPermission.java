package dev.trimaran.events.node.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.DeleteStreamRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.ReportProjectionRequest;
import dev.trimaran.events.client.log.TruncateStreamRequest;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.records.AppendRecordsRequest;
import dev.trimaran.events.client.records.AppendRequest;
import dev.trimaran.events.client.records.ConsistencyCheck;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.TombstoneReq;
import dev.trimaran.events.core.model.StreamNames;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A permission that a request message requires. The permission is checked before the service
 * receives the message.
 */
sealed interface RequiredPermission {

  /** Requires any authenticated user. */
  record Login() implements RequiredPermission {}

  /** Requires permission to manage nodes and consumer groups. */
  record Operate() implements RequiredPermission {}

  /** Requires an administrator. This is the default for methods that have no rule. */
  record Administer() implements RequiredPermission {}

  record Read(String stream) implements RequiredPermission {}

  record Write(String stream) implements RequiredPermission {}

  record Delete(String stream) implements RequiredPermission {}

  /**
   * Returns the permissions that a message requires. In a streaming call, only the message that
   * names the stream may need a check; the list is empty for the messages that follow it.
   */
  static List<RequiredPermission> of(String service, MessageLite message) {
    return switch (message) {
      case ReadReq read -> List.of(new Read(stream(read)));
      case AppendReq append ->
          append.hasOptions() ? write(append.getOptions().getStreamIdentifier()) : List.of();
      // Each append in a BatchAppend call has its own response, so the service itself checks
      // WritePermission for each append.
      case BatchAppendReq _ -> List.of();
      case DeleteReq delete -> List.of(new Delete(name(delete.getOptions().getStreamIdentifier())));
      case TombstoneReq tombstone ->
          List.of(new Delete(name(tombstone.getOptions().getStreamIdentifier())));
      case AppendRequest append -> List.of(new Write(append.getStream()));
      case AppendRecordsRequest records -> records(records);
      case AppendEventsRequest append -> LogPermissions.of(append);
      case ImportEventsRequest _ -> List.of(new Administer());
      case ReadEventsRequest read -> List.of(LogPermissions.of(read));
      case ReportProjectionRequest report -> List.of(LogPermissions.of(report));
      case DeleteStreamRequest delete -> List.of(new Delete(delete.getGuard().getStream()));
      case TruncateStreamRequest truncate ->
          List.of(new Write(StreamNames.metadataOf(truncate.getStream())));
      default ->
          service.equals(PersistentSubscriptionsGrpc.SERVICE_NAME)
              ? GroupPermissions.of(message)
              : List.of(ofService(service));
    };
  }

  private static String stream(ReadReq read) {
    return read.getOptions().hasStream()
        ? name(read.getOptions().getStream().getStreamIdentifier())
        : StreamNames.ALL;
  }

  private static List<RequiredPermission> write(StreamIdentifier identifier) {
    return List.of(new Write(name(identifier)));
  }

  /** Decodes a stream name leniently. The service itself rejects invalid UTF-8. */
  static String name(StreamIdentifier identifier) {
    ByteString name = identifier.getStreamName();
    return name.toStringUtf8();
  }

  private static List<RequiredPermission> records(AppendRecordsRequest request) {
    // Use a set to keep this loop fast. It runs before the sender is authorized, and one message
    // can name a million streams.
    Set<RequiredPermission> permissions = new LinkedHashSet<>();
    request.getRecordsList().forEach(appended -> permissions.add(new Write(appended.getStream())));
    for (ConsistencyCheck check : request.getChecksList()) {
      String stream = check.getStreamState().getStream();
      if (!permissions.contains(new Write(stream))) {
        permissions.add(new Read(stream));
      }
    }
    return List.copyOf(permissions);
  }

  private static RequiredPermission ofService(String service) {
    return switch (service) {
      case "event_store.client.users.Users",
          "event_store.client.monitoring.Monitoring",
          "event_store.client.projections.Projections",
          EventLogGrpc.SERVICE_NAME ->
          new Login();
      case "event_store.client.operations.Operations" -> new Operate();
      default -> new Administer();
    };
  }
}
