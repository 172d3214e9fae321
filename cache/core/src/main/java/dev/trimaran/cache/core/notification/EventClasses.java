package dev.trimaran.cache.core.notification;

import dev.trimaran.cache.core.model.KeyEvent;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The parsed value of the {@code notify-keyspace-events} parameter, a string of letters that
 * selects which events are published, and on which channels. {@code K} enables one channel per key,
 * and {@code E} enables one channel per event name. Each class of events, such as list events or
 * expiry events, has its own letter. {@code A} stands for all classes except key misses and new
 * keys.
 *
 * @param byKey whether to publish on {@code __keyspace@0__:key}
 * @param byEvent whether to publish on {@code __keyevent@0__:event}
 * @param classes the event classes to publish
 */
public record EventClasses(boolean byKey, boolean byEvent, Set<KeyEvent> classes) {

  /** The default, which publishes nothing. */
  public static final EventClasses NONE = new EventClasses(false, false, Set.of());

  private static final Set<KeyEvent> ALL =
      EnumSet.complementOf(EnumSet.of(KeyEvent.MISS, KeyEvent.NEW));

  public EventClasses {
    classes = Set.copyOf(classes);
  }

  /**
   * Parses a value of {@code notify-keyspace-events}. Returns an empty result if any letter is
   * unknown.
   */
  public static Optional<EventClasses> parse(String letters) {
    boolean byKey = false;
    boolean byEvent = false;
    EnumSet<KeyEvent> classes = EnumSet.noneOf(KeyEvent.class);
    for (char letter : letters.toCharArray()) {
      switch (letter) {
        case 'K' -> byKey = true;
        case 'E' -> byEvent = true;
        case 'A' -> classes.addAll(ALL);
        default -> {
          Optional<KeyEvent> kind = ofLetter(letter);
          if (kind.isEmpty()) {
            return Optional.empty();
          }
          classes.add(kind.get());
        }
      }
    }
    return Optional.of(new EventClasses(byKey, byEvent, classes));
  }

  private static Optional<KeyEvent> ofLetter(char letter) {
    for (KeyEvent kind : KeyEvent.values()) {
      if (kind.letter() == letter) {
        return Optional.of(kind);
      }
    }
    return Optional.empty();
  }

  /** Returns whether events of a class are published on any channel. */
  public boolean publishes(KeyEvent kind) {
    return (byKey || byEvent) && classes.contains(kind);
  }

  /**
   * Formats this object as a value of {@code notify-keyspace-events}, with the letters in the order
   * in which Redis prints them.
   */
  public String text() {
    StringBuilder text = new StringBuilder();
    boolean all = classes.containsAll(ALL);
    if (all) {
      text.append('A');
    }
    for (KeyEvent kind : KeyEvent.values()) {
      boolean isImplied = all && ALL.contains(kind);
      if (!isImplied && classes.contains(kind) && kind != KeyEvent.MISS) {
        text.append(kind.letter());
      }
    }
    text.append(byKey ? "K" : "").append(byEvent ? "E" : "");
    return text.append(classes.contains(KeyEvent.MISS) ? "m" : "").toString();
  }
}
