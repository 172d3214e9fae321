package dev.trimaran.chaos.process.overload;

import java.util.List;
import java.util.function.Consumer;

/** The ways to overload one protocol. Each only starts the clients of a burst, and returns. */
interface Load {

  /** A named way to overload a node. */
  record Shape(String name, Consumer<Burst> start) {}

  String name();

  List<Shape> shapes();

  /** Starts clients that request much data and never read it. */
  void stall(Burst burst);
}
