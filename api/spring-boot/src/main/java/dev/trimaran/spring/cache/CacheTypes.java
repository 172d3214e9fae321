package dev.trimaran.spring.cache;

import dev.trimaran.spring.graph.GraphCodec;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the value types of each cache in the return types of the methods that fill it. Spring
 * passes no type to a cache, and the stored data must never select a class.
 */
final class CacheTypes {
  /** Ends the recursion for a type such as {@code T extends Comparable<T>}. */
  private static final int MAX_DEPTH = 16;

  /** A cache's type, and the method or property that declares it. */
  record Declared(ResolvableType type, String origin) {}

  private final ConfigurableListableBeanFactory beans;
  private final Map<String, List<Declared>> types = new ConcurrentHashMap<>();

  /** Knows the classes of all declared types. */
  final GraphCodec graphs;

  CacheTypes(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    graphs = new GraphCodec(beans);
  }

  void declare(String cache, ResolvableType type, String origin) {
    Declared added = new Declared(resolve(type, 0), origin);
    graphs.declare(added.type().getType());
    types.merge(
        cache,
        List.of(added),
        (known, more) ->
            known.stream().anyMatch(each -> each.toString().equals(added.toString()))
                ? known
                : Stream.concat(known.stream(), more.stream()).toList());
  }

  /** Returns the types of a cache. There are none if no annotation or property names the cache. */
  List<Declared> of(String cache) {
    if (!types.containsKey(cache)) {
      scan(); // The class of a lazy bean may have been unknown at startup.
    }
    return types.computeIfAbsent(cache, _ -> List.of());
  }

  /**
   * Inspects all beans without creating any, and returns the names of the caches that they fill.
   */
  Set<String> scan() {
    visit((cache, declared) -> declare(cache, declared.type(), declared.origin()));
    return Set.copyOf(types.keySet());
  }

  /**
   * Reports the caches of annotated methods. Until a bean exists, only its declared class is known.
   */
  void visit(BiConsumer<String, Declared> visitor) {
    List<CacheOperationSource> sources =
        beans.getBeanProvider(CacheAspectSupport.class).stream()
            .map(CacheAspectSupport::getCacheOperationSource)
            .filter(Objects::nonNull)
            .toList();
    for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
      for (Class<?> type : classesOf(name)) {
        sources.stream()
            .filter(source -> source.isCandidateClass(type))
            .forEach(source -> visit(type, source, visitor));
      }
    }
  }

  private List<Class<?>> classesOf(String name) {
    Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
    if (bean == null || !AopUtils.isJdkDynamicProxy(bean)) {
      Class<?> type = beans.getType(name, false);
      return type == null ? List.of() : List.of(ClassUtils.getUserClass(type));
    }
    // A proxy, such as an HTTP service client, can have interfaces that no target implements.
    Class<?> target = AopProxyUtils.ultimateTargetClass(bean);
    return Stream.concat(
            Stream.of(target),
            Stream.of(bean.getClass().getInterfaces())
                .filter(type -> !type.isAssignableFrom(target)))
        .toList();
  }

  private void visit(
      Class<?> type, CacheOperationSource source, BiConsumer<String, Declared> visitor) {
    MethodIntrospector.MetadataLookup<Collection<CacheOperation>> lookup =
        method ->
            method.getReturnType() == void.class
                    || Modifier.isStatic(method.getModifiers())
                    || ReflectionUtils.isObjectMethod(method)
                ? null
                : source.getCacheOperations(method, type);
    MethodIntrospector.selectMethods(type, lookup)
        .forEach((method, operations) -> {
          var declared =
              new Declared(
                  stored(ResolvableType.forMethodReturnType(method, type)),
                  ClassUtils.getQualifiedMethodName(method, type));
          for (CacheOperation operation : operations) {
            if (operation instanceof CacheEvictOperation) {
              continue;
            }
            // A resolver can choose any cache, so its method contributes only its classes.
            graphs.declare(resolve(declared.type(), 0).getType());
            if (operation.getCacheResolver().isEmpty()) {
              operation.getCacheNames().forEach(cache -> visitor.accept(cache, declared));
            }
          }
        });
  }

  /** Removes the one wrapper that Spring removes before it stores a result. */
  private static ResolvableType stored(ResolvableType returned) {
    if (returned.toClass() == Optional.class || returned.toClass() == CompletableFuture.class) {
      return returned.getGeneric();
    }
    ReactiveAdapter reactive =
        ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned.toClass());
    if (reactive == null) {
      return returned;
    }
    return reactive.isMultiValue()
        ? ResolvableType.forClassWithGenerics(List.class, resolve(returned.getGeneric(), 0))
        : returned.getGeneric();
  }

  /**
   * Replaces type variables, wildcards and primitives with classes. An unknown part becomes {@code
   * Object}.
   */
  private static ResolvableType resolve(ResolvableType type, int depth) {
    Class<?> raw =
        depth > MAX_DEPTH ? Object.class : ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
    ResolvableType[] arguments = new ResolvableType[raw.getTypeParameters().length];
    Arrays.setAll(arguments, i -> resolve(type.getGeneric(i), depth + 1));
    return arguments.length == 0
        ? ResolvableType.forClass(raw)
        : ResolvableType.forClassWithGenerics(raw, arguments);
  }
}
