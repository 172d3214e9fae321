package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.Encoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes one graph. Each value starts with a tag: null, a reference to an earlier object, the name
 * and shape of a new form, or the number of an earlier form.
 */
final class GraphWriter {
  static final int NULL = 0;
  static final int REFERENCE = 1;
  static final int NEW_FORM = 2;
  static final int FIRST_FORM = 3;

  /** The longest chain of references that is followed. */
  static final int MAX_DEPTH = 1000;

  static final String TOO_DEEP =
      " is nested more than " + MAX_DEPTH + " levels deep, or too deeply for the thread's stack";

  private static final long OPEN = -1;

  /** Nested shared parts grow exponentially as a tree, so the sum must not overflow. */
  private static final long MAX_SAVED_BYTES = 1L << 50;

  final Encoder bytes = new Encoder(256);
  final Forms forms;
  private final Map<String, Integer> formNumbers = new HashMap<>();
  private final IdentityHashMap<Object, Integer> objectNumbers = new IdentityHashMap<>();

  /** The size as a tree of each numbered object, or {@link #OPEN} while it is being written. */
  private final List<Long> treeSizes = new ArrayList<>();

  /** The bytes that the references so far have saved. */
  private long savedBytes;

  private boolean hasCycle;
  private int depth;

  GraphWriter(Forms forms) {
    this.forms = forms;
  }

  /** Writes a value. A failure reports {@code step} as part of its path. */
  void write(@Nullable Object original, String step) {
    if (original == null) {
      bytes.varint(NULL);
      return;
    }
    Object value = LazyAssociations.withoutProxy(original);
    Integer earlier = objectNumbers.get(value);
    if (earlier != null) {
      writeReference(earlier);
      return;
    }
    try {
      Form form = begin(value);
      long start = treeBytes();
      int firstNumber = treeSizes.size();
      form.write(value, this);
      end(value, firstNumber, start);
    } catch (UncacheableException e) {
      throw e.inside(step);
    }
  }

  private void writeReference(int number) {
    bytes.varint(REFERENCE).varint(number);
    if (treeSizes.get(number) == OPEN) {
      hasCycle = true;
    } else {
      savedBytes = Math.min(MAX_SAVED_BYTES, savedBytes + treeSizes.get(number));
    }
  }

  /** Writes the tag. A separate method keeps the stack frames of the recursion small. */
  private Form begin(Object value) {
    depth++;
    if (depth > MAX_DEPTH) {
      throw new UncacheableException(TOO_DEEP, null);
    }
    Form form = forms.of(value);
    Integer number = formNumbers.putIfAbsent(form.name(), formNumbers.size());
    if (number == null) {
      bytes.varint(NEW_FORM).string(form.name()).varint(form.shape());
    } else {
      bytes.varint((long) FIRST_FORM + number);
    }
    return form;
  }

  private void end(Object value, int firstNumber, long start) {
    if (treeSizes.size() > firstNumber) {
      treeSizes.set(requireNonNull(objectNumbers.get(value)), treeBytes() - start);
    }
    depth--;
  }

  void writeAll(List<? extends @Nullable Object> values, String step) {
    bytes.varint(values.size());
    for (Object value : values) {
      write(value, step);
    }
  }

  /** Numbers an object for later references. The reader must number it at the same point. */
  void register(Object value) {
    objectNumbers.put(value, treeSizes.size());
    treeSizes.add(OPEN);
  }

  private long treeBytes() {
    return bytes.size() + savedBytes;
  }

  GraphCodec.Encoded result() {
    return new GraphCodec.Encoded(bytes.copy(), hasCycle, treeBytes());
  }
}
