package dev.trimaran.events.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The name of a virtual stream. The store assembles a virtual stream from the events of other
 * streams, using the index. Writes to a virtual stream are rejected, because the written events
 * could never be read.
 *
 * @param argument the category or event type that is part of the name, or an empty string if the
 *     name contains neither
 */
public record IndexedName(Kind kind, String argument) {

  /**
   * The kinds of virtual stream. Some contain links (events that point to other events) and are
   * read by revision. The others contain the events themselves and are read by log position.
   */
  public enum Kind {
    /** Links to the events of a category: {@code $ce-<category>}. */
    CATEGORY_LINKS("$ce-", true),
    /** Links to the events of a type: {@code $et-<type>}. */
    TYPE_LINKS("$et-", true),
    /** Links to the first events of streams. */
    STREAM_LINKS("$streams", false),
    /** The events of a category: {@code $idx-ce-<category>}. */
    CATEGORY("$idx-ce-", true),
    /** The events of a type: {@code $idx-et-<type>}. */
    TYPE("$idx-et-", true),
    /** All user events. */
    ALL("$idx-all", false);

    private final String text;
    private final boolean isPrefix;

    /**
     * Creates a kind.
     *
     * @param isPrefix whether {@code text} is a prefix that is followed by a category or type
     */
    Kind(String text, boolean isPrefix) {
      this.text = text;
      this.isPrefix = isPrefix;
    }
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  /** Returns whether this is a stream of links, which is read by revision. */
  public boolean hasRevisions() {
    return switch (kind) {
      case CATEGORY_LINKS, TYPE_LINKS, STREAM_LINKS -> true;
      case CATEGORY, TYPE, ALL -> false;
    };
  }

  /** Parses a stream name. Returns null for the name of an ordinary stream. */
  public static @Nullable IndexedName parse(String name) {
    if (!StreamNames.isSystem(name)) {
      return null;
    }
    for (Kind kind : KINDS) {
      if (kind.isPrefix ? name.startsWith(kind.text) : name.equals(kind.text)) {
        return new IndexedName(kind, name.substring(kind.text.length()));
      }
    }
    return null;
  }
}
