package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Node;
import java.io.IOException;
import java.util.BitSet;

/** One of the three systems. A failed request throws an I/O or gRPC exception. */
interface Store extends Load, AutoCloseable {

  /** Fills the store so far that a burst can reach its limit. */
  void fill(Retries retries) throws InterruptedException;

  /** Returns how many items of {@link #fill} a node has lost. */
  long countMissingFill(Node node) throws IOException;

  /** Makes one attempt to store a number. */
  void write(Node node, int number) throws IOException;

  /** Returns the stored numbers, all of which are below {@code limit}. */
  BitSet read(Node node, int limit) throws IOException;

  /** Deletes what bursts have stored, as the operator of a full store would. */
  default void freeSpace(Node node) throws IOException {}

  /** Writes a large value, which a node that has recovered must accept. */
  void writeLarge(Node node) throws IOException;

  @Override
  default void close() {}
}
