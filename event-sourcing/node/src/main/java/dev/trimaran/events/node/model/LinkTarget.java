package dev.trimaran.events.node.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The event that a link event points to. The target is stored in the link's data as {@code
 * revision@stream}.
 */
public record LinkTarget(String stream, long revision) {

  /** Longer data cannot name a stream, and is not worth copying. */
  private static final int MAX_BYTES = 2 * EventLimits.DEFAULTS.streamNameBytes();

  /** Parses a link's data, or returns null if it is malformed. */
  public static @Nullable LinkTarget parse(byte[] data) {
    if (data.length > MAX_BYTES) {
      return null;
    }
    String text = new String(data, UTF_8);
    int at = text.indexOf('@');
    if (at <= 0) {
      return null;
    }
    try {
      return new LinkTarget(text.substring(at + 1), Long.parseLong(text.substring(0, at)));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /**
   * Reads the target event from an ordinary stream or a link stream. Returns null if the event does
   * not exist or is no longer visible.
   */
  public @Nullable RecordedEvent read(EventReader reader, LinkReader links) throws IOException {
    return links.isLinkStream(stream)
        ? links.link(stream, revision)
        : reader.event(stream, revision);
  }

  /** Returns the data for a link to this target. */
  public byte[] encode() {
    return (revision + "@" + stream).getBytes(UTF_8);
  }
}
