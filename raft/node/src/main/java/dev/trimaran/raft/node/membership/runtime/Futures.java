package dev.trimaran.raft.node.membership.runtime;

import java.util.concurrent.CompletionException;

/** Unwraps the failures of futures. */
final class Futures {

  private Futures() {}

  static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }
}
