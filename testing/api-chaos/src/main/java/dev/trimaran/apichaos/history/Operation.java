package dev.trimaran.apichaos.history;

import dev.trimaran.linearizability.Call.Outcome;

/**
 * One call of the API, or one notification. Times are {@link System#nanoTime} values, which the
 * processes of one machine share. {@link HistoryReader} verifies that assumption.
 *
 * @param process one incarnation of an application
 * @param id increases with each operation that the process starts
 * @param completed meaningless if the outcome is unknown
 */
public record Operation(
    String process,
    long id,
    Request request,
    Outcome outcome,
    long result,
    long invoked,
    long completed) {

  public Action action() {
    return request.action();
  }

  public String key() {
    return request.key();
  }

  public long value() {
    return request.value();
  }

  public boolean succeeded() {
    return outcome == Outcome.OK;
  }
}
