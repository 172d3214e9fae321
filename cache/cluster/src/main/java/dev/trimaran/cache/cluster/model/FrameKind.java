package dev.trimaran.cache.cluster.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first byte of a frame; new kinds go at the end. */
public enum FrameKind {
  /** Asks for a {@link #PONG}. */
  PING,
  PONG,
  /** Its sender's loop is busy, not dead. */
  ALIVE,
  /** Nothing but the header: its receiver sends its table if that is newer. */
  HELLO,
  TABLE,
  /** A command for the table, to a voter. */
  PROPOSAL,
  GOSSIP,
  /** A part of the link that carries effects. */
  STREAM,
  /** A part of the link that carries requests of clients. */
  CLIENTS,
  /** How far a copy has come. */
  ACKNOWLEDGEMENT,
  /** A copy misses its primary. */
  MISSING,
  FENCE,
  FENCED,
  /** A node has data that nobody streams to. */
  UNUSED;

  private static final List<FrameKind> ALL = List.of(values());

  /** The kind of that number; null for one of a later release. */
  public static @Nullable FrameKind of(int number) {
    return number < ALL.size() ? ALL.get(number) : null;
  }
}
