package dev.trimaran.spring.cache;

import dev.trimaran.base.value.Codec;
import dev.trimaran.spring.graph.GraphCodec;
import dev.trimaran.spring.graph.UncacheableException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes the values of the local cache. Java serialization is preferred, because it supports more
 * of the JDK's classes. The fields are copied instead if serialization fails or changes the value.
 */
record LocalValues(ValueCodec serialization, GraphCodec graphs) implements Codec<Object> {
  /** Precedes a graph. A serialization stream starts with 0xAC. */
  private static final byte GRAPH = 0;

  LocalValues {
    graphs = graphs.local();
  }

  @Override
  public byte[] encode(Object value) {
    byte[] serialized = null;
    try {
      byte[] bytes = serialization.encode(value);
      Object copy = serialization.decode(bytes);
      serialized = bytes;
      if (GraphCodec.checkSerialized(value, copy, false)) {
        return serialized;
      }
    } catch (RuntimeException | StackOverflowError | InternalError | LinkageError ignored) {
      // If the fields cannot be copied either, that failure names the field.
    }
    try {
      byte[] graph = graphs.encode(value);
      return ByteBuffer.allocate(1 + graph.length).put(GRAPH).put(graph).array();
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
    return bytes[0] == GRAPH
        ? graphs.decode(Arrays.copyOfRange(bytes, 1, bytes.length))
        : serialization.decode(bytes);
  }
}
