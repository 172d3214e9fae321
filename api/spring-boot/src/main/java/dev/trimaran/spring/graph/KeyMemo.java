package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores the texts of recent keys, so that {@link KeyFields} does not repeat its experiments. A
 * text is found by the key's complete state, and not by {@code equals}, so it is the text that the
 * experiments would produce. The memo holds only strings, and is thread-safe.
 */
public final class KeyMemo {
  static final int MAX_CHARS = 1 << 20;

  private static final int MAX_STATE_CHARS = 1024;

  private static final int MAX_DEPTH = 16;

  /** The memory of a map entry and the headers of two strings. */
  private static final int OVERHEAD_CHARS = 64;

  /** The containers that cannot hide a comparator or a lazy association. */
  private static final Set<Class<?>> CONTAINERS =
      Set.of(
          ArrayList.class,
          HashSet.class,
          LinkedHashSet.class,
          HashMap.class,
          LinkedHashMap.class,
          Map.of().getClass(),
          Map.of(1, 1).getClass(),
          Arrays.asList().getClass(),
          List.of().getClass(),
          List.of(1).getClass(),
          Set.of().getClass(),
          Set.of(1).getClass(),
          Collections.emptyList().getClass(),
          Collections.emptySet().getClass(),
          Collections.singletonList(1).getClass());

  private static final AtomicInteger LAST_CLASS = new AtomicInteger();

  /** Unlike a name, a number distinguishes a reloaded class from its predecessor. */
  private static final PerClass<Integer> CLASS_NUMBERS =
      new PerClass<>(type -> LAST_CLASS.incrementAndGet());

  private final Function<Object, String> encoder;
  private final Map<String, String> textsByState = new ConcurrentHashMap<>();
  private int chars;

  /** Creates the memo of a function that depends only on the state of its argument. */
  public KeyMemo(Function<Object, String> encoder) {
    this.encoder = encoder;
  }

  public String textOf(Object key) {
    String state = stateOf(key);
    String text = state == null ? null : textsByState.get(state);
    if (text == null) {
      text = encoder.apply(key);
      // If the key has changed meanwhile, the text may belong to its new state.
      if (state != null && state.equals(stateOf(key))) {
        store(state, text);
      }
    }
    return text;
  }

  private synchronized void store(String state, String text) {
    int size = state.length() + text.length() + OVERHEAD_CHARS;
    if (chars + size > MAX_CHARS) {
      textsByState.clear();
      chars = 0;
    }
    textsByState.put(state, text);
    chars += size;
  }

  private static @Nullable String stateOf(Object key) {
    var state = new StringBuilder(128);
    try {
      return append(state, key, 0) ? state.toString() : null;
    } catch (RuntimeException | LinkageError e) {
      return null; // The unreadable part may be one that equals ignores.
    }
  }

  /** Returns false if the state is too large, or if a part of it is hidden. */
  private static boolean append(StringBuilder state, @Nullable Object part, int depth) {
    if (part == null) {
      return appendText(state, "");
    }
    Class<?> type = part.getClass();
    state.append(CLASS_NUMBERS.get(type).intValue()).append('#');
    if (part instanceof Enum<?> constant) {
      return appendText(state, constant.name());
    }
    if (part instanceof Optional<?> optional) {
      return appendAll(state, Collections.singleton(optional.orElse(null)), depth);
    }
    if (part instanceof Object[] elements) {
      return appendAll(state, Arrays.asList(elements), depth);
    }
    if (Fidelity.isValue(type)) {
      return appendText(state, part.toString());
    }
    if (type == Date.class) {
      return append(state, ((Date) part).getTime(), depth);
    }
    if (CONTAINERS.contains(type) || part instanceof EnumSet) {
      return part instanceof Map<?, ?> map
          ? appendAll(state, map.keySet(), depth) && appendAll(state, map.values(), depth)
          : appendAll(state, (Collection<?>) part, depth);
    }
    ClassFields fields = ClassFields.of(type);
    return (fields.jdkBase() == Object.class || fields.jdkBase() == Record.class)
        && appendAll(state, Arrays.asList(fields.valuesOf(part)), depth)
        && appendText(state, Singletons.of(type).nameOf(part));
  }

  private static boolean appendAll(StringBuilder state, Collection<?> parts, int depth) {
    state.append(parts.size()).append('(');
    for (Object part : parts) {
      boolean isAppended = depth < MAX_DEPTH && append(state, part, depth + 1);
      if (!isAppended) {
        return false;
      }
    }
    return state.length() <= MAX_STATE_CHARS;
  }

  private static boolean appendText(StringBuilder state, String text) {
    if (text.length() > MAX_STATE_CHARS - state.length()) {
      return false;
    }
    state.append(text.length()).append(':').append(text);
    return true;
  }
}
