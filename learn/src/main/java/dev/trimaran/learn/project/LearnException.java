package dev.trimaran.learn.project;

/** A command can't do its work. The message says why, and what to do next. */
public final class LearnException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public LearnException(String message) {
    super(message);
  }
}
