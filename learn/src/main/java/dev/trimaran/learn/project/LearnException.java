package dev.trimaran.learn.project;

/** Thrown when a subcommand cannot continue. The message gives the reason and the next step. */
public final class LearnException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public LearnException(String message) {
    super(message);
  }
}
