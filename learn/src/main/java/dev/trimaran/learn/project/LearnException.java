package dev.trimaran.learn.project;

/**
 * Thrown when a {@code trimaran learn} subcommand cannot continue. The message gives the reason and
 * tells the user what to do next.
 */
public final class LearnException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public LearnException(String message) {
    super(message);
  }
}
