package dev.trimaran.events.core.stream;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of one stream that scavenges have selected for removal. The selection only grows, even
 * if a limit is relaxed later.
 *
 * @param firstRetained all earlier revisions are selected
 * @param ageLimits there are several only if {@code $maxAge} has increased or a clock has gone back
 */
public record ScavengedEvents(long firstRetained, List<AgeLimit> ageLimits) {

  static final ScavengedEvents NONE = new ScavengedEvents(0, List.of());

  /** Selects the events before {@code revision} that were created before {@code created}. */
  public record AgeLimit(long created, long revision) {}

  public boolean contains(long revision, long created) {
    for (AgeLimit limit : ageLimits) {
      if (created < limit.created && revision < limit.revision) {
        return true;
      }
    }
    return revision < firstRetained;
  }

  /** Returns whether all events are selected, except for a tombstone. */
  public boolean isEverything() {
    return firstRetained == ExpectedRevision.TOMBSTONE;
  }

  /**
   * Adds the events that are hidden from readers at a time. The last event of a stream that has not
   * been deleted is always retained.
   */
  ScavengedEvents withHidden(StreamState state, StreamMetadata limits, long millis) {
    long last = state.revision();
    return switch (state.kind()) {
      case ABSENT -> this;
      case TOMBSTONED -> withAllBefore(ExpectedRevision.TOMBSTONE);
      case SOFT_DELETED -> withAllBefore(last + 1);
      case LIVE ->
          withAllBefore(Math.min(limits.first(last), last))
              .withOlder(limits.oldestMillis(millis), last);
    };
  }

  private ScavengedEvents withAllBefore(long revision) {
    return new ScavengedEvents(Math.max(firstRetained, revision), ageLimits);
  }

  private ScavengedEvents withOlder(long created, long revision) {
    if (created == Long.MIN_VALUE) {
      return this;
    }
    List<AgeLimit> kept = new ArrayList<>(ageLimits);
    kept.removeIf(limit -> limit.created <= created);
    kept.add(new AgeLimit(created, revision));
    return new ScavengedEvents(firstRetained, List.copyOf(kept));
  }

  void encode(Encoder out) {
    out.varint(firstRetained).varint(ageLimits.size());
    ageLimits.forEach(limit -> out.varint(limit.created).varint(limit.revision));
  }

  static ScavengedEvents decode(Decoder in) throws DecodeException {
    long firstRetained = in.varint();
    List<AgeLimit> ageLimits = new ArrayList<>();
    for (int remaining = in.count(2); remaining > 0; remaining--) {
      ageLimits.add(new AgeLimit(in.varint(), in.varint()));
    }
    return new ScavengedEvents(firstRetained, List.copyOf(ageLimits));
  }
}
