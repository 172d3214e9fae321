package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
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

  /** An object that is being read, and the reader's state before that object. */
  record Open(int number, int outerLowest, int firstDeferred) {}

  final Decoder bytes;
  final Forms forms;
  private final List<Form> usedForms = new ArrayList<>();
  private final List<Object> objects = new ArrayList<>();
  private final BitSet incomplete = new BitSet();
  private final List<Runnable> deferred = new ArrayList<>();

  /** The lowest number of an incomplete object to which the innermost open object refers. */
  private int lowest = NO_CYCLE;

  GraphReader(Forms forms, byte[] encoded) {
    this.forms = forms;
    bytes = new Decoder(ByteBuffer.wrap(encoded));
  }

  @Nullable Object read() throws DecodeException {
    int tag = Math.toIntExact(bytes.varint());
    return switch (tag) {
      case GraphWriter.NULL -> null;
      case GraphWriter.REFERENCE -> {
        int number = Math.toIntExact(bytes.varint());
        lowest = incomplete.get(number) ? Math.min(lowest, number) : lowest;
        yield objects.get(number);
      }
      case GraphWriter.NEW_FORM -> {
        usedForms.add(forms.named(bytes.string(), bytes.varint()));
        yield usedForms.getLast().read(this);
      }
      default -> usedForms.get(tag - GraphWriter.FIRST_FORM).read(this);
    };
  }

  List<@Nullable Object> readAll() throws DecodeException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int remaining = bytes.count(1); remaining > 0; remaining--) {
      values.add(read());
    }
    return values;
  }

  /** Numbers an object that was constructed from its parts, and returns it. */
  Object register(Object value) {
    incomplete.set(objects.size(), lowest != NO_CYCLE);
    objects.add(value);
    return value;
  }

  /** Numbers an object before its parts are read, so that the parts can refer to it. */
  Open open(Object value) {
    var open = new Open(objects.size(), lowest, deferred.size());
    incomplete.set(objects.size());
    objects.add(value);
    lowest = NO_CYCLE;
    return open;
  }

  /** Runs an action once all objects that the innermost open object refers to have their fields. */
  void defer(Runnable action) {
    deferred.add(action);
  }

  Object close(Open open) {
    if (lowest >= open.number) {
      List<Runnable> due = deferred.subList(open.firstDeferred, deferred.size());
      due.forEach(Runnable::run);
      due.clear();
      incomplete.clear(open.number, objects.size());
      lowest = NO_CYCLE;
    }
    lowest = Math.min(lowest, open.outerLowest);
    return objects.get(open.number);
  }
}
