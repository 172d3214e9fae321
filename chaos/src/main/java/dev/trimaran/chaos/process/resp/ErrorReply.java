package dev.trimaran.chaos.process.resp;

import java.io.IOException;

/** A server has answered with an error. The connection goes on. */
public final class ErrorReply extends IOException {

  private static final long serialVersionUID = 1L;

  private final String text;

  ErrorReply(String text) {
    super("the server returned an error: " + text);
    this.text = text;
  }

  /** As the server wrote it, beginning with its code. */
  public String text() {
    return text;
  }
}
