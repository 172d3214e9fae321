package dev.trimaran.events.core.index;

import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import java.util.ArrayList;
import java.util.List;

/**
 * An indexed property of an event, such as its type, category or tag. This record implements {@link
 * Comparable} so that a hash map of terms stays fast even if clients choose many names with the
 * same hash code.
 *
 * @param name the type, category or tag; empty for {@code STREAM_START} and {@code ORDINARY}
 */
public record IndexTerm(Kind kind, String name) implements Comparable<IndexTerm> {

  /**
   * The kind of property that a term represents. The order of the constants is part of the file
   * format.
   */
  public enum Kind {
    /** The event's type. */
    TYPE,
    /** The stream name up to its first {@code -}. System streams have no category. */
    CATEGORY,
    /** One of the event's tags. */
    TAG,
    /** Marks the first event of each stream other than a metadata stream. */
    STREAM_START,
    /**
     * Marks every user event. A user event is one whose type and stream name do not start with
     * {@code $}.
     */
    ORDINARY
  }

  public static final IndexTerm STREAM_START = new IndexTerm(Kind.STREAM_START, "");
  public static final IndexTerm ORDINARY = new IndexTerm(Kind.ORDINARY, "");

  public static IndexTerm type(String type) {
    return new IndexTerm(Kind.TYPE, type);
  }

  public static IndexTerm category(String category) {
    return new IndexTerm(Kind.CATEGORY, category);
  }

  public static IndexTerm tag(String tag) {
    return new IndexTerm(Kind.TAG, tag);
  }

  /** Returns the distinct terms of an event. */
  public static List<IndexTerm> of(RecordedEvent event) {
    String stream = event.stream();
    boolean system = StreamNames.isSystem(stream);
    List<IndexTerm> terms = new ArrayList<>(4);
    terms.add(type(event.type()));
    String category = StreamNames.category(stream);
    if (!category.isEmpty() && !system) {
      terms.add(category(category));
    }
    if (event.startsStream() && !StreamNames.isMetadata(stream)) {
      terms.add(STREAM_START);
    }
    if (!system && !event.type().startsWith("$")) {
      terms.add(ORDINARY);
    }
    for (String tag : event.event().tags()) {
      IndexTerm term = tag(tag);
      if (!terms.contains(term)) {
        terms.add(term);
      }
    }
    return terms;
  }

  @Override
  public int compareTo(IndexTerm other) {
    int byKind = kind.compareTo(other.kind);
    return byKind == 0 ? name.compareTo(other.name) : byKind;
  }

  /** Returns the hash that identifies the term in an index file. */
  long hash() {
    return Hashes.text(kind.ordinal() + 1, name);
  }
}
