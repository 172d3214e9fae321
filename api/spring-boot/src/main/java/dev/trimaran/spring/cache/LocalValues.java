package dev.trimaran.spring.cache;

import dev.trimaran.base.value.Codec;
import dev.trimaran.spring.graph.GraphCodec;
import dev.trimaran.spring.graph.UncacheableException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * Encodes the values of the local cache. Copying the fields is fastest, but Java serialization
 * supports more of the JDK's classes. Each is the fallback of the other.
 */
final class LocalValues implements Codec<Object> {
  /** Precedes a graph. A serialization stream starts with 0xAC. */
  private static final byte GRAPH = 0;

  /** Precedes a graph of which callers can share one copy. */
  private static final byte IMMUTABLE_GRAPH = 1;

  private final ValueCodec serialization;
  private final GraphCodec graphs;
  private final SharedCopies sharedCopies = new SharedCopies(this::decodeGraph);

  LocalValues(ValueCodec serialization, GraphCodec graphs) {
    this.serialization = serialization;
    this.graphs = graphs.local();
  }

  @Override
  public byte[] encode(Object value) {
    GraphCodec.Encoded graph;
    try {
      graph = graphs.writeOrDecline(value);
    } catch (UncacheableException e) {
      return serialize(
          value,
          () -> {
            throw e;
          });
    }
    return graph == null ? serialize(value, () -> graphs.write(value)) : entryOf(graph);
  }

  private static byte[] entryOf(GraphCodec.Encoded graph) {
    byte[] entry = new byte[1 + graph.bytes().length];
    entry[0] = graph.isImmutable() ? IMMUTABLE_GRAPH : GRAPH;
    System.arraycopy(graph.bytes(), 0, entry, 1, graph.bytes().length);
    return entry;
  }

  private byte[] serialize(Object value, Supplier<GraphCodec.Encoded> fallback) {
    byte[] serialized = null;
    try {
      byte[] bytes = serialization.encode(value);
      Object copy = serialization.decode(bytes);
      serialized = bytes;
      if (GraphCodec.checkSerialized(value, copy, false)) {
        return serialized;
      }
    } catch (RuntimeException | StackOverflowError | InternalError | LinkageError _) {
      // If the fields cannot be copied either, that failure names the field.
    }
    try {
      return entryOf(fallback.get());
    } catch (UncacheableException e) {
      if (serialized == null || !worksWithoutTransients(value, serialized)) {
        throw e;
      }
      return serialized; // The class has declared that it can do without its transient fields.
    }
  }

  /** A difference alone is no obstacle, because an object such as a lock never equals its copy. */
  private boolean worksWithoutTransients(Object value, byte[] serialized) {
    try {
      GraphCodec.checkSerialized(value, serialization.decode(serialized), true);
      return true;
    } catch (RuntimeException | StackOverflowError | InternalError | LinkageError e) {
      return !(e instanceof UncacheableException);
    }
  }

  @Override
  public Object decode(byte[] bytes) {
    return switch (bytes[0]) {
      case GRAPH -> decodeGraph(bytes);
      case IMMUTABLE_GRAPH -> sharedCopies.of(bytes);
      default -> serialization.decode(bytes);
    };
  }

  private Object decodeGraph(byte[] entry) {
    return graphs.decode(ByteBuffer.wrap(entry, 1, entry.length - 1));
  }
}
