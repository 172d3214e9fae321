package dev.trimaran.cli.model;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.failure.TrimaranException.Unreachable;

/** The exit codes, which are the same for all subcommands. See docs/reference/cli-usage.md. */
public enum ExitCode {
  /** The operation succeeded. */
  OK(0),
  /** The operation was rejected or failed, and had no effect. */
  FAILED(1),
  /** The command line is invalid. */
  USAGE(2),
  /** No endpoint could be reached. */
  UNREACHABLE(3),
  /** The requested object does not exist or is in the wrong state. */
  NOT_FOUND(4),
  /** No response arrived in time, so the operation may or may not have taken effect. */
  INDEFINITE(5),
  /** Authentication failed, or permission was denied. */
  DENIED(6),
  /** The user interrupted the command with Ctrl-C. */
  INTERRUPTED(130);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  /** Returns the exit code for a failure. */
  public static ExitCode of(TrimaranException failure) {
    return switch (failure) {
      case Denied _ -> DENIED;
      case Unreachable _ -> UNREACHABLE;
      case OutcomeUnknown _ -> INDEFINITE;
      case Rejected rejected ->
          switch (rejected.reason()) {
            case INVALID_INPUT -> USAGE;
            case WRONG_STATE, LOCK_LOST -> NOT_FOUND;
            case INTERRUPTED -> INTERRUPTED;
            case UNAVAILABLE, UNSUPPORTED, FAILED -> FAILED;
          };
    };
  }
}
