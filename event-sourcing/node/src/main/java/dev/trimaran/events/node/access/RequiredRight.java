package dev.trimaran.events.node.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.DeleteStreamRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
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

/** A permission that a message requires. It is checked before the service receives the message. */
sealed interface RequiredRight {

  /** Requires any authenticated user. */
  record Login() implements RequiredRight {}

  /** Requires permission to manage nodes and consumer groups. */
  record Operate() implements RequiredRight {}

  /** Requires an administrator. This is the default for methods that have no rule. */
  record Administer() implements RequiredRight {}

  record Read(String stream) implements RequiredRight {}

  record Write(String stream) implements RequiredRight {}

  record Delete(String stream) implements RequiredRight {}

  /**
   * Returns the permissions that a message requires. The list is empty for a message that continues
   * an earlier message of the same call.
   */
  static List<RequiredRight> of(String service, MessageLite message) {
    return switch (message) {
      case ReadReq read -> List.of(new Read(stream(read)));
      case AppendReq append ->
          append.hasOptions() ? write(append.getOptions().getStreamIdentifier()) : List.of();
      // Each append in this call has its own response, so the service checks WriteRight per append.
      case BatchAppendReq _ -> List.of();
      case DeleteReq delete -> List.of(new Delete(name(delete.getOptions().getStreamIdentifier())));
      case TombstoneReq tombstone ->
          List.of(new Delete(name(tombstone.getOptions().getStreamIdentifier())));
      case AppendRequest append -> List.of(new Write(append.getStream()));
      case AppendRecordsRequest records -> records(records);
      case AppendEventsRequest append -> LogRights.of(append);
      case ReadEventsRequest read -> List.of(LogRights.of(read));
      case ReportProjectionRequest report -> List.of(LogRights.of(report));
      case DeleteStreamRequest delete -> List.of(new Delete(delete.getGuard().getStream()));
      case TruncateStreamRequest truncate ->
          List.of(new Write(StreamNames.metadataOf(truncate.getStream())));
      default ->
          service.equals(PersistentSubscriptionsGrpc.SERVICE_NAME)
              ? GroupRights.of(message)
              : List.of(ofService(service));
    };
  }

  private static String stream(ReadReq read) {
    return read.getOptions().hasStream()
        ? name(read.getOptions().getStream().getStreamIdentifier())
        : StreamNames.ALL;
  }

  private static List<RequiredRight> write(StreamIdentifier identifier) {
    return List.of(new Write(name(identifier)));
  }

  /** Decodes a stream name leniently. The service itself rejects invalid UTF-8. */
  static String name(StreamIdentifier identifier) {
    ByteString name = identifier.getStreamName();
    return name.toStringUtf8();
  }

  private static List<RequiredRight> records(AppendRecordsRequest request) {
    // Use a set: a message from an unauthorized sender may name a million streams.
    Set<RequiredRight> rights = new LinkedHashSet<>();
    request.getRecordsList().forEach(appended -> rights.add(new Write(appended.getStream())));
    for (ConsistencyCheck check : request.getChecksList()) {
      String stream = check.getStreamState().getStream();
      if (!rights.contains(new Write(stream))) {
        rights.add(new Read(stream));
      }
    }
    return List.copyOf(rights);
  }

  private static RequiredRight ofService(String service) {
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
