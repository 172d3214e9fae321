package dev.trimaran.learn.show;

/** Thrown to reject a command that violates a rule of the show. */
public final class Refused extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public Refused(String reason) {
    super(reason, null, false, false);
  }
}
