package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Hibernate's proxies and collections. A loaded association is stored as its content. This form
 * stores an unloaded one, and reads it back as Hibernate's own detached placeholder, which throws
 * when it is used and is left unchanged by {@code merge}.
 *
 * <p>Hibernate is called by reflection, because it is optional.
 */
record LazyAssociations(BeanFactory beans) implements Form {
  private static final Class<?> HIBERNATE = optional("org.hibernate.Hibernate");
  private static final Class<?> PROXY = optional("org.hibernate.proxy.HibernateProxy");
  private static final Class<?> COLLECTION =
      optional("org.hibernate.collection.spi.PersistentCollection");
  private static final List<Class<?>> COLLECTIONS =
      Stream.of("Bag", "IdentifierBag", "List", "Set", "SortedSet", "Map", "SortedMap")
          .<Class<?>>map(kind -> optional("org.hibernate.collection.spi.Persistent" + kind))
          .toList();

  private static final ClassValue<Map<String, Method>> METHODS =
      new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
          return new ConcurrentHashMap<>();
        }
      };

  /** Returns a class without instances if the library is missing. */
  private static Class<?> optional(String name) {
    ClassLoader loader = LazyAssociations.class.getClassLoader();
    return ClassUtils.isPresent(name, loader)
        ? ClassUtils.resolveClassName(name, loader)
        : Void.class;
  }

  static boolean isCollection(Class<?> type) {
    return COLLECTION.isAssignableFrom(type);
  }

  static boolean isUnloaded(@Nullable Object value) {
    return (PROXY.isInstance(value) || COLLECTION.isInstance(value))
        && !(Boolean) call(HIBERNATE, "isInitialized", value);
  }

  /** Returns the entity of a loaded proxy, and any other object unchanged. */
  static Object withoutProxy(Object value) {
    return PROXY.isInstance(value) && !isUnloaded(value) ? load(value) : value;
  }

  /** Returns the entity of any proxy, and any other object unchanged. */
  static Object load(Object value) {
    return PROXY.isInstance(value) ? call(HIBERNATE, "unproxy", value) : value;
  }

  @Override
  public String name() {
    return "Unloaded";
  }

  @Override
  public void write(Object value, GraphWriter out) {
    if (PROXY.isInstance(value)) {
      Object state = call(value, "getHibernateLazyInitializer");
      out.writeAll(
          List.of(call(state, "getPersistentClass"), call(state, "getInternalIdentifier")), "");
    } else if ((Boolean) call(value, "hasQueuedOperations")) {
      throw UncacheableException.of(
          value.getClass(), "which is not loaded but has unsaved changes");
    } else {
      out.writeAll(
          Arrays.asList(
              COLLECTIONS.indexOf(value.getClass()),
              invoke(value, "getKey"),
              invoke(value, "getRole")),
          "");
    }
    out.register(value);
  }

  @Override
  public Object read(GraphReader in) throws DecodeException {
    var parts = new PartsForm.Parts(in.readAll());
    if (parts.all().getFirst() instanceof Class<?> entity) {
      return in.register(detachedProxy(entity, parts.get(1)));
    }
    Object collection = BeanUtils.instantiateClass(COLLECTIONS.get(parts.<Integer>get(0)));
    invoke(collection, "setSnapshot", parts.all().get(1), parts.all().get(2), null);
    return in.register(collection);
  }

  private Object detachedProxy(Class<?> entity, Object id) {
    var failure =
        new IllegalArgumentException("no EntityManagerFactory bean maps " + entity.getName());
    for (Object factory :
        beans.getBeanProvider(optional("jakarta.persistence.EntityManagerFactory"))) {
      try {
        Object sessions =
            call(factory, "unwrap", optional("org.hibernate.engine.spi.SessionFactoryImplementor"));
        return call(HIBERNATE, "createDetachedProxy", sessions, entity, id);
      } catch (RuntimeException e) {
        failure.addSuppressed(e);
      }
    }
    throw failure;
  }

  private static Object call(Object target, String name, @Nullable Object... arguments) {
    return requireNonNull(invoke(target, name, arguments));
  }

  /** Calls the public method with a name and this many parameters. A class has a static method. */
  private static @Nullable Object invoke(
      Object target, String name, @Nullable Object... arguments) {
    Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
    Method method =
        METHODS
            .get(type)
            .computeIfAbsent(
                name,
                _ ->
                    Stream.of(type.getMethods())
                        .filter(each ->
                            each.getName().equals(name)
                                && each.getParameterCount() == arguments.length)
                        .findFirst()
                        .orElseThrow(
                            () -> new IllegalStateException(type + " has no method " + name)));
    return ReflectionUtils.invokeMethod(method, target, arguments);
  }
}
