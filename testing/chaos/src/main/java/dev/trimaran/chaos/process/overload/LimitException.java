package dev.trimaran.chaos.process.overload;

import java.io.IOException;

/** A Redis or HTTP request was rejected because of a limit. */
final class LimitException extends IOException {

  private static final long serialVersionUID = 1L;

  LimitException(String message) {
    super(message);
  }
}
