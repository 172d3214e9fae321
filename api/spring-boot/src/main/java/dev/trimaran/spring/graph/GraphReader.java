package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads one graph.
 *
 * <p>A set must not hash an element whose fields are still missing, which happens if the element
 * refers back to the set's owner. Sets and maps are therefore filled when the whole cycle has been
 * read. The cycles are the strongly connected components of Tarjan's algorithm.
 */
final class GraphReader {
  private static final int NO_CYCLE = Integer.MAX_VALUE;

  /** In a damaged entry, each of many nested lists can claim all remaining bytes. */
  private static final int MAX_INITIAL_CAPACITY = 32;

  /** An object that is being read, and the reader's state before that object. */
  record Open(int number, int outerLowest, int firstDeferred) {}

  private record Deferred(Phase phase, Runnable action) {}

  final Decoder bytes;
  final Budget budget;
  final Forms forms;
  private final List<Form> usedForms = new ArrayList<>();
  private final List<Object> objects = new ArrayList<>();
  private final List<Deferred> deferred = new ArrayList<>();

  /** Bits are only ever set, because clearing the highest bit scans the whole set. */
  private final BitSet complete = new BitSet();

  /** Each element takes a byte, so all arrays together are no longer than the entry. */
  private int unclaimedElements;

  private int depth;
  private @Nullable StoredHashes storedHashes;

  /** The lowest number of an incomplete object to which the current object refers. */
  private int lowest = NO_CYCLE;

  GraphReader(Forms forms, ByteBuffer encoded) {
    budget = new Budget(encoded.remaining());
    unclaimedElements = encoded.remaining();
    this.forms = forms;
    bytes = new Decoder(encoded);
  }

  @Nullable Object read() throws DecodeException {
    int tag = Math.toIntExact(bytes.varint());
    return switch (tag) {
      case GraphWriter.NULL -> null;
      case GraphWriter.REFERENCE -> {
        int number = Math.toIntExact(bytes.varint());
        lowest = complete.get(number) ? lowest : Math.min(lowest, number);
        yield objects.get(number);
      }
      case GraphWriter.NEW_FORM -> {
        usedForms.add(forms.named(bytes.string(), bytes.varint()));
        yield read(usedForms.getLast());
      }
      default -> {
        int number = tag - GraphWriter.FIRST_FORM;
        yield read(forms.isLocal ? forms.numbered(number) : usedForms.get(number));
      }
    };
  }

  private Object read(Form form) throws DecodeException {
    if (depth == GraphWriter.MAX_DEPTH) {
      throw new IllegalArgumentException("the entry is nested too deeply");
    }
    if (form instanceof ScalarForm scalar && !isInCycle()) {
      return scalar.read(this); // Most values take this branch, which avoids a virtual call.
    }
    int outerLowest = lowest;
    lowest = NO_CYCLE;
    depth++;
    Object value = form.read(this);
    depth--;
    lowest = Math.min(lowest, outerLowest);
    return value;
  }

  void checkStoredHashes(Object copy) {
    if (storedHashes == null) {
      storedHashes = new StoredHashes(forms.isLocal);
    }
    storedHashes.check(copy);
  }

  int readArrayLength() throws DecodeException {
    int length = bytes.count(1);
    if (length > unclaimedElements) {
      throw new IllegalArgumentException("the entry is too short for its arrays");
    }
    unclaimedElements -= length;
    return length;
  }

  List<@Nullable Object> readAll() throws DecodeException {
    int count = bytes.count(1);
    List<@Nullable Object> values = new ArrayList<>(Math.min(count, MAX_INITIAL_CAPACITY));
    for (int i = 0; i < count; i++) {
      values.add(read());
    }
    return values;
  }

  /** Numbers an object that was constructed from its parts, and returns it. */
  Object register(Object value) {
    if (!isInCycle()) {
      complete.set(objects.size());
    }
    objects.add(value);
    return value;
  }

  /** Numbers an object before its parts are read, so that the parts can refer to it. */
  Open open(Object value) {
    var open = new Open(objects.size(), lowest, deferred.size());
    objects.add(value);
    lowest = NO_CYCLE;
    return open;
  }

  /** Makes later references to an object return its replacement. */
  void replace(Open open, Object replacement) {
    objects.set(open.number, replacement);
  }

  /** Returns whether the parts of the current object refer to an object that is incomplete. */
  boolean isInCycle() {
    return lowest != NO_CYCLE;
  }

  /** Runs an action once all objects that the current object refers to have their fields. */
  void defer(Phase phase, Runnable action) {
    if (isInCycle()) {
      deferred.add(new Deferred(phase, action));
    } else {
      action.run();
    }
  }

  Object close(Open open) {
    if (lowest >= open.number) {
      if (deferred.size() > open.firstDeferred) {
        List<Deferred> due = deferred.subList(open.firstDeferred, deferred.size());
        due.sort(Comparator.comparing(Deferred::phase));
        due.forEach(each -> each.action.run());
        due.clear();
      }
      complete.set(open.number, objects.size());
      lowest = NO_CYCLE;
    }
    lowest = Math.min(lowest, open.outerLowest);
    return objects.get(open.number);
  }
}
