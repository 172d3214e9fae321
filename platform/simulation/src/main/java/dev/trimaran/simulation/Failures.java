package dev.trimaran.simulation;

import dev.trimaran.base.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The event loops that stopped because of an exception. */
public final class Failures {

  /** An exception that stopped an event loop. */
  public record Failure(NodeId node, String loop, Throwable cause) {}

  private final List<Failure> all = new ArrayList<>();

  Failures() {}

  /** Returns all failures so far, oldest first. */
  public List<Failure> all() {
    return Collections.unmodifiableList(all);
  }

  void add(Failure failure) {
    all.add(failure);
  }
}
