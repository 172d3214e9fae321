package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.store.packed.View;

/**
 * The engine's interface to the rest of its cluster. The engine uses this interface to report
 * changes to other nodes, and to make checks that depend on the cluster.
 */
public interface OtherNodes {

  /** The implementation for a standalone node. */
  OtherNodes NONE = new OtherNodes() {};

  /** Returns whether the cluster is sharded, so that other nodes store different keys. */
  default boolean isSharded() {
    return false;
  }

  /** Returns a sentence on how to give the cluster more memory, or an empty string. */
  default String growthAdvice() {
    return "";
  }

  /** Reports a changed key, which clients of other nodes may have cached. */
  default void modified(View key) {}

  /** Reports that databases were flushed. */
  default void flushed() {}

  /**
   * Throws the error reply if a request sent by a script accesses a key outside the hash slot of
   * the script's declared keys.
   */
  default void checkInScript(Arguments script, CommandSpec spec, Arguments request) {}

  /** Returns the consistency levels for clients that have not set their own. */
  default Consistency defaultConsistency() {
    return Consistency.DEFAULT;
  }
}
