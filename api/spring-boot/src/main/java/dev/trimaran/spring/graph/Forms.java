package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.reflect.ClassFields;
import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Selects the form of an object or of a name. A class is <em>known</em> if a declared type mentions
 * it, or if this JVM has written it. The data cannot select any other class.
 */
final class Forms {
  /** Spring's implementations of its own abstract types, which no declaration mentions. */
  private static final Map<String, List<String>> IMPLEMENTATIONS =
      Map.ofEntries(
          Map.entry("data.domain.Page", List.of("data.domain.PageImpl")),
          Map.entry("data.domain.Slice", List.of("data.domain.SliceImpl", "data.domain.PageImpl")),
          Map.entry(
              "data.domain.Pageable", List.of("data.domain.PageRequest", "data.domain.Unpaged")),
          Map.entry(
              "http.HttpStatusCode", List.of("http.HttpStatus", "http.DefaultHttpStatusCode")),
          Map.entry("http.HttpHeaders", List.of("http.ReadOnlyHttpHeaders")),
          Map.entry("util.MultiValueMap", List.of("util.LinkedMultiValueMap")));

  private static final String SPRING = "org.springframework.";

  /**
   * The result of analyzing one class.
   *
   * @param number identifies the form in a local entry
   * @param isImmutable whether callers can share a copy whose parts they can share
   */
  record Choice(Form form, int number, Fidelity fidelity, boolean isImmutable) {}

  /** Whether entries stay in this JVM, so that they need neither names nor shapes. */
  final boolean isLocal;

  private final Map<String, Form> builtIn = new HashMap<>();
  private final Map<String, Class<?>> known;
  private final Map<Class<?>, Choice> byClass = new ConcurrentHashMap<>();
  private volatile Form[] byNumber = {};
  private final Set<Class<?>> added = ConcurrentHashMap.newKeySet();
  private final Choice unloaded;

  Forms(BeanFactory beans) {
    this(new LazyAssociations(beans), new ConcurrentHashMap<>(), false);
  }

  private Forms(Form unloaded, Map<String, Class<?>> known, boolean isLocal) {
    this.unloaded =
        new Choice(unloaded, assignNumber(unloaded), Fidelity.PREFERS_SERIALIZATION, false);
    this.known = known;
    this.isLocal = isLocal;
    Stream.<List<? extends Form>>of(
            List.of(ScalarForm.values()),
            JdkValues.ALL,
            ContainerForm.ALL,
            Wrappers.ALL,
            List.of(unloaded))
        .forEach(group -> group.forEach(form -> builtIn.put(form.name(), form)));
    Stream.of(Object[].class, String[].class, Comparator.naturalOrder().getClass())
        .forEach(this::declare);
  }

  Forms local() {
    return new Forms(unloaded.form, known, true);
  }

  void declare(Type type) {
    for (Class<?> found : ClassFields.reachableFrom(type)) {
      if (known.put(found.getName(), found) != found && found.getName().startsWith(SPRING)) {
        IMPLEMENTATIONS.getOrDefault(found.getName().substring(SPRING.length()), List.of()).stream()
            .filter(name -> ClassUtils.isPresent(SPRING + name, found.getClassLoader()))
            .forEach(name ->
                declare(ClassUtils.resolveClassName(SPRING + name, found.getClassLoader())));
      }
    }
  }

  /** Declares a class once. A concurrent caller does not return before all its parts are known. */
  void add(Class<?> type) {
    if (!added.contains(type) || known.get(type.getName()) != type) {
      declare(type);
      added.add(type);
    }
  }

  Class<?> knownClass(String name) {
    Class<?> type = known.get(name);
    if (type == null) {
      throw new IllegalArgumentException("this instance has not declared or cached a " + name);
    }
    return type;
  }

  Choice of(Object value) {
    if (LazyAssociations.isUnloaded(value)) {
      return unloaded;
    }
    return ofClass(
        value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
  }

  Form named(String name, long shape) {
    Form form = builtIn.get(name);
    form = form != null ? form : ofClass(knownClass(name)).form;
    if (form.shape() != shape || !form.name().equals(name)) {
      throw new IllegalArgumentException("the entry has another version of " + name);
    }
    return form;
  }

  Form numbered(int number) {
    return byNumber[number];
  }

  private synchronized int assignNumber(Form form) {
    byNumber = ObjectUtils.addObjectToArray(byNumber, form);
    return byNumber.length - 1;
  }

  private Choice ofClass(Class<?> type) {
    Choice choice = byClass.get(type);
    return choice == null ? choose(type) : choice;
  }

  private Choice choose(Class<?> type) {
    Form form = create(type); // This can initialize classes, so it runs outside the map's lock.
    add(type);
    Fidelity fidelity = Fidelity.of(type, form);
    boolean isImmutable =
        form instanceof ObjectForm object
            ? object.isImmutable()
            : type.isEnum() || Fidelity.isValue(type) || LocalForms.IMMUTABLE.contains(form);
    return byClass.computeIfAbsent(
        type, _ -> new Choice(form, assignNumber(form), fidelity, isImmutable));
  }

  private Form create(Class<?> type) {
    return ScalarForm.find(type)
        .or(() -> isLocal ? LocalForms.find(type) : Optional.empty())
        .or(() -> JdkValues.find(type))
        .or(() -> Wrappers.find(type))
        .or(() -> ContainerForm.find(type))
        .orElseGet(() -> {
          if (type.isEnum()) {
            return new EnumForm(type);
          }
          return type.isArray() ? new ArrayForm(type) : new ObjectForm(type);
        });
  }

  private record EnumForm(Class<?> type) implements Form {
    @Override
    public String name() {
      return type.getName();
    }

    @Override
    public void write(Object value, GraphWriter out) {
      out.bytes.string(((Enum<?>) value).name());
    }

    @Override
    @SuppressWarnings({"unchecked", "rawtypes"}) // The type is an enum.
    public Object read(GraphReader in) throws DecodeException {
      return Enum.valueOf((Class) type, in.bytes.string());
    }
  }

  private record ArrayForm(Class<?> type) implements Form {
    /** Java serialization copies primitives in bulk, whereas this form boxes each element. */
    private static final int MAX_BOXED_ELEMENTS = 64;

    @Override
    public Fidelity fidelity(Object value) {
      return value instanceof Object[] || Array.getLength(value) <= MAX_BOXED_ELEMENTS
          ? Fidelity.EXACT
          : Fidelity.PREFERS_SERIALIZATION;
    }

    @Override
    public String name() {
      return type.getName();
    }

    @Override
    public void write(Object value, GraphWriter out) {
      out.register(value);
      out.writeAll(Arrays.asList(ObjectUtils.toObjectArray(value)), "[]");
    }

    @Override
    public Object read(GraphReader in) throws DecodeException {
      int length = in.readArrayLength();
      Object array = Array.newInstance(type.getComponentType(), length);
      GraphReader.Open open = in.open(array);
      for (int i = 0; i < length; i++) {
        Array.set(array, i, in.read());
      }
      return in.close(open);
    }
  }
}
