package dev.trimaran.operations.importer.events;

import com.google.protobuf.ByteString;
import dev.trimaran.operations.importer.job.SourceHistory;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes an event store by the last event that was read. If that event has been scavenged, the
 * addresses must be unchanged.
 *
 * @param addresses the current addresses of the source
 * @param lastRead the event for the next mark, or null to keep the mark
 */
record EventHistory(StoreClient source, String addresses, @Nullable LogEvent lastRead)
    implements SourceHistory {

  static String mark(LogPosition position, ByteString id, String addresses) {
    return position + " " + HexFormat.of().formatHex(id.toByteArray()) + " " + addresses;
  }

  @Override
  public Observation observe(String mark) {
    if (!mark.isEmpty()) {
      String[] fields = mark.split(" ", 3);
      LogPosition position = LogPosition.parse(fields[0]).orElseThrow();
      boolean isSame =
          source.newest(1).stream().anyMatch(end -> !position.isAfter(end.position()))
              && source
                  .eventAt(position)
                  .filter(event -> event.position().equals(position))
                  .map(event -> event.id().equals(ByteString.fromHex(fields[1])))
                  .orElse(fields[2].equals(addresses));
      if (!isSame) {
        return new Changed(
            "the target holds an import from %s, whose event at %s is not in the source at %s"
                .formatted(fields[2], position, addresses));
      }
    }
    return new Continued(
        lastRead == null ? mark : mark(lastRead.position(), lastRead.id(), addresses));
  }
}
