package dev.trimaran.events.core.state;

import dev.trimaran.events.core.condition.TaggedEvents;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.OpenSegment;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.Growth;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.table.Rows;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Estimates the {@link Growth} of a command on a member that runs release 0.6.0, which keeps all
 * streams, types and tags in memory.
 */
public final class GrowthEstimate {

  static final int STREAM_BYTES = 52;

  /** The memory of a stream's metadata, tombstone or first revision. */
  static final int LIMIT_BYTES = 156;

  private GrowthEstimate() {}

  /**
   * Returns the estimate. An append with an outdated expected revision may be an old retry, so it
   * may use the reserve for deletions, and will most likely need none of it.
   */
  public static <X extends Exception> Growth of(LoadedCommand loaded, RowKeys keys, Rows<X> rows)
      throws X {
    long ordinary = 0;
    long system = 0;
    long deletion = loaded.command() instanceof EventCommand.Tombstone ? LIMIT_BYTES : 0;
    boolean isOutdated = false;
    Set<Object> counted = new HashSet<>();
    for (StreamAppend write : LoadedCommand.writes(loaded.command())) {
      String stream = write.stream();
      isOutdated |= isOutdated(write.expected(), loaded.state(stream));
      ordinary += termBytes(write, counted, new TaggedEvents<>(keys, rows));
      if (write.events().isEmpty() || loaded.row(stream).isStored() || !counted.add(stream)) {
        continue;
      }
      boolean isMetadata = StreamNames.isMetadata(stream);
      String owner = isMetadata ? StreamNames.describedStream(stream) : stream;
      long bytes = isMetadata ? 2 * STREAM_BYTES + LIMIT_BYTES : STREAM_BYTES;
      if (loaded.row(owner).isStored()) {
        deletion += STREAM_BYTES + LIMIT_BYTES;
      } else if (StreamNames.isSystem(owner)) {
        system += bytes;
      } else {
        IndexTerm category = IndexTerm.category(StreamNames.category(owner));
        ordinary += counted.add(category) ? bytes + OpenSegment.termBytes(category) : bytes;
      }
    }
    return isOutdated
        ? new Growth(0, 0, ordinary + system + deletion)
        : new Growth(ordinary, system, deletion);
  }

  private static boolean isOutdated(ExpectedRevision expected, StreamState actual) {
    return expected instanceof ExpectedRevision.Exactly(long revision)
        ? revision < actual.revision()
        : expected instanceof ExpectedRevision.NoStream && actual.kind() == StreamState.Kind.LIVE;
  }

  /** Counts every tag as new. Types are looked up, so that a full store accepts plain appends. */
  private static <X extends Exception> long termBytes(
      StreamAppend write, Set<Object> counted, TaggedEvents<X> table) throws X {
    long bytes = 0;
    for (ProposedEvent event : write.events()) {
      IndexTerm type = IndexTerm.type(event.type());
      if (!StreamNames.isSystem(write.stream(), event.type()) && counted.add(type)) {
        long last = table.match(new EventQuery.Item(List.of(event.type()), List.of()), -1);
        bytes += last == TaggedEvents.NONE ? OpenSegment.termBytes(type) : 0;
      }
      for (String name : event.tags()) {
        IndexTerm tag = IndexTerm.tag(name);
        bytes += counted.add(tag) ? OpenSegment.termBytes(tag) : OpenSegment.TAG_USE_BYTES;
      }
    }
    return ofTerms(bytes);
  }

  /**
   * Returns an upper bound for the memory of types and tags, given their memory in the open index
   * segment. The member has them there, and again in its tables.
   */
  public static long ofTerms(long termBytes) {
    return 3 * termBytes;
  }
}
