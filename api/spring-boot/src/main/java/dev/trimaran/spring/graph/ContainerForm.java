package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.base.reflect.Containers;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.LinkedCaseInsensitiveMap;

/**
 * A modifiable collection or map, as one setting, such as its comparator, followed by its elements.
 * A {@code HashMap} or {@code HashSet} is read back as its linked subclass, because a hit must
 * iterate in the same order as the miss.
 */
@SuppressWarnings({"unchecked", "rawtypes"}) // The elements are added as they were found.
record ContainerForm(Class<?> type, Setting setting, Factory factory) implements Form {
  interface Setting {
    @Nullable Object of(Object container);
  }

  interface Factory {
    Object create(@Nullable Object setting);
  }

  /**
   * The first matching form is used. The interfaces at the end stand for views, such as a key set.
   */
  static final List<ContainerForm> ALL =
      List.of(
          plain(ArrayList.class, ArrayList::new),
          plain(LinkedList.class, LinkedList::new),
          plain(ArrayDeque.class, ArrayDeque::new),
          plain(Stack.class, Stack::new),
          plain(Vector.class, Vector::new),
          plain(CopyOnWriteArrayList.class, CopyOnWriteArrayList::new),
          plain(CopyOnWriteArraySet.class, CopyOnWriteArraySet::new),
          plain(ConcurrentLinkedQueue.class, ConcurrentLinkedQueue::new),
          plain(ConcurrentLinkedDeque.class, ConcurrentLinkedDeque::new),
          plain(ConcurrentHashMap.class, ConcurrentHashMap::new),
          plain(ConcurrentHashMap.KeySetView.class, ConcurrentHashMap::newKeySet),
          plain(Hashtable.class, Hashtable::new),
          plain(HashSet.class, LinkedHashSet::new),
          plain(LinkedHashSet.class, LinkedHashSet::new),
          plain(HashMap.class, LinkedHashMap::new),
          new ContainerForm(
              LinkedHashMap.class,
              Containers::isAccessOrdered,
              byAccess -> new LinkedHashMap(16, 0.75f, Boolean.TRUE.equals(byAccess))),
          new ContainerForm(
              Properties.class,
              ContainerForm::defaults,
              defaults -> new Properties((Properties) defaults)),
          new ContainerForm(
              LinkedCaseInsensitiveMap.class,
              map -> ((LinkedCaseInsensitiveMap) map).getLocale(),
              locale -> new LinkedCaseInsensitiveMap((Locale) locale)),
          new ContainerForm(
              EnumSet.class, Wrappers::enumClassOf, type -> EnumSet.noneOf((Class) type)),
          new ContainerForm(
              EnumMap.class, Wrappers::enumClassOf, type -> new EnumMap((Class) type)),
          sorted(PriorityQueue.class, order -> new PriorityQueue((Comparator) order)),
          sorted(
              ConcurrentSkipListSet.class, order -> new ConcurrentSkipListSet((Comparator) order)),
          sorted(
              ConcurrentSkipListMap.class, order -> new ConcurrentSkipListMap((Comparator) order)),
          sorted(SortedSet.class, order -> new TreeSet((Comparator) order)),
          sorted(SortedMap.class, order -> new TreeMap((Comparator) order)),
          plain(Deque.class, LinkedList::new),
          plain(Set.class, LinkedHashSet::new),
          plain(Map.class, LinkedHashMap::new),
          plain(Collection.class, ArrayList::new));

  private static ContainerForm plain(Class<?> type, Supplier<Object> factory) {
    return new ContainerForm(type, container -> null, _ -> factory.get());
  }

  private static ContainerForm sorted(Class<?> type, Factory factory) {
    return new ContainerForm(type, ContainerForm::comparator, factory);
  }

  private static @Nullable Object comparator(Object container) {
    return switch (container) {
      case SortedSet<?> set -> set.comparator();
      case SortedMap<?, ?> map -> map.comparator();
      default -> ((PriorityQueue<?>) container).comparator();
    };
  }

  private static @Nullable Object defaults(Object properties) {
    var emptied = (Properties) ((Properties) properties).clone();
    emptied.clear();
    var defaults = new Properties();
    emptied.stringPropertyNames().forEach(name -> defaults.put(name, emptied.getProperty(name)));
    return defaults.isEmpty() ? null : defaults;
  }

  static Optional<ContainerForm> find(Class<?> type) {
    boolean isView =
        (ClassFields.isJdk(type) || type.getEnclosingClass() == LinkedCaseInsensitiveMap.class)
            && !Modifier.isPublic(type.getModifiers());
    boolean matchesInterface =
        isView
            || type == TreeSet.class
            || type == TreeMap.class
            || LazyAssociations.isCollection(type);
    return ALL.stream()
        .filter(form -> form.type == type || (matchesInterface && form.type.isAssignableFrom(type)))
        .findFirst();
  }

  @Override
  public String name() {
    return type.getSimpleName();
  }

  /** Other keys and comparators run the application's code, which can merge or reorder copies. */
  @Override
  public Fidelity fidelity(Object value) {
    if (value instanceof List) {
      return Fidelity.EXACT;
    }
    boolean hasComparator =
        (type == SortedSet.class || type == SortedMap.class) && comparator(value) != null;
    Collection<?> keys = value instanceof Map map ? map.keySet() : (Collection) value;
    return !hasComparator && Tables.formTree(keys) ? Fidelity.EXACT : Fidelity.UNCERTAIN;
  }

  @Override
  public void write(Object value, GraphWriter out) {
    out.write(setting.of(value), ".comparator");
    out.register(value);
    writeElements(value, out);
  }

  static void writeElements(Object container, GraphWriter out) {
    List<@Nullable Object> elements = new ArrayList<>();
    if (container instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        elements.add(entry.getKey());
        elements.add(entry.getValue());
      }
    } else {
      elements.addAll((Collection<?>) container);
    }
    out.writeAll(elements, "[]");
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    Object container = factory.create(in.read());
    GraphReader.Open open = in.open(container);
    readElements(container, in);
    return in.close(open);
  }

  static void readElements(Object container, GraphReader in) throws DecodeException {
    List<@Nullable Object> elements = in.readAll();
    // The most common containers need none of the checks of Tables.
    if (container instanceof ArrayList list) {
      list.addAll(elements);
    } else if (container.getClass() == LinkedHashSet.class
        && !in.isInCycle()
        && Tables.formTree(elements)) {
      for (Object element : elements) {
        ((LinkedHashSet) container).add(element);
      }
    } else {
      fill(container, elements, in);
    }
  }

  private static void fill(Object container, List<@Nullable Object> elements, GraphReader in) {
    switch (container) {
      case List list -> list.addAll(elements);
      case Map map -> {
        List<@Nullable Object> keys = new ArrayList<>(elements.size() / 2);
        for (int i = 0; i < elements.size(); i += 2) {
          keys.add(elements.get(i));
        }
        Tables.fill(
            map,
            keys,
            in,
            () -> {
              for (int i = 0; i < elements.size(); i += 2) {
                map.put(elements.get(i), elements.get(i + 1));
              }
            });
      }
      default ->
          Tables.fill(container, elements, in, () -> ((Collection) container).addAll(elements));
    }
  }
}
