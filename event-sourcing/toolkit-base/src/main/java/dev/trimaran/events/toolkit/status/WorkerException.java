package dev.trimaran.events.toolkit.status;

/**
 * Reports that a worker has stopped, or that one of its calls hangs. Unlike an outage or a failed
 * event, this needs an operator and delays every stream.
 */
public final class WorkerException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public WorkerException(String message) {
    super(message);
  }
}
