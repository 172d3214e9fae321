package dev.trimaran.cli.stream;

import com.google.protobuf.ByteString;
import dev.trimaran.cli.output.Output;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.operations.connection.events.EventClient;
import dev.trimaran.operations.text.Json;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats events as structured data and as text. */
final class Events {

  private static final long TICKS_PER_MILLISECOND = 10_000;

  private Events() {}

  /**
   * Returns the event in a response. A stream can also contain links, which point to events in
   * other streams. If the response contains a link whose target no longer exists, this method
   * returns the link itself.
   */
  static ReadResp.ReadEvent.RecordedEvent recordedEvent(ReadResp response) {
    ReadResp.ReadEvent read = response.getEvent();
    return read.hasEvent() ? read.getEvent() : read.getLink();
  }

  /**
   * Returns the event's position if {@code stream} is $all, and its revision otherwise. If the
   * event was reached through a link, the link's position or revision is returned.
   */
  static long revisionOrPosition(String stream, ReadResp.ReadEvent read) {
    var event = read.hasLink() ? read.getLink() : read.getEvent();
    return stream.equals(Requests.ALL) ? event.getCommitPosition() : event.getStreamRevision();
  }

  /** Returns the first event of a read, or null if there is none. */
  static ReadResp.@Nullable ReadEvent first(Iterator<ReadResp> responses) {
    while (responses.hasNext()) {
      ReadResp response = responses.next();
      if (response.hasEvent()) {
        return response.getEvent();
      }
    }
    return null;
  }

  static TrimaranException streamNotFound(String stream) {
    return TrimaranException.wrongState("NOT_FOUND", "there is no stream " + stream, "");
  }

  static Map<String, Object> data(ReadResp.ReadEvent.RecordedEvent event) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("stream", event.getStreamIdentifier().getStreamName().toStringUtf8());
    data.put("revision", event.getStreamRevision());
    data.put("position", event.getCommitPosition());
    data.put("id", event.getId().getString());
    data.put("type", event.getMetadataOrDefault("type", ""));
    data.put("created", created(event));
    put(data, "data", event.getData());
    put(data, "metadata", event.getCustomMetadata());
    return data;
  }

  private static void put(Map<String, Object> data, String name, ByteString bytes) {
    if (!bytes.isEmpty()) {
      data.putAll(Output.field(name, bytes.toByteArray()));
    }
  }

  private static String created(ReadResp.ReadEvent.RecordedEvent event) {
    long ticks = Long.parseLong(event.getMetadataOrDefault("created", "0"));
    return Instant.ofEpochMilli(ticks / TICKS_PER_MILLISECOND).toString();
  }

  /** Prints the event in a response as one result. */
  static void print(Output output, ReadResp response) {
    var event = recordedEvent(response);
    output.result(data(event), out -> print(out, event));
  }

  /** Prints an event of the toolkit in the same form. */
  static void print(Output output, RecordedEvent stored) {
    var event =
        ReadResp.ReadEvent.RecordedEvent.newBuilder()
            .setStreamIdentifier(EventClient.identifier(stored.stream()))
            .setStreamRevision(stored.revision())
            .setCommitPosition(stored.position())
            .putMetadata("type", stored.type())
            .putMetadata(
                "created", Long.toString(stored.created().toEpochMilli() * TICKS_PER_MILLISECOND))
            .setData(ByteString.copyFrom(stored.event().data()))
            .setCustomMetadata(ByteString.copyFrom(stored.event().metadata()));
    event.getIdBuilder().setString(stored.id().toString());
    output.result(data(event.build()), out -> print(out, event.build()));
  }

  /** Prints {@code revision@stream type data}. For binary data, only the size is printed. */
  private static void print(PrintStream out, ReadResp.ReadEvent.RecordedEvent event) {
    ByteString bytes = event.getData();
    String text = bytes.isValidUtf8() ? bytes.toStringUtf8() : bytes.size() + " bytes";
    out.println(
        event.getStreamRevision()
            + "@"
            + event.getStreamIdentifier().getStreamName().toStringUtf8()
            + "  "
            + event.getMetadataOrDefault("type", "")
            + "  "
            + (text.indexOf('\n') < 0 ? text : Json.write(text)));
  }
}
