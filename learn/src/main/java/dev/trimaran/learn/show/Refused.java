package dev.trimaran.learn.show;

/** A command breaks a rule of the show. */
public final class Refused extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public Refused(String why) {
    super(why, null, false, false);
  }
}
