package dev.trimaran.server.dashboard;

/** Thrown to reject a dashboard request. The message is shown to the user. */
final class RejectedRequestException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int status;

  RejectedRequestException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}
