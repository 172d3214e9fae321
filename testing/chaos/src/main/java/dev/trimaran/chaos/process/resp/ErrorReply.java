package dev.trimaran.chaos.process.resp;

import java.io.IOException;

/** An error reply from the server. The connection remains usable. */
public final class ErrorReply extends IOException {

  private static final long serialVersionUID = 1L;

  private final String text;

  ErrorReply(String text) {
    super("the server returned an error: " + text);
    this.text = text;
  }

  /** Returns the server's error text, starting with the error code. */
  public String text() {
    return text;
  }
}
