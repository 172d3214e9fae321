package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The events written by the test, as read from one node in the order of {@code $all}.
 *
 * @param places the location of each event, keyed by event ID
 * @param violations the inconsistencies within this node's events, such as gaps and duplicates
 */
record ReplicaEvents(
    String node, Map<String, Ledger.EventLocation> places, List<String> violations) {

  static ReplicaEvents read(Node node) {
    ManagedChannel channel = node.connector().grpc(node.member().events()).build();
    Scan scan = new Scan(node.name());
    try {
      Iterator<ReadResp> messages =
          StreamsGrpc.newBlockingStub(channel)
              .read(new ReadScope("$all", ReadScope.Kind.ALL, "").readAllRequest());
      while (messages.hasNext()) {
        ReadResp message = messages.next();
        if (message.hasEvent()) {
          scan.checkEvent(message.getEvent());
        }
      }
    } catch (StatusRuntimeException e) {
      // The events that were not read must not be reported as lost.
      throw new UnavailableException(node + " could not be read at the end: " + e.getMessage());
    } finally {
      channel.shutdownNow();
    }
    return new ReplicaEvents(node.name(), scan.places, scan.violations);
  }

  /** Checks that log positions and stream revisions have no gaps. */
  private static final class Scan {

    private static final int MAX_REPORTED = 5;

    private final String node;
    private final Map<String, Ledger.EventLocation> places = new LinkedHashMap<>();
    private final Map<String, Long> revisions = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long next = -1;

    private Scan(String node) {
      this.node = node;
    }

    private void checkEvent(ReadResp.ReadEvent read) {
      ReadResp.ReadEvent.RecordedEvent event = read.getEvent();
      long position = read.getCommitPosition();
      if (next >= 0 && position != next) {
        addViolation(String.format(Locale.ROOT, "has position %d after %d", position, next - 1));
      }
      next = position + 1;
      String stream = event.getStreamIdentifier().getStreamName().toStringUtf8();
      long revision = revisions.merge(stream, 1L, Long::sum) - 1;
      if (event.getStreamRevision() != revision) {
        addViolation(
            String.format(
                Locale.ROOT,
                "has revision %d of %s where %d was expected",
                event.getStreamRevision(),
                stream,
                revision));
      }
      if (EventLoad.isWorkloadStream(stream)) {
        String id = event.getData().toStringUtf8();
        if (places.put(id, new Ledger.EventLocation(stream, revision, position)) != null) {
          addViolation("has the event " + id + " twice");
        }
      }
    }

    private void addViolation(String description) {
      if (violations.size() < MAX_REPORTED) {
        violations.add(node + " " + description);
      }
    }
  }
}
