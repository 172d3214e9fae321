package dev.trimaran.cache.node.differential;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The context for generating a step: the random source, the sequence's counter of unique numbers,
 * and the step's variable bindings.
 */
record DrawContext(Random random, AtomicInteger count, Map<String, List<byte[]>> bound) {

  static DrawContext of(Random random) {
    return new DrawContext(random, new AtomicInteger(), new HashMap<>());
  }

  DrawContext forStep() {
    return new DrawContext(random, count, new HashMap<>());
  }
}
