package dev.trimaran.learn.show;

/** What has happened to a show. */
public sealed interface ShowEvent {

  /** The sale has begun, with so many seats. */
  record Opened(int seats) implements ShowEvent {}

  /** Seats are taken. */
  record Reserved(String id, int seats) implements ShowEvent {}

  /** The seats of a reservation are free again. */
  record Cancelled(String id, int seats) implements ShowEvent {}

  /** The hall now has so many seats in all. */
  record Resized(int seats) implements ShowEvent {}
}
