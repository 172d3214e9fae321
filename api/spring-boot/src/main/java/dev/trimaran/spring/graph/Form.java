package dev.trimaran.spring.graph;

import dev.trimaran.base.codec.DecodeException;

/** The encoding of one class, or of several classes that are read back as one. */
interface Form {
  /** Identifies the form in the data. */
  String name();

  /** Returns a hash of the class's fields, or 0 if the encoding does not depend on the fields. */
  default long shape() {
    return 0;
  }

  /** Returns what an object's content implies, in addition to {@link Fidelity#of its class}. */
  default Fidelity fidelity(Object value) {
    return Fidelity.EXACT;
  }

  void write(Object value, GraphWriter out);

  Object read(GraphReader in) throws DecodeException;
}
