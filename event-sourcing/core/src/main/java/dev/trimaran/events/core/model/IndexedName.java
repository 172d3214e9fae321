package dev.trimaran.events.core.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream's name that the store answers from its index, with events of other streams. Nobody can
 * write to such a stream, because nobody could read the events there.
 *
 * @param of the category or the type; empty for kinds that have neither
 */
public record IndexedName(Kind kind, String of) {

  /**
   * What a name stands for: links, which are read by revision, or events, which are read by
   * position.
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
    /** The events of users. */
    ALL("$idx-all", false);

    private final String word;
    private final boolean open;

    /**
     * @param open whether a category or type follows the word
     */
    Kind(String word, boolean open) {
      this.word = word;
      this.open = open;
    }
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  /** Whether the name stands for links, which are read by revision. */
  public boolean hasRevisions() {
    return switch (kind) {
      case CATEGORY_LINKS, TYPE_LINKS, STREAM_LINKS -> true;
      case CATEGORY, TYPE, ALL -> false;
    };
  }

  /** Parses a name; null when it is the name of an ordinary stream. */
  public static @Nullable IndexedName parse(String name) {
    if (!StreamNames.isSystem(name)) {
      return null;
    }
    for (Kind kind : KINDS) {
      if (kind.open ? name.startsWith(kind.word) : name.equals(kind.word)) {
        return new IndexedName(kind, name.substring(kind.word.length()));
      }
    }
    return null;
  }
}
