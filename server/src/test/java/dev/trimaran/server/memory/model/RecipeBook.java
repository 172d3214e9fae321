package dev.trimaran.server.memory.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The operations of one protocol, and their recipes. A book connects only when one of its steps
 * runs. After a node has exited, the oracle continues with an empty node and new books.
 */
public interface RecipeBook extends AutoCloseable {

  /** Returns all operations, from the server's command table, service descriptors or routes. */
  Set<String> operations();

  /** Returns the operations that need no recipe, each with the reason why its memory is bounded. */
  Map<String, String> bounded();

  List<Recipe> recipes();

  /** Fills this protocol's store nearly to its limit. All books do so before the first recipe. */
  default void fill() throws Exception {}

  /** Checks a small request and a sample of the data. This runs after each recipe of any book. */
  void checkSmallRequest() throws Exception;

  /** Checks all data that {@link #fill} has written. This runs after the last recipe. */
  default void checkData() throws Exception {}

  @Override
  default void close() {}
}
