package dev.trimaran.learn.show;

/** An event in the history of a show. */
public sealed interface ShowEvent {

  /** The sale was opened with the given number of seats. */
  record Opened(int seats) implements ShowEvent {}

  /** Seats were reserved under the given ID. */
  record Reserved(String id, int seats) implements ShowEvent {}

  /** A reservation was canceled, and its seats are free again. */
  record Cancelled(String id, int seats) implements ShowEvent {}

  /** The total number of seats was changed to {@code seats}. */
  record Resized(int seats) implements ShowEvent {}
}
