package dev.trimaran.cache.core.commands.scan;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.store.packed.PackedTable;
import dev.trimaran.cache.core.store.packed.View;

/** A collection whose elements can be sampled at random. */
public interface Sampleable {

  int size();

  /**
   * Selects an element uniformly at random, and points {@code element} and {@code value} at the
   * element and its value. The collection must not be empty.
   */
  void random(Randomness randomness, View element, View value);

  /** Visits all elements. The visitor must not modify the collection. */
  void forEach(PackedTable.Visitor visitor);
}
