package dev.trimaran.operations.importer.events;

import com.google.protobuf.ByteString;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.RecordedEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * The last event of an imported batch. The batch's other events directly precede it in the target.
 * The format is described in the module's FORMATS.md.
 *
 * @param source the addresses of the source
 * @param end the position of the last source event that was read, whether or not it was imported
 * @param endId the id of the event at {@code end}
 * @param total the number of events in this batch and all earlier batches
 * @param skipped the number of events that the target rejected and the user chose to skip
 * @param positions the source position of each event in the batch
 */
record ProgressMarker(
    String source,
    LogPosition end,
    ByteString endId,
    long total,
    int skipped,
    List<LogPosition> positions) {

  static final String STREAM = "$import-progress";

  private static final int VERSION = 1;

  RecordedEvent toEvent(long revision, long nowMillis) {
    var out = new Encoder(128 + 4 * positions.size()).u8(VERSION).string(source);
    out.varint(end.commit()).varint(end.prepare()).bytes(endId.asReadOnlyByteBuffer());
    out.varint(total).varint(skipped).varint(positions.size());
    long commit = 0;
    for (LogPosition position : positions) {
      out.varint(position.commit() - commit).varint(position.commit() - position.prepare());
      commit = position.commit();
    }
    var event =
        ProposedEvent.newBuilder()
            .setId(LogEvent.randomId())
            .setType("$importProgress")
            .setContentType(ContentType.BINARY)
            .setData(ByteString.copyFrom(out.toBuffer()));
    return RecordedEvent.newBuilder()
        .setStream(STREAM)
        .setRevision(revision)
        .setCreated(nowMillis)
        .setEvent(event)
        .build();
  }

  static ProgressMarker of(LogEvent event) {
    try {
      var in = new Decoder(event.content().getEvent().getData().asReadOnlyByteBuffer());
      int version = in.u8();
      if (version != VERSION) {
        throw new DecodeException("unknown version " + version, 0);
      }
      String source = in.string();
      var end = new LogPosition(in.varint(), in.varint());
      ByteString endId = ByteString.copyFrom(in.bytes());
      long total = in.varint();
      int skipped = (int) in.varint();
      List<LogPosition> positions = new ArrayList<>();
      long commit = 0;
      for (int remaining = in.count(2); remaining > 0; remaining--) {
        commit += in.varint();
        positions.add(new LogPosition(commit, commit - in.varint()));
      }
      in.end();
      return new ProgressMarker(source, end, endId, total, skipped, positions);
    } catch (DecodeException e) {
      throw TrimaranException.failed(
          "BAD_IMPORT_STATE",
          "the event "
              + event.name()
              + " in the target is not a progress marker: "
              + e.getMessage(),
          "use the release that started the import, or import into an empty event store");
    }
  }

  /**
   * Returns the target position of an event of this batch.
   *
   * @param index the index in {@link #positions}, or -1 for the position before the batch
   * @param stored the marker as it was read from the target
   */
  long targetPosition(int index, LogEvent stored) {
    return stored.position().commit() - positions.size() + index;
  }
}
