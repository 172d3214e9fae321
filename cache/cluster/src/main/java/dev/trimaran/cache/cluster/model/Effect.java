package dev.trimaran.cache.cluster.model;

/** An action that a cluster node asks of its shell. The shell performs effects in order. */
public sealed interface Effect {

  /** Sends a frame to the bus with this address. The frame may be lost. */
  record Send(String address, Bus.Channel channel, byte[] frame) implements Effect {}

  /** Proposes a command to the table's Raft group. Only voters do this. The command may be lost. */
  record Propose(byte[] command) implements Effect {}

  /** Like {@link Propose}, for a command that another node has sent. It is never relayed again. */
  record ProposeRelayed(byte[] command) implements Effect {}

  /** Durably records the cluster that the data directory belongs to. */
  record StoreClusterId(long id) implements Effect {}

  /** Logs a message. */
  record Info(String text) implements Effect {}

  /** Logs a warning. */
  record Warn(String text) implements Effect {}

  /** Stops the node because it cannot be part of the cluster. The reason says what to do. */
  record Refused(String reason) implements Effect {}

  /** Stops the node because it was removed from the cluster. */
  record Removed() implements Effect {}

  /** Asks for another {@link Input.Flush} as soon as the shell has polled its sockets. */
  record FlushAgain() implements Effect {}

  /** Asks for an {@link Input.BackgroundStep}. */
  record ScheduleBackgroundStep() implements Effect {}
}
