package dev.trimaran.events.node.simulation;

import dev.trimaran.events.core.model.CommandResult.Written;
import dev.trimaran.events.core.model.EventCommand;
import org.jspecify.annotations.Nullable;

/** A command that a client retries until it receives a response. */
final class Attempt {

  final EventCommand command;

  /** The number of times that the command was sent. */
  int sent;

  /** The attempt whose response the client is waiting for. */
  int awaited;

  /** Whether an earlier attempt had an unknown outcome. */
  boolean unsure;

  /** The result from a response that was lost. */
  @Nullable Written lost;

  Attempt(EventCommand command) {
    this.command = command;
  }
}
