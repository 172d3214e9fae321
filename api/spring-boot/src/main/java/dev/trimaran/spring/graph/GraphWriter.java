package dev.trimaran.spring.graph;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.Encoder;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes one graph. Each value starts with a tag: null, a reference to an earlier object, the name
 * and shape of a new form, or the number of an earlier form. A local entry uses the numbers of
 * {@link Forms} instead of names.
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

  /**
   * The reader needs more stack than the writer, so only reading shows that a deeper graph fits.
   */
  private static final int MAX_EXACT_DEPTH = 100;

  private static final long OPEN = -1;

  /** Nested shared parts grow exponentially as a tree, so the sum must not overflow. */
  private static final long MAX_SAVED_BYTES = 1L << 50;

  final Encoder bytes = new Encoder(64);
  final Forms forms;
  private final IdentityHashMap<Form, Integer> formNumbers;
  private final IdentityHashMap<Object, Integer> objectNumbers = new IdentityHashMap<>(4);

  /** The size as a tree of each numbered object, or {@link #OPEN} while it is being written. */
  private final List<Long> treeSizes = new ArrayList<>();

  /** The bytes that the references so far have saved. */
  private long savedBytes;

  private boolean hasCycle;
  private boolean refillsTransients;
  private int depth;

  /** Whether to stop at an object for which Java serialization is preferable. */
  private boolean mayDecline;

  private Fidelity fidelity = Fidelity.EXACT;
  private boolean isImmutable = true;

  GraphWriter(Forms forms, boolean mayDecline) {
    this.forms = forms;
    this.mayDecline = mayDecline;
    formNumbers = new IdentityHashMap<>(forms.isLocal ? 0 : 16);
  }

  /** Writes a value. A failure reports {@code step} as part of its path. */
  void write(@Nullable Object original, String step) {
    if (original == null || hasDeclined()) {
      bytes.varint(NULL);
      return;
    }
    Object value = LazyAssociations.withoutProxy(original);
    if (value != original || depth > MAX_EXACT_DEPTH) {
      fidelity = fidelity.worse(Fidelity.UNCERTAIN);
    }
    try {
      Forms.Choice choice = forms.of(value);
      Integer earlier = numberOf(value, choice.form());
      if (earlier != null) {
        writeReference(earlier);
        return;
      }
      begin(value, choice);
      long start = treeBytes();
      int firstNumber = treeSizes.size();
      if (!hasDeclined()) {
        choice.form().write(value, this);
      }
      end(value, firstNumber, start);
    } catch (UncacheableException e) {
      throw e.inside(step);
    }
  }

  /** Avoids the identity hash code of a scalar, which costs more than writing the scalar. */
  private @Nullable Integer numberOf(Object value, Form form) {
    boolean mayBeNumbered = true;
    if (form instanceof ScalarForm) {
      mayBeNumbered = forms.isLocal && ScalarForm.isNumberedLocally(value);
    } else if (form instanceof LocalScalar) {
      mayBeNumbered = LocalScalar.isLarge(value);
    }
    return mayBeNumbered ? objectNumbers.get(value) : null;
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
  private void begin(Object value, Forms.Choice choice) {
    depth++;
    if (depth > MAX_DEPTH) {
      throw new UncacheableException(TOO_DEEP, null);
    }
    Form form = choice.form();
    fidelity = fidelity.worse(choice.fidelity()).worse(form.fidelity(value));
    isImmutable &= choice.isImmutable();
    refillsTransients |= form instanceof ObjectForm object && object.refillsTransients;
    Integer number = forms.isLocal ? Integer.valueOf(choice.number()) : formNumbers.get(form);
    if (number == null) {
      formNumbers.put(form, formNumbers.size());
      bytes.varint(NEW_FORM).string(form.name()).varint(form.shape());
    } else {
      bytes.varint((long) FIRST_FORM + number);
    }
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
    Integer earlier = objectNumbers.put(value, treeSizes.size());
    if (earlier != null) {
      // A cycle has duplicated an object that can only be constructed after its parts.
      fidelity = Fidelity.PREFERS_SERIALIZATION;
    }
    treeSizes.add(OPEN);
  }

  private long treeBytes() {
    return bytes.size() + savedBytes;
  }

  /** Writes the empty value of a field. Only a comparison can show that a hit is still right. */
  void withhold(Field field) {
    fidelity = fidelity.worse(Fidelity.UNCERTAIN);
    write(ObjectForm.emptyValue(field), "");
  }

  /** Makes the writer complete the graph, because Java serialization would fail. */
  void ruleOutSerialization() {
    mayDecline = false;
  }

  /** Returns whether the writer has stopped, which leaves the bytes incomplete. */
  boolean hasDeclined() {
    return mayDecline && fidelity == Fidelity.PREFERS_SERIALIZATION;
  }

  /** Returns whether the bytes are certain to decode to an equal graph. */
  boolean isExact() {
    // With several class loaders, a name can select another class than the one that was written.
    return fidelity == Fidelity.EXACT
        && (forms.isLocal
            || formNumbers.keySet().stream()
                .allMatch(form -> forms.named(form.name(), form.shape()) == form));
  }

  GraphCodec.Encoded result(@Nullable Object copy) {
    return new GraphCodec.Encoded(
        bytes.copy(), hasCycle, treeBytes(), isImmutable, refillsTransients, copy);
  }
}
