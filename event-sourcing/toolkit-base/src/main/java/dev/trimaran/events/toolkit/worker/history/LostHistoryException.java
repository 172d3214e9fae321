package dev.trimaran.events.toolkit.worker.history;

/** The log contradicts a {@link History}. The message continues a sentence about the reader. */
public final class LostHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  LostHistoryException(History history, String difference) {
    super("has read all events before position " + history.end() + ", but " + difference);
  }
}
