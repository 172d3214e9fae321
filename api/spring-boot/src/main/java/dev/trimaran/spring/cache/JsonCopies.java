package dev.trimaran.spring.cache;

import dev.trimaran.client.codec.Encoding;
import dev.trimaran.spring.graph.GraphCodec;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the second copy of a value, in JSON, which lets the Java API read Spring's entries. */
final class JsonCopies {
  private static final Logger LOG = LoggerFactory.getLogger(JsonCopies.class);

  /** JSON repeats the names of fields, so ordinary rows are several times their graph's size. */
  private static final long MAX_GROWTH = 8;

  private static final long ALLOWANCE_BYTES = 16 * 1024;

  private final GraphCodec graphs;

  /** The encoding of each declared type, or empty if Jackson cannot work with the type at all. */
  private final Map<Type, Optional<Encoding>> encodings = new ConcurrentHashMap<>();

  JsonCopies(GraphCodec graphs) {
    this.graphs = graphs;
  }

  /**
   * Returns null if JSON cannot represent this value, would be much larger than its graph, or could
   * expose a transient field through a getter.
   */
  byte @Nullable [] of(Type type, Object value, GraphCodec.Encoded graph) {
    long maxBytes = MAX_GROWTH * graph.bytes().length + ALLOWANCE_BYTES;
    if (graph.hasCycle() || graph.refillsTransients() || graph.treeBytes() > maxBytes) {
      return null;
    }
    Encoding encoding = encodings.computeIfAbsent(type, JsonCopies::encodingOf).orElse(null);
    if (encoding == null) {
      return null;
    }
    try {
      // A value that needed no copy for its own check contains nothing of Hibernate.
      Object copy = graph.copy();
      Object detached = copy == null ? value : copy;
      if (PlainData.matches(type, detached)) {
        return encoding.writeWithin(detached, maxBytes);
      }
      // Other getters could change the caller's value, or return much more than the fields hold.
      if (copy == null) {
        copy = graphs.decode(graph.bytes());
      }
      byte[] json = encoding.writeWithin(copy, maxBytes);
      encoding.checkValue(copy, json);
      return json;
    } catch (RuntimeException | Error e) {
      // The application did not ask for these getters, so even their errors must not fail its call.
      LOG.debug("A value of the type {} is cached without a copy in JSON", type, e);
      return null;
    }
  }

  private static Optional<Encoding> encodingOf(Type type) {
    try {
      return Optional.of(Encoding.of(type));
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      LOG.debug("All values of the type {} are cached without a copy in JSON", type, e);
      return Optional.empty();
    }
  }
}
