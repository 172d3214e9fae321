package dev.trimaran.spring.cache;

import dev.trimaran.spring.graph.UncacheableException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.support.NullValue;

/** Reports the keys and values that one cache could not keep. */
final class Uncacheables {
  private static final Logger LOG = LoggerFactory.getLogger(CacheAdapter.class);

  final LongAdder count = new LongAdder();
  private final String cache;
  private final CachePolicy policy;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  Uncacheables(String cache, CachePolicy policy) {
    this.cache = cache;
    this.policy = policy;
  }

  /**
   * Spring does not pass the method to a cache, so this names all methods that can return the
   * value.
   */
  void report(Object value, UncacheableException cause) {
    count.increment();
    String methods =
        policy.types().of(cache).stream()
            .filter(declared ->
                value instanceof NullValue || declared.type().toClass().isInstance(value))
            .map(CacheTypes.Declared::origin)
            .collect(Collectors.joining(" or "));
    boolean fails = policy.properties().failOnUncacheable();
    if (fails || warned.add(methods)) {
      String message =
          "the cache '%s' cannot store %s: %s"
                  .formatted(
                      cache,
                      methods.isEmpty() ? "a value" : "the result of " + methods,
                      cause.getMessage())
              + "; use plain data there, select a key as in key = \"#user.id\","
              + " or define a Codec bean for the value";
      if (fails) {
        throw new IllegalArgumentException(message, cause);
      }
      LOG.warn("Such calls are not cached, because {}", message);
    }
  }
}
