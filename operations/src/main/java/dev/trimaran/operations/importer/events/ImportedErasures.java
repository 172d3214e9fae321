package dev.trimaran.operations.importer.events;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.log.RecordedEvent;
import dev.trimaran.events.client.streams.DeleteReq;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.operations.connection.events.EventClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Repeats the source's erasures on the target. The source records each erasure as an event. The
 * import erases a subject when the target has exactly the events before that record, so a repeated
 * attempt never erases a later event.
 */
final class ImportedErasures {
  private static final String STREAM = "$erasures";

  private final StoreClient target;
  private final Duration timeout;
  private boolean hasMasterKey;

  ImportedErasures(StoreClient target, Duration timeout) {
    this.target = target;
    this.timeout = timeout;
  }

  static boolean isForget(RecordedEvent event) {
    return event.getStream().equals(STREAM)
        && event.getEvent().getType().equals("$SubjectForgotten");
  }

  static boolean isErased(RecordedEvent event) {
    return event.getEvent().getData().isEmpty()
        && metadata(event).path("$shredded").asBoolean(false);
  }

  /** Unlike the erasure of a subject, a scavenge also removes the metadata. */
  static boolean isScavenged(RecordedEvent event) {
    return isErased(event) && metadata(event).size() == 1;
  }

  private static JsonNode metadata(RecordedEvent event) {
    return StreamMetadata.parse(event.getEvent().getMetadata().toByteArray());
  }

  /**
   * Fails before the next write if the source has data subjects, and the target could not store
   * them.
   */
  void checkMasterKey(PostgresLog source) {
    if (hasMasterKey || !source.hasSubjects()) {
      return;
    }
    hasMasterKey =
        call(client -> {
          try {
            client.exportKeys().forEachRemaining(_ -> {});
            return true;
          } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION
                || !CallFailure.kind(e).isEmpty()) {
              throw e;
            }
            return false;
          }
        });
    if (!hasMasterKey) {
      throw TrimaranException.wrongState(
          "NO_MASTER_KEY",
          "the source has events with a data subject, but the target has no master key to encrypt them",
          "start the target's nodes with --events-master-key-file, and run this command again");
    }
  }

  /** Erases a subject, if the target's next event records its erasure. */
  void repeat(RecordedEvent next) {
    if (isForget(next)) {
      String subject =
          StreamMetadata.parse(next.getEvent().getData().toByteArray()).path("subject").asString();
      call(client -> client.forget(subject));
    }
  }

  /**
   * Deletes the given snapshot streams, and starts a scavenge. Both write to the target's log, so
   * this must wait until the import is complete.
   */
  void scavenge(Collection<String> snapshots) {
    for (String stream : snapshots) {
      var options =
          DeleteReq.Options.newBuilder()
              .setStreamIdentifier(EventClient.identifier(stream))
              .setAny(StoreClient.EMPTY);
      call(client -> {
        client.delete(DeleteReq.newBuilder().setOptions(options).build());
        return true;
      });
    }
    call(EventClient::startScavenge);
  }

  private <T> T call(Function<EventClient, T> request) {
    return target.call(channel -> request.apply(new EventClient(channel, timeout)));
  }
}
