package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.session.Consistency;

/**
 * What the engine must report to the other nodes of its cluster, and what it must leave to them.
 */
public interface OtherNodes {

  /** For a node alone. */
  OtherNodes NONE = new OtherNodes() {};

  /** Whether other nodes have other keys. */
  default boolean isSpread() {
    return false;
  }

  /** A key has changed, of which their clients may have copies. */
  default void modified(View key) {}

  /** Databases were emptied. */
  default void flushed() {}

  /** Throws the error for a script's request that leaves the keys of its slot. */
  default void checkInScript(Arguments script, CommandSpec spec, Arguments request) {}

  /** The levels of clients that have asked for none. */
  default Consistency usualConsistency() {
    return Consistency.USUAL;
  }
}
