package dev.trimaran.spring.graph;

/** The order of the work that must wait until all objects of a cycle have their fields. */
enum Phase {
  FILL,
  RESTORE,
  CHECK
}
