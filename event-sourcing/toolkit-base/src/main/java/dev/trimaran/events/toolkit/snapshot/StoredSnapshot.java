package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.PlainJson;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A snapshot as the log has it, which may be erased, damaged or of any schema.
 *
 * @param saved the data, or null if it is erased, damaged or has a newer format
 * @param splitKey the key of a snapshot with several data subjects
 */
record StoredSnapshot(
    RecordedEvent event,
    @Nullable Saved saved,
    @Nullable Provenance provenance,
    @Nullable SplitKey splitKey) {

  static final String TYPE = "Snapshot";
  private static final String PREFIX = "snapshot-";
  private static final String ARCHIVE = ".kept";

  /** The format of {@link Saved}. A snapshot without a format version has format 1. */
  static final int FORMAT = 1;

  /** The same format, with a state that the application's mapper wrote. 2 is a {@link SplitKey}. */
  static final int MAPPED_FORMAT = 3;

  /** A snapshot as JSON. */
  record Saved(
      JsonNode state,
      long revision,
      UUID event,
      long position,
      byte[] commands,
      boolean all,
      int format) {
    Saved {
      Objects.requireNonNull(state);
      Objects.requireNonNull(event);
      Checks.argument(
          revision >= 0 && commands.length % Long.BYTES == 0, "the snapshot is damaged");
    }

    StateJson json() {
      return new StateJson(state, format);
    }
  }

  /** Returns the last snapshot on a page that was read backward, or null if the page is empty. */
  static @Nullable StoredSnapshot newest(EventLog log, String stream, Page page) {
    return page.events().isEmpty() ? null : of(log, stream, page.events().getFirst());
  }

  /** Parses a snapshot of a stream. If the snapshot is encrypted, its key is read from the log. */
  static StoredSnapshot of(EventLog log, String stream, RecordedEvent event) {
    Saved saved = parse(event.event().data());
    SplitKey.Envelope envelope =
        saved == null ? SideStream.parse(event, SplitKey.Envelope.class) : null;
    if (envelope == null) {
      return new StoredSnapshot(event, saved, Provenance.of(event), null);
    }
    SplitKey key = SplitKey.read(SplitKey.sharesOf(log, stream), envelope);
    return new StoredSnapshot(event, parse(key.decrypt(envelope)), Provenance.of(event), key);
  }

  private static @Nullable Saved parse(byte[] data) {
    try {
      Saved saved = PlainJson.MAPPER.readValue(data, Saved.class);
      return saved == null || (saved.format() > FORMAT && saved.format() != MAPPED_FORMAT)
          ? null
          : saved;
    } catch (JacksonException e) {
      return null;
    }
  }

  static Read readNewest(String key, String stream) {
    return Read.stream(streamOf(key, stream)).backwards().atMost(1);
  }

  static String streamOf(String key, String stream) {
    return PREFIX + key + "-" + stream;
  }

  /** Returns the key in the name of a snapshot stream, or an empty text for any other stream. */
  static String keyOf(String name) {
    int end = name.indexOf('-', PREFIX.length());
    String key = name.startsWith(PREFIX) && end > 0 ? name.substring(PREFIX.length(), end) : "";
    return key.contains(".") ? key : ""; // A side stream has no schema hash.
  }

  /** Returns the tag by which the snapshots of a stream are found, whatever their schema. */
  static String tagOf(String stream) {
    return "snapshot:" + idOf(stream);
  }

  static UUID idOf(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
  }

  String key() {
    return keyOf(event.stream());
  }

  /** Returns the key under which the snapshot was first saved. */
  String schema() {
    int suffix = key().indexOf(ARCHIVE);
    return suffix < 0 ? key() : key().substring(0, suffix);
  }

  /** Returns the key for a copy, which only snapshots with the same conversions share. */
  String archiveKey() {
    String conversions = provenance == null ? "" : provenance.conversions().toString();
    return schema() + ARCHIVE + idOf(conversions).toString().substring(0, 8);
  }

  /** Returns the revision of the last event in the state, or -1 if it is unknown. */
  long revision() {
    if (saved != null) {
      return saved.revision();
    }
    return provenance == null ? -1 : provenance.revision();
  }

  boolean isErased() {
    return Shredded.is(event) || (splitKey != null && splitKey.isErased());
  }

  /** Returns whether a scavenge discarded the snapshot, which removes its metadata too. */
  boolean isScavenged() {
    return Shredded.is(event) && StreamMetadata.parse(event.event().metadata()).size() == 1;
  }

  /** Returns this snapshot with the given state. Its data must be readable. */
  <S> Snapshot<S> with(S state) {
    Saved data = Objects.requireNonNull(saved);
    return new Snapshot<>(state, data.revision(), data.event(), data.position());
  }
}
