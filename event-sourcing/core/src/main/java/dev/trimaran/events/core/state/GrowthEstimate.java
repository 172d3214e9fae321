package dev.trimaran.events.core.state;

import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.condition.TaggedEvents;
import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.OpenSegment;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.Growth;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.stream.StreamHeads;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Estimates the {@link Growth} of a command before it is proposed. */
public final class GrowthEstimate {

  /** Bounds for what one name can add to all tables together. */
  private static final int MAX_BYTES_PER_NAME = 640;

  private static final int MAX_BYTES_PER_CHARACTER = 12;

  private final StreamHeads heads;
  private final TaggedEvents tagged;
  private final Predicate<IndexTerm> isIndexed;

  // The names that have been counted, because a command may repeat a name.
  private final Set<String> newStreams = new HashSet<>();
  private final Set<IndexTerm> newNames = new HashSet<>();
  private final Set<IndexTerm> newTerms = new HashSet<>();

  private long ordinary;
  private long system;
  private long deletion;
  private long terms;

  GrowthEstimate(StreamHeads heads, TaggedEvents tagged, Predicate<IndexTerm> isIndexed) {
    this.heads = heads;
    this.tagged = tagged;
    this.isIndexed = isIndexed;
  }

  /** Returns an upper bound that needs no access to the state. */
  public static long upperBound(EventCommand command) {
    long bytes = 0;
    for (StreamAppend write : writes(command)) {
      bytes += upperBound(write.stream());
      String type = "";
      for (ProposedEvent event : write.events()) {
        bytes += event.type().equals(type) ? 0 : upperBound(event.type());
        type = event.type();
        for (String tag : event.tags()) {
          bytes += upperBound(tag);
        }
      }
    }
    return bytes;
  }

  private static long upperBound(String name) {
    return MAX_BYTES_PER_NAME + (long) MAX_BYTES_PER_CHARACTER * name.length();
  }

  /** Returns the events of any kind of command, by stream. */
  public static List<StreamAppend> writes(EventCommand command) {
    return switch (command) {
      case EventCommand.Append append -> append.writes();
      case EventCommand.Tombstone tombstone ->
          List.of(write(tombstone.stream(), CommandCodec.tombstoneEvent(tombstone.id())));
      case EventCommand.Import imported ->
          imported.events().stream().map(each -> write(each.stream(), each.event())).toList();
    };
  }

  private static StreamAppend write(String stream, ProposedEvent event) {
    return new StreamAppend(stream, ExpectedRevision.ANY, List.of(event));
  }

  /** Stops counting beyond {@code maxBytes}, which also limits the memory of this estimate. */
  Growth of(EventCommand command, long maxBytes) {
    if (command instanceof EventCommand.Tombstone) {
      deletion += StreamHeads.SCAVENGE_BYTES;
    }
    for (StreamAppend write : writes(command)) {
      if (!write.events().isEmpty()) {
        addStream(write.stream());
      }
      for (ProposedEvent event : write.events()) {
        addEvent(write.stream(), event);
        if (ordinary + system + deletion + terms > maxBytes) {
          return new Growth(ordinary, system, deletion, terms);
        }
      }
    }
    return new Growth(ordinary, system, deletion, terms);
  }

  private void addStream(String stream) {
    if (!StreamNames.isSystem(stream) && !StreamNames.category(stream).isEmpty()) {
      addTerm(IndexTerm.category(StreamNames.category(stream)));
    }
    if (heads.contains(heads.key(stream)) || !newStreams.add(stream)) {
      return;
    }
    String owner = stream;
    long bytes = StreamHeads.STREAM_BYTES;
    if (StreamNames.isMetadata(stream)) {
      owner = StreamNames.describedStream(stream);
      bytes += StreamHeads.METADATA_BYTES;
      if (heads.contains(heads.key(owner))) {
        deletion += bytes;
        return;
      }
      bytes += StreamHeads.STREAM_BYTES;
    }
    if (StreamNames.isSystem(owner)) {
      system += bytes;
    } else {
      ordinary += bytes;
    }
  }

  private void addEvent(String stream, ProposedEvent event) {
    IndexTerm type = IndexTerm.type(event.type());
    addTerm(type);
    for (String tag : event.tags()) {
      addTerm(IndexTerm.tag(tag));
      terms += OpenSegment.TAG_USE_BYTES;
    }
    if (StreamNames.isSystem(stream, event.type())) {
      return;
    }
    boolean isTagged = !event.tags().isEmpty();
    if (!tagged.hasType(event.type(), isTagged) && newNames.add(type)) {
      ordinary += 2 * TaggedEvents.nameBytes(event.type());
    }
    if (isTagged) {
      ordinary += (1L + event.tags().size()) * TaggedEvents.POSITION_BYTES;
    }
    for (String tag : event.tags()) {
      if (!tagged.hasTag(tag) && newNames.add(IndexTerm.tag(tag))) {
        ordinary += TaggedEvents.nameBytes(tag);
      }
    }
  }

  private void addTerm(IndexTerm term) {
    if (!isIndexed.test(term) && newTerms.add(term)) {
      terms += OpenSegment.termBytes(term);
    }
  }
}
