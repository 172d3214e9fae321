package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ImportedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The encoding of the body of an import command, which is a list of the following entries.
 *
 * <pre>
 * stream name | revision | creation time (8 bytes) | event
 * </pre>
 */
final class ImportBytes {
  private static final int MIN_BYTES = 10 + EventBytes.MIN_BYTES;

  private ImportBytes() {}

  static void encode(Encoder out, List<ImportedEvent> events, Predicate<Integer> scavenged) {
    out.varint(events.size());
    int number = 0;
    for (ImportedEvent imported : events) {
      out.string(imported.stream()).varint(imported.revision()).i64(imported.created());
      CommandCodec.event(out, imported.stream(), imported.event(), scavenged.test(number++));
    }
  }

  /**
   * Decodes all events.
   *
   * @param payload tests whether to read the data and metadata of a stream's events
   */
  static EventCommand decode(Decoder in, long created, Predicate<String> payload)
      throws DecodeException {
    int count = in.count(MIN_BYTES);
    List<ImportedEvent> events = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      String stream = in.string();
      long revision = in.varint();
      events.add(
          new ImportedEvent(
              stream, revision, in.i64(), EventBytes.decode(in, "", payload.test(stream))));
    }
    return new EventCommand.Import(created, events);
  }
}
